package com.example;

import static dev.heddle.api.pekko.Actors.node;

import dev.heddle.api.Scenario;

/** A shop and its warehouse; clients buy. */
class ShopScenario {
    Scenario shop() {
        var warehouse = node("warehouse", n -> new Warehouse());
        var shop = node("shop", n -> new Shop(n.ref("warehouse")));
        return Scenario.of(shop, warehouse)
                .clientsSend(shop, rng -> "buy")
                .always("nothing-oversold", s -> s.of(warehouse).left() >= 0);
    }
}

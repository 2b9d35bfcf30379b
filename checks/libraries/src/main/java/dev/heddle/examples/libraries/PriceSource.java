package dev.heddle.examples.libraries;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The libraries that a shop can use. */
enum PriceSource {
    CAFFEINE(CaffeinePrices::new, "load", "async load", "refresh", "SIZE", "EXPIRED"),
    GUAVA(GuavaPrices::new, "load", "refresh", "SIZE", "EXPIRED"),
    HIKARI(HikariPrices::new, "query", "wait for a connection", "renewed connection"),
    GUICE(GuicePrices::create, "provider", "singleton", "interception");

    /** Creates the price source, which notifies a consumer of each kind of work that the library does. */
    final Function<Consumer<String>, Prices> prices;
    /** The kinds of work that the library must have done after a minute. */
    final List<String> work;

    PriceSource(Function<Consumer<String>, Prices> prices, String... work) {
        this.prices = prices;
        this.work = List.of(work);
    }
}

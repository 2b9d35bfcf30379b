package dev.heddle.examples.orders;

import static dev.heddle.api.pekko.Actors.node;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import dev.heddle.examples.orders.Orders.Cancel;
import dev.heddle.examples.orders.Orders.Place;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OrdersTest {
    private static Scenario saga(boolean remembersRefunds) {
        var bank = node("bank", n -> new Bank(remembersRefunds));
        var risk = node("risk", n -> new Risk(n.ref("bank")));
        var orders = node("orders", n -> new Orders(n.ref("risk"), n.ref("bank")));
        return Scenario.of(orders, risk, bank)
                .clientsSend(orders, rng -> new Place(rng.between(1, 3), 10), rng -> new Cancel(rng.between(1, 3)))
                .eventually("cancelled-orders-are-free", Duration.ofSeconds(1),
                        s -> s.of(orders).cancelled().stream().noneMatch(s.of(bank).charged()::containsKey));
    }

    @Test
    void cancelledOrdersAreFree() {
        Heddle.settings().executions(1_000).fuzz(() -> saga(true));
    }

    @Test
    @Tag("long")
    void findsTheCancellationThatOvertakesTheCharge() {
        AssertionError found = assertThrows(AssertionError.class, () -> Heddle.fuzz(() -> saga(false)));
        assertTrue(found.getMessage().startsWith("cancelled-orders-are-free violated by orders, bank"),
                found.getMessage());
    }
}

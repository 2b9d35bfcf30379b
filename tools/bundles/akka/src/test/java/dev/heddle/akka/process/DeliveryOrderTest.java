package dev.heddle.akka.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryOrderTest {
    private final List<String> violations = new ArrayList<>();
    private final DeliveryOrder order = new DeliveryOrder(violations::add);

    @Test
    void reportsAMessageThatWasOvertaken() {
        order.check(2, "/user/a", Route.ORDINARY);
        order.check(1, "/user/a", Route.ORDINARY);

        assertEquals(List.of("the simulated transport delivered message 1 to /user/a after message 2"), violations);
    }

    @Test
    void allowsLossesAndOvertakingBetweenRecipientsOrRoutes() {
        order.check(4, "/user/a", Route.CONTROL);
        order.check(3, "/user/b", Route.ORDINARY);
        order.check(1, "/user/a", Route.ORDINARY);
        order.check(7, "/user/a", Route.ORDINARY);

        assertEquals(List.of(), violations);
    }
}

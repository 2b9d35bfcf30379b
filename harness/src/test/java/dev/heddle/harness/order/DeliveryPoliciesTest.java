package dev.heddle.harness.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.delivery.Message;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.toy.Bench;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class DeliveryPoliciesTest {
    static final List<DeliveryPolicies.Kind> ALL = DeliveryPolicies.ALL;

    /** Delivers all messages as the policy chooses, and returns their texts in delivery order. */
    private static List<String> drain(Bench bench, DeliveryPolicy order) {
        List<String> texts = new ArrayList<>();
        while (bench.world.network().messageCount() > 0) {
            int count = bench.world.network().messageCount();
            int place = order.message(bench.world, count);
            assertTrue(place >= 0 && place < count, place + " of " + count);
            Message message = bench.world.network().message(place);
            texts.add(message.text());
            bench.apply(message);
        }
        return texts;
    }

    private static Bench busy(NetworkKind network) {
        Bench bench = Bench.up(3, network);
        for (int i = 1; i <= 4; i++) {
            bench.send("n1", "n2", "a" + i);
            bench.send("n2", "n3", "b" + i);
            bench.send("n3", "n1", "c" + i);
        }
        return bench;
    }

    @ParameterizedTest
    @FieldSource("ALL")
    void everythingIsDeliveredOnceAndInManyOrders(DeliveryPolicies.Kind kind) {
        for (NetworkKind network : NetworkKind.values()) {
            Set<List<String>> different = new HashSet<>();
            for (long seed = 0; seed < 50; seed++) {
                List<String> texts = drain(busy(network), kind.inExecution().apply(new Rng(seed)));
                assertEquals(texts, drain(busy(network), kind.inExecution().apply(new Rng(seed))));
                assertEquals(12, Set.copyOf(texts).size());
                different.add(texts);
            }
            assertTrue(different.size() > 5, kind.id() + ": " + different.size());
        }
    }

    @Test
    void prioritiesWithoutPointsOfChangeDrainOneChannelAfterTheOther() {
        Set<List<String>> different = new HashSet<>();
        for (long seed = 0; seed < 50; seed++) {
            List<String> texts = drain(busy(NetworkKind.FIFO), new Pct(new Rng(seed), 0));
            List<String> channels = texts.stream().map(text -> text.substring(0, 1)).toList();
            for (int i = 0; i < 12; i += 4) {
                assertEquals(1, Set.copyOf(channels.subList(i, i + 4)).size(), texts::toString);
            }
            different.add(texts);
        }
        assertEquals(6, different.size());
    }

    /** With a change point at every delivery, the chosen channel always drops to last, so channels alternate. */
    @Test
    void demotedChannelGoesLast() {
        List<String> texts = drain(busy(NetworkKind.FIFO), new Pct(new Rng(1), 1));
        for (int i = 2; i < 9; i++) {
            assertNotEquals(texts.get(i).charAt(0), texts.get(i + 1).charAt(0), texts::toString);
        }
    }

    @Test
    void onlyRacingMessagesGetNewPriorities() {
        Bench bench = Bench.up(3, NetworkKind.FIFO);
        Message racing = bench.send("n1", "n2", "a");
        Message delivered = bench.send("n3", "n2", "b");
        Message apart = bench.send("n1", "n3", "c");
        Pos order = new Pos(new Rng(1));
        long before = order.key(racing);
        long apartBefore = order.key(apart);
        assertEquals(before, order.key(racing));
        order.chose(bench.world, delivered);
        assertNotEquals(before, order.key(racing));
        assertEquals(apartBefore, order.key(apart));
    }

    /** With 9 messages on one channel and 1 on another, the single message is first in 10% of the interleavings. */
    @Test
    void aWalkIsUniformOverInterleavings() {
        int lonelyFirst = 0;
        for (long seed = 0; seed < 2000; seed++) {
            Bench bench = Bench.up(3, NetworkKind.FIFO);
            bench.send("n2", "n1", "lonely");
            for (int i = 0; i < 9; i++) {
                bench.send("n3", "n1", "many" + i);
            }
            lonelyFirst += drain(bench, new Surw(new Rng(seed))).get(0).equals("lonely") ? 1 : 0;
        }
        assertEquals(200, lonelyFirst, 50);
    }
}

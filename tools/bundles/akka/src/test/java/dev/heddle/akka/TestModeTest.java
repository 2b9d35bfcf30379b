package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.remote.RemoteActorRefProvider;
import akka.remote.transport.ThrottlerTransportAdapter;
import com.typesafe.config.ConfigFactory;
import dev.heddle.junit.Simulated;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cuts and heals links with Artery's test mode, with and without Heddle. */
@Tag("long")
@Tag("slow")
@SuppressWarnings("deprecation")
class TestModeTest {
    @Test
    void withoutHeddle() throws InterruptedException {
        cutAndHeal(true);
    }

    @Test
    @Simulated(executions = 10)
    void withHeddle() throws InterruptedException {
        cutAndHeal(true);
    }

    @Test
    @Simulated(executions = 3)
    void thePeerNeedsNoTestMode() throws InterruptedException {
        cutAndHeal(false);
    }

    @Test
    void aCutOnTheSimulatedTransportIsUnsupported() {
        TestVerdict verdict = EmbeddedSuite.simulate(LateTestMode.class, List.of(), 1, setting -> null).get(0);
        assertEquals(Status.UNSUPPORTED, verdict.status());
        assertTrue(verdict.message().contains("Artery's test mode"), verdict.message());
    }

    static class LateTestMode {
        @Test
        void cuts() {
            try (Member far = new Member("far", false); Member near = new Member("near", true)) {
                near.cut(far, ThrottlerTransportAdapter.bothDirection());
            }
        }
    }

    private static void cutAndHeal(boolean peerHasTestMode) throws InterruptedException {
        var both = ThrottlerTransportAdapter.bothDirection();
        var send = ThrottlerTransportAdapter.sendDirection();
        try (Member near = new Member("near", true); Member far = new Member("far", peerHasTestMode)) {
            assertConnected(near, far);
            near.cut(far, both);
            assertCut(near, far);
            near.heal(far, both);
            assertConnected(near, far);

            // Artery looks up the sending direction for inbound messages too, and never the receiving direction.
            near.cut(far, send);
            assertCut(near, far);
            near.heal(far, send);
            near.cut(far, ThrottlerTransportAdapter.receiveDirection());
            assertConnected(near, far);
        }
    }

    private static void assertConnected(Member near, Member far) throws InterruptedException {
        near.send(far, "there");
        assertEquals("there", far.inbox.poll(1, TimeUnit.MINUTES));
        far.send(near, "back");
        assertEquals("back", near.inbox.poll(1, TimeUnit.MINUTES));
    }

    private static void assertCut(Member near, Member far) throws InterruptedException {
        near.send(far, "lost");
        far.send(near, "lost");
        assertNull(far.inbox.poll(2, TimeUnit.SECONDS));
        assertNull(near.inbox.poll(2, TimeUnit.SECONDS));
    }

    static final class Member implements AutoCloseable {
        private final BlockingQueue<Object> inbox = new LinkedBlockingQueue<>();
        private final ActorSystem system;
        private final RemoteActorRefProvider provider;

        Member(String name, boolean testMode) {
            system = ActorSystem.create(name, ConfigFactory.parseString("""
                    akka.loglevel = off
                    akka.actor.provider = remote
                    akka.remote.artery {
                      canonical { hostname = "127.0.0.1", port = 0 }
                      bind.bind-timeout = 1m
                      advanced.test-mode = %s
                    }
                    """.formatted(testMode)));
            provider = (RemoteActorRefProvider) ((ExtendedActorSystem) system).provider();
            system.actorOf(Props.create(Collector.class, () -> new Collector()), "inbox");
        }

        void send(Member to, String message) {
            system.actorSelection(to.provider.getDefaultAddress() + "/user/inbox").tell(message, null);
        }

        void cut(Member to, ThrottlerTransportAdapter.Direction direction) {
            provider.transport().managementCommand(new ThrottlerTransportAdapter.SetThrottle(
                    to.provider.getDefaultAddress(), direction, ThrottlerTransportAdapter.blackholeThrottleMode()));
        }

        void heal(Member to, ThrottlerTransportAdapter.Direction direction) {
            provider.transport().managementCommand(new ThrottlerTransportAdapter.SetThrottle(
                    to.provider.getDefaultAddress(), direction, ThrottlerTransportAdapter.unthrottledThrottleMode()));
        }

        @Override
        public void close() {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }

        private final class Collector extends AbstractActor {
            @Override
            public Receive createReceive() {
                return receiveBuilder().matchAny(inbox::add).build();
            }
        }
    }
}

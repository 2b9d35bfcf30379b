package dev.heddle.examples.existing.kits;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.testkit.javadsl.TestSink;
import org.apache.pekko.testkit.CallingThreadDispatcher;
import org.apache.pekko.testkit.TestActors;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that always pass, and exercise many common actor testing utilities. */
class TestKits {
    private static ActorSystem system;

    @BeforeAll
    static void start() {
        system = ActorSystem.create();
    }

    @AfterAll
    static void stop() {
        TestKit.shutdownActorSystem(system);
    }

    @Test
    void manualTime() {
        ActorTestKit kit = ActorTestKit.create(ManualTime.config());
        TestProbe<String> probe = kit.createTestProbe();
        kit.spawn(Behaviors.<String>withTimers(timers -> {
            timers.startSingleTimer("tick", Duration.ofHours(1));
            probe.ref().tell("armed");
            return Behaviors.receiveMessage(tick -> {
                probe.ref().tell(tick);
                return Behaviors.same();
            });
        }));
        probe.expectMessage("armed");
        ManualTime.get(kit.system()).timePasses(Duration.ofHours(1));
        probe.expectMessage("tick");
        kit.shutdownTestKit();
    }

    @Test
    void streamProbe() {
        var probe = Source.range(1, 3).async().throttle(1, Duration.ofSeconds(1))
                .runWith(TestSink.<Integer>create(system), system);
        List.of(1, 2, 3).forEach(probe::requestNext);
        probe.expectComplete();
    }

    @Test
    void callingThreadDispatcher() {
        TestKit probe = new TestKit(system);
        ActorRef echo = system.actorOf(TestActors.echoActorProps().withDispatcher(CallingThreadDispatcher.Id()));
        echo.tell("hello", probe.getRef());
        probe.within(Duration.ofMillis(500), () -> probe.expectMsg("hello"));
    }

    @Test
    @Timeout(value = 5, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void temporaryFile(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("greeting");
        CompletableFuture.runAsync(() -> assertTrue(file.toFile().mkdir()), system.dispatcher()).get();
        assertTrue(Files.exists(file));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void parameterized(int number) {
        TestKit probe = new TestKit(system);
        system.actorOf(TestActors.echoActorProps()).tell(number, probe.getRef());
        probe.expectMsg(number);
    }

    @Nested
    class InACluster {
        @Test
        void twoSystemsJoin() {
            Config config = ConfigFactory.parseString("""
                    pekko.actor.provider = cluster
                    pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                    """);
            List<ActorSystem> nodes = List.of(ActorSystem.create("shop", config), ActorSystem.create("shop", config));
            nodes.forEach(node -> Cluster.get(node).join(Cluster.get(nodes.get(0)).selfAddress()));
            new TestKit(system).awaitCond(Duration.ofSeconds(20), () -> nodes.stream()
                    .allMatch(node -> Cluster.get(node).selfMember().status() == MemberStatus.up()));
            nodes.forEach(TestKit::shutdownActorSystem);
        }

        @Test
        void aMessageWaitsForTheNextSystemOnAPort() {
            Config config = ConfigFactory.parseString("""
                    pekko.actor.provider = remote
                    pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                    """);
            ActorSystem client = ActorSystem.create("client", config);
            ActorSystem first = ActorSystem.create("server", config);
            Address address = ((ExtendedActorSystem) first).provider().getDefaultAddress();
            TestKit.shutdownActorSystem(first);
            TestKit probe = new TestKit(client);

            client.actorSelection(address + "/user/echo").tell("hello", probe.getRef());
            probe.expectNoMessage(Duration.ofMillis(100));
            ActorSystem second = ActorSystem.create("server", ConfigFactory
                    .parseString("pekko.remote.artery.canonical.port = " + address.port().get()).withFallback(config));
            second.actorOf(TestActors.echoActorProps(), "echo");

            probe.expectMsg(Duration.ofSeconds(15), "hello");
            List.of(client, second).forEach(TestKit::shutdownActorSystem);
        }
    }
}

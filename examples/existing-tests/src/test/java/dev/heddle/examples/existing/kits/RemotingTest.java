package dev.heddle.examples.existing.kits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.Props;
import org.apache.pekko.remote.artery.GracefulShutdownQuarantinedEvent;
import org.apache.pekko.testkit.TestActors;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests how remoting behaves if a peer is missing or has stopped. The build runs this class without Heddle, and
 * {@code OutcomesTest} runs it in Heddle.
 */
@Tag("long")
class RemotingTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final List<ActorSystem> systems = new ArrayList<>();

    enum Transport {
        ARTERY, CLASSIC
    }

    /** Delays the shutdown of the transport, which could otherwise overtake the last messages of another actor. */
    static class SlowToStop extends AbstractActor {
        @Override
        public Receive createReceive() {
            return emptyBehavior();
        }

        @Override
        public void postStop() throws InterruptedException {
            Thread.sleep(1_000);
        }
    }

    /** The failure detector is too slow to report a stopped system before these tests time out. */
    private ActorSystem start(String name, Transport transport, String settings) {
        ActorSystem system = ActorSystem.create(name, ConfigFactory.parseString("""
                pekko.loglevel = off
                pekko.actor.provider = remote
                pekko.remote {
                  use-unsafe-remote-features-outside-cluster = on
                  watch-failure-detector.acceptable-heartbeat-pause = 1m
                  classic.netty.tcp { hostname = "127.0.0.1", port = 0 }
                  artery.canonical { hostname = "127.0.0.1", port = 0 }
                  artery.enabled = %s
                  %s
                }
                """.formatted(transport == Transport.ARTERY, settings)));
        systems.add(system);
        return system;
    }

    private ActorSystem start(String name, Transport transport) {
        return start(name, transport, "");
    }

    @AfterEach
    void shutDown() {
        systems.forEach(TestKit::shutdownActorSystem);
    }

    private static Address addressOf(ActorSystem system) {
        return ((ExtendedActorSystem) system).provider().getDefaultAddress();
    }

    private static ActorIdentity identify(ActorSystem client, String address) {
        TestKit probe = new TestKit(client);
        client.actorSelection(address + "/user/echo").tell(new Identify(1), probe.getRef());
        return probe.expectMsgClass(PATIENCE, ActorIdentity.class);
    }

    private static ActorRef echo(ActorSystem client, ActorSystem server) {
        server.actorOf(TestActors.echoActorProps(), "echo");
        return identify(client, addressOf(server).toString()).getActorRef().orElseThrow();
    }

    @ParameterizedTest
    @EnumSource
    void aClosedPortHasNoActor(Transport transport) {
        ActorSystem client = start("client", transport);
        assertFalse(identify(client, addressOf(client).protocol() + "://server@127.0.0.1:1").getActorRef().isPresent());
    }

    @ParameterizedTest
    @EnumSource
    void aMessageToAClosedPortIsADeadLetter(Transport transport) {
        ActorSystem client = start("client", transport);
        TestKit probe = new TestKit(client);
        client.getEventStream().subscribe(probe.getRef(), DeadLetter.class);

        client.actorSelection(addressOf(client).protocol() + "://server@127.0.0.1:1/user/echo").tell("hello", null);

        probe.fishForMessage(PATIENCE, "hello", letter -> ((DeadLetter) letter).message().equals("hello"));
    }

    @ParameterizedTest
    @EnumSource
    void anUnknownProtocolHasNoActor(Transport transport) {
        ActorSystem client =
                start("client", transport, "artery.advanced { outbound-restart-backoff = 1m, handshake-timeout = 1m }");
        assertFalse(identify(client, "pigeon://server@127.0.0.1:1").getActorRef().isPresent());
    }

    @Test
    void arteryFindsNoActorUnderTheWrongNameOfASystem() {
        ActorSystem client = start("client", Transport.ARTERY, "artery.advanced.handshake-timeout = 2s");
        String address = addressOf(start("server", Transport.ARTERY)).toString().replace("server", "other");
        assertFalse(identify(client, address).getActorRef().isPresent());
    }

    @Test
    void arteryTellsAWatcherOfAShutdownAtOnce() {
        ActorSystem client = start("client", Transport.ARTERY);
        ActorSystem server = start("server", Transport.ARTERY);
        TestKit probe = new TestKit(client);
        ActorRef echo = probe.watch(echo(client, server));
        server.actorOf(Props.create(SlowToStop.class));
        // There is no way to detect when the watch request has arrived.
        probe.expectNoMessage(Duration.ofSeconds(2));

        TestKit.shutdownActorSystem(server);

        probe.expectTerminated(PATIENCE, echo);
    }

    @Test
    void arteryQuarantinesASystemThatHasShutDown() {
        ActorSystem client = start("client", Transport.ARTERY);
        ActorSystem server = start("server", Transport.ARTERY);
        TestKit probe = new TestKit(client);
        client.getEventStream().subscribe(probe.getRef(), GracefulShutdownQuarantinedEvent.class);
        Address address = echo(client, server).path().address();

        TestKit.shutdownActorSystem(server);

        assertEquals(address,
                probe.expectMsgClass(PATIENCE, GracefulShutdownQuarantinedEvent.class).uniqueAddress().address());
    }

    @Test
    void classicRemotingFindsNoActorInASystemThatHasShutDown() {
        ActorSystem client = start("client", Transport.CLASSIC);
        ActorSystem server = start("server", Transport.CLASSIC);
        String address = echo(client, server).path().address().toString();

        TestKit.shutdownActorSystem(server);

        // A message is lost if it is sent before the client has noticed the end of the connection.
        new TestKit(client).expectNoMessage(Duration.ofSeconds(2));
        assertFalse(identify(client, address).getActorRef().isPresent());
    }
}

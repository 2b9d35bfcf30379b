package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.tell;

import akka.actor.ActorRef;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;

/** The size of Artery's frames, and the order of its lanes. The first node sends, and the second reports. */
final class ArteryLimits {
    private static final String REMOTE = "akka { actor.provider = remote }\n";
    private static final String ONE_LANE = REMOTE + "akka { remote.artery.advanced.inbound-lanes = 1 }";
    private static final String SMALL_FRAMES = REMOTE + "akka { remote.artery.advanced.maximum-frame-size = 32 KiB }";
    private static final int FRAME_BYTES = 32 * 1024;
    /** The fixed part of a header, and the lengths of its sender, recipient and manifest. */
    private static final int HEADER_BYTES = 28 + 3 * Short.BYTES;

    private ArteryLimits() {}

    /** The header, which names the recipient, counts towards the frame size. */
    @Allows(value = "full end", nodes = 2, config = SMALL_FRAMES, throwsOnPurpose = true)
    static Object frameIncludesHeader(Host host) throws Exception {
        if (host.number() == 1) {
            ActorRef receiver = host.find(2, "receiver");
            int room = FRAME_BYTES - HEADER_BYTES - receiver.path().toSerializationFormat().length();
            byte[] oversized = new byte[room + 1];
            oversized[0] = 1;
            receiver.tell(new byte[room], ActorRef.noSender());
            receiver.tell(oversized, ActorRef.noSender());
            tell(receiver, "end");
            return null;
        }
        Events events = new Events();
        host.actor("receiver", (context, message) -> events.add(nameOf(message)));
        return events.inOrder(2);
    }

    private static Object nameOf(Object message) {
        if (message instanceof byte[] bytes) {
            return bytes[0] == 0 ? "full" : "oversized";
        }
        return message;
    }

    @Allows(value = {"selected referenced", "referenced selected"}, nodes = 2, config = REMOTE)
    static Object selectionThenReference(Host host) throws Exception {
        if (host.number() == 1) {
            ActorRef receiver = host.find(2, "receiver");
            host.select(2, "receiver").tell("selected", ActorRef.noSender());
            tell(receiver, "referenced");
            return null;
        }
        return receive(host, 2);
    }

    @Allows(value = "selected referenced", nodes = 2, config = ONE_LANE)
    static Object selectionThenReferenceInOneLane(Host host) throws Exception {
        return selectionThenReference(host);
    }

    @Allows(value = "1 2 3", nodes = 2, config = REMOTE)
    static Object selectionsStayInOrder(Host host) throws Exception {
        if (host.number() == 1) {
            host.find(2, "receiver");
            for (int number = 1; number <= 3; number++) {
                host.select(2, "receiver").tell(number, ActorRef.noSender());
            }
            return null;
        }
        return receive(host, 3);
    }

    private static Object receive(Host host, int messages) throws Exception {
        Events events = new Events();
        host.system().actorOf(events.recorder(), "receiver");
        return events.inOrder(messages);
    }
}

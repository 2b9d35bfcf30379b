package dev.heddle.akka.internal;

import java.util.Set;
import scala.Product;

/** Predicates on Akka Persistence messages. They do not link against that library, which may be missing. */
public final class PersistenceMessages {
    private static final String PACKAGE = "akka.persistence.";
    /** The replies to a recovering actor, which handles no other messages. */
    private static final Set<String> RECOVERY_MESSAGES = Set.of(
            "RecoveryPermitter$RecoveryPermitGranted$", "SnapshotProtocol$LoadSnapshotResult",
            "SnapshotProtocol$LoadSnapshotFailed", "JournalProtocol$ReplayedMessage",
            "JournalProtocol$RecoverySuccess", "JournalProtocol$ReplayMessagesFailure");

    private static final Set<String> BATCH_REQUESTS = Set.of(
            PACKAGE + "JournalProtocol$ReplayMessagesWithBatching", PACKAGE + "JournalProtocol$ReplayMessagesCancel$");

    private enum Kind {
        OTHER, RECOVERY, WRITE_RESULT
    }

    private static final ClassValue<Kind> KINDS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            String name = type.getName();
            if (!name.startsWith(PACKAGE)) {
                return Kind.OTHER;
            } else if (RECOVERY_MESSAGES.contains(name.substring(PACKAGE.length()))) {
                return Kind.RECOVERY;
            }
            return name.startsWith("JournalProtocol$WriteMessage", PACKAGE.length()) && !name.contains("WriteMessages")
                    ? Kind.WRITE_RESULT
                    : Kind.OTHER;
        }
    };

    private PersistenceMessages() {}

    /** Returns true for a reply to a recovering actor. It arrives within the step that sends it. */
    public static boolean isRecoveryMessage(Object message) {
        return KINDS.get(message.getClass()) == Kind.RECOVERY;
    }

    /**
     * Returns true for a request with which an actor of Pekko 2.0 asks for, or cancels, a replay in batches. The actor
     * also accepts all events at once.
     */
    public static boolean controlsReplayBatches(Object message) {
        return BATCH_REQUESTS.contains(message.getClass().getName());
    }

    /** Returns the highest sequence number if a message ends a recovery, or else 0. */
    public static long lastRecovered(Object message) {
        return message.getClass().getName().equals(PACKAGE + "JournalProtocol$RecoverySuccess")
                ? (Long) ((Product) message).productElement(0) : 0;
    }

    /** Returns the event contained in a write reply, or the message itself. */
    public static Object withoutEnvelope(Object message) {
        return message == null || KINDS.get(message.getClass()) != Kind.WRITE_RESULT
                ? message
                : ((akka.persistence.PersistentRepr) ((Product) message).productElement(0)).payload();
    }

    /** Returns the command that a typed persistent actor has wrapped for its stash, or the message itself. */
    public static Object command(Object message) {
        String name = message.getClass().getName();
        return name.startsWith(PACKAGE) && name.endsWith("$IncomingCommand") ? ((Product) message).productElement(0)
                : message;
    }
}

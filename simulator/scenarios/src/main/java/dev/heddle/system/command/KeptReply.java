package dev.heddle.system.command;

import dev.heddle.api.HttpReply;
import dev.heddle.api.Result;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.codec.CommandText;
import dev.heddle.system.reflection.Scala;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * An application reply, as seen by properties. Properties receive the original object. A copy is needed only if the
 * application changes the object later, or has another version of its class.
 */
public abstract sealed class KeptReply {
    final Object original;

    private KeptReply(Object original) {
        this.original = original;
    }

    /** Retains a reply that a client has just received. */
    static KeptReply of(Object reply, CommandText copies) {
        return Carrier.withoutEffect(() -> new OfSameVersion(reply, copies));
    }

    /** Retains a reply that could not be copied to the scenario's class of the same name. */
    static KeptReply ofOtherVersion(Object reply) {
        return new OfOtherVersion(reply);
    }

    /**
     * Returns the value of a reply, for a property that accepts replies of any class.
     *
     * @throws HookError if a required copy cannot be made
     */
    public static Object in(Reply reply) {
        if (reply.value() instanceof SessionEnd end) {
            return end.thrown() != null ? end.thrown() : in(end.result());
        }
        if (reply.value() instanceof Result result) {
            return result;
        }
        KeptReply kept = (KeptReply) reply.value();
        // An error reply that contains an exception cannot be copied. A property treats the original as a reply of an
        // unknown class.
        return reply.error() && kept instanceof OfOtherVersion ? kept.original : kept.as(Object.class);
    }

    /**
     * Returns true if the reply represents an exception from a session or one of its calls, or a session that made no
     * calls.
     */
    public static boolean isAbsent(Reply reply) {
        if (reply.value() instanceof SessionEnd end) {
            return end.thrown() != null || end.result() == null || isAbsent(end.result());
        }
        return reply.value() instanceof Throwable;
    }

    /** Returns the application's own object in a reply to a command, even if it is of another version. */
    public static Object originalIn(Reply reply) {
        return reply.value() instanceof KeptReply kept ? kept.original : reply.value();
    }

    /** Returns true if the reply is of the given type, or another version of that type. */
    public abstract boolean isA(Class<?> type);

    /**
     * Returns the reply as it was when sent.
     *
     * @throws HookError if a required copy cannot be made
     */
    public abstract <T> T as(Class<T> type);

    HookError noCopy(String problem, String remedy) {
        return HookError.wrong("a property", "reads a reply of type " + original.getClass().getSimpleName()
                + ", which " + problem + " and cannot be copied; " + remedy);
    }

    private static final class OfSameVersion extends KeptReply {
        /** The reply's contents when it was sent; the reply itself if it is immutable. */
        private final Object snapshot;
        private final Supplier<Object> copier;
        private Object copy;

        OfSameVersion(Object reply, CommandText copies) {
            super(reply);
            // An HttpReply is immutable although it contains a map, so reads need not check it for changes.
            snapshot = reply instanceof HttpReply ? reply : ObjectText.capture(reply);
            copier = snapshot == reply ? null : copier(reply, copies);
        }

        private static Supplier<Object> copier(Object reply, CommandText copies) {
            try {
                String text = copies.write(reply);
                return () -> copies.read(text, address -> null);
            } catch (RuntimeException e) {
                return () -> {
                    throw new IllegalArgumentException(e);
                };
            }
        }

        private boolean isImmutable() {
            return snapshot == original;
        }

        private boolean hasChanged() {
            boolean sharedMemory = false;
            return !isImmutable() && ObjectText.differ(snapshot, ObjectText.capture(original), sharedMemory);
        }

        /** Returns true for equal immutable replies, so that the linearizability check can reuse work. */
        @Override
        public boolean equals(Object other) {
            if (other == this) {
                return true;
            }
            return other instanceof OfSameVersion reply && isImmutable() && reply.isImmutable()
                    && Objects.equals(original, reply.original);
        }

        /** Returns a constant, because the text of a {@link Reply} already provides a well-distributed hash. */
        @Override
        public int hashCode() {
            return 0;
        }

        @Override
        public boolean isA(Class<?> type) {
            return type.isInstance(original);
        }

        @Override
        public <T> T as(Class<T> type) {
            try {
                if (copy == null && hasChanged()) {
                    copy = copier.get();
                }
                return type.cast(copy == null ? original : copy);
            } catch (IllegalArgumentException | ClassCastException e) {
                throw noCopy("the application later modified", "reply with an immutable copy");
            }
        }
    }

    private static final class OfOtherVersion extends KeptReply {
        OfOtherVersion(Object reply) {
            super(reply);
        }

        @Override
        public boolean isA(Class<?> type) {
            return Scala.isA(original.getClass(), type.getName());
        }

        @Override
        public <T> T as(Class<T> type) {
            throw noCopy("has a different classpath",
                    "use replies that are the same in all versions, such as strings or HTTP");
        }
    }
}

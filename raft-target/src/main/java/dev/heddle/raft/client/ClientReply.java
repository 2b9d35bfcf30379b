package dev.heddle.raft.client;

import java.util.Objects;

/** A server's reply to a client. Without a reply, a client cannot know if its request took effect. */
public sealed interface ClientReply {

    /**
     * The command is committed at this log index, and the server that replies has applied it.
     *
     * @param result the state machine's result, or null if the command has no session
     */
    record Committed(long index, String result) implements ClientReply {

        /** Creates a reply without a result. */
        public Committed(long index) {
            this(index, null);
        }

        @Override
        public String toString() {
            return "Committed{index=" + index + (result == null ? "" : " result=" + result) + "}";
        }
    }

    /** The reply to a {@link ClientRead}. It reflects at least everything that was committed when the read arrived. */
    record Result(String text) implements ClientReply {

        public Result {
            Objects.requireNonNull(text, "text");
        }

        @Override
        public String toString() {
            return "Result{" + text + "}";
        }
    }

    /**
     * The server was not the leader, or lost its leadership. The command is not in the log and never will be; a read
     * was not served. {@code leader} is the leader as far as this server knows, or null.
     */
    record NotLeader(String leader) implements ClientReply {
        @Override
        public String toString() {
            return "NotLeader{leader=" + (leader == null ? "none" : leader) + "}";
        }
    }

    /** The leader rejected the request for the given reason; nothing was changed. */
    record Refused(String reason) implements ClientReply {
        @Override
        public String toString() {
            return "Refused{" + reason + "}";
        }
    }

    /** The leader has started transferring leadership. The transfer can still fail. */
    record TransferBegun(String to) implements ClientReply {
        @Override
        public String toString() {
            return "TransferBegun{to=" + to + "}";
        }
    }
}

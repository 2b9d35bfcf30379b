package dev.heddle.harness.invariant;

/** A client command or a reply to it. */
public sealed interface ClientEvent {
    /** Returns the operation's 0-based number, in the order in which the commands were first sent. */
    int operation();

    /** Returns the client's name, such as {@code c1}. */
    String client();

    /** Returns the index of the node that received the command or replied to it. */
    int node();

    /** Returns the text of the command or reply. */
    String text();

    /** Returns true if this event starts an operation of the given kind. */
    default boolean begins(Role role) {
        return this instanceof Invoked invoked && invoked.role == role;
    }

    /** The kinds of operation. */
    enum Role {
        /** A message to the application. */
        COMMAND,
        /** A run of a client's code on its own machine. The application sees only its calls. */
        SESSION,
        /** A request that a session sends to the application. Its node is the client's machine. */
        CALL
    }

    /** A command that was sent for the first time, as a retry, or as a duplicate made by the network. */
    record Invoked(int operation, String client, int node, String text, Role role) implements ClientEvent {
        /** Creates a {@link Role#COMMAND}. */
        public Invoked(int operation, String client, int node, String text) {
            this(operation, client, node, text, Role.COMMAND);
        }
    }

    /** A reply that a client received. A command can have several replies. */
    record Replied(int operation, String client, int node, Reply reply) implements ClientEvent {
        /** Creates a non-error reply from a string. */
        public Replied(int operation, String client, int node, String text) {
            this(operation, client, node, new Reply(text));
        }

        @Override
        public String text() {
            return reply.text();
        }

        /** See {@link Reply#error}. */
        public boolean error() {
            return reply.error();
        }
    }
}

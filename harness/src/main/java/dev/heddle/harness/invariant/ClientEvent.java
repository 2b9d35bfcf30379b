package dev.heddle.harness.invariant;

/** A command of a client or a reply to it. */
public sealed interface ClientEvent {
    /** Returns the operation's number, from 0 in the order of first commands. */
    int operation();

    /** Returns the client's name, such as {@code c1}. */
    String client();

    /** Returns the index of the node that received the command or answered it. */
    int node();

    /** Returns the text of the command or answer. */
    String text();

    /** Returns true if this event begins an operation of a kind. */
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

    /** A command was sent: for the first time, as a retry, or as a duplicate made by the network. */
    record Invoked(int operation, String client, int node, String text, Role role) implements ClientEvent {
        /** Creates a {@link Role#COMMAND}. */
        public Invoked(int operation, String client, int node, String text) {
            this(operation, client, node, text, Role.COMMAND);
        }
    }

    /** A client received a reply. A command can have several answers. */
    record Answered(int operation, String client, int node, Reply reply) implements ClientEvent {
        /** Creates a reply that is a string, and not an error. */
        public Answered(int operation, String client, int node, String text) {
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

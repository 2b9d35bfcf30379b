package dev.heddle.harness.invariant;

/** A command of a client or an answer to it. */
public sealed interface ClientEvent {
    /** Returns the operation's number, from 0 in the order of first commands. */
    int operation();

    /** Returns the client's name, such as {@code c1}. */
    String client();

    /** Returns the index of the node that received the command or answered it. */
    int node();

    /** Returns the text of the command or answer. */
    String text();

    /** A command was sent: for the first time, as a retry, or as a duplicate made by the network. */
    record Invoked(int operation, String client, int node, String text) implements ClientEvent {}

    /** A client received an answer. A command can have several answers. */
    record Answered(int operation, String client, int node, Reply reply) implements ClientEvent {
        /** Creates an answer that is a string, and not an error. */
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

package dev.heddle.invariants.linearizability;

import dev.heddle.harness.invariant.Reply;

/**
 * Named registers, initially empty. {@code put k v} returns {@code ok}, {@code get k} the value, {@code swap k v} the
 * previous value, and {@code add k v} the value after appending.
 */
final class Register implements SequentialSpec<String> {
    static final String EMPTY = "none";

    @Override
    public String initial() {
        return EMPTY;
    }

    @Override
    public String step(String state, String command, Reply answer) {
        return answer == null || answer.text().equals(answer(state, command)) ? after(state, command) : null;
    }

    static String after(String state, String command) {
        String[] words = command.split(" ");
        return switch (words[0]) {
            case "put", "swap" -> words[2];
            case "add" -> state + words[2];
            default -> state;
        };
    }

    static String answer(String state, String command) {
        return switch (command.split(" ")[0]) {
            case "put" -> "ok";
            case "add" -> after(state, command);
            default -> state;
        };
    }

    static boolean isRead(String command) {
        return command.startsWith("get ");
    }

    @Override
    public String part(String command) {
        return command.split(" ")[1];
    }
}

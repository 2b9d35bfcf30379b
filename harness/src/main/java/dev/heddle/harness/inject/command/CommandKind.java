package dev.heddle.harness.inject.command;

import dev.heddle.harness.support.text.RequestKinds;
import java.util.List;
import java.util.function.Predicate;

/**
 * A {@linkplain RequestKinds kind} of command in a workload.
 *
 * @param word a word that tells these commands from other generators' with the same pattern, or an empty string
 * @param receivers the nodes that tell them apart instead, or an empty list
 */
public record CommandKind(String pattern, String word, List<String> receivers, Need need) {
    /** The evidence that a pass needs for a kind. */
    public enum Need {
        NOTHING,
        HANDLER,
        /** The command contains a reply address, and so cannot succeed without a reply. */
        REPLY
    }

    /** Returns a name such as {@code GET /orders/*}, {@code POST /rpc (transfer)} or {@code POST /jobs to billing}. */
    public String name() {
        if (!word.isEmpty()) {
            return pattern + " (" + word + ")";
        }
        return receivers.isEmpty() ? pattern : pattern + " to " + String.join(" ", receivers);
    }

    boolean isVariant() {
        return !word.isEmpty() || !receivers.isEmpty();
    }

    /** Returns true if a command with this pattern has the word and the receiver of this kind. */
    boolean includes(String command, Predicate<String> isReceiver) {
        if (!word.isEmpty()) {
            return wordsIn(command).contains(word);
        }
        return receivers.isEmpty() || receivers.stream().anyMatch(isReceiver);
    }

    /** Returns the words of a command, in order. */
    public static List<String> wordsIn(String command) {
        return List.of(command.split("\\W+"));
    }
}

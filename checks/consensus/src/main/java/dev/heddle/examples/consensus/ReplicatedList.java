package dev.heddle.examples.consensus;

import dev.heddle.api.RaftReporter;
import java.util.ArrayList;
import java.util.List;

/** The state machine of one member. It reports what it applies, with the position in the list as the index. */
final class ReplicatedList {
    private final RaftReporter raft;
    private final List<Integer> values = new ArrayList<>();

    ReplicatedList(RaftReporter raft) {
        this.raft = raft;
    }

    synchronized void append(int value) {
        values.add(value);
        raft.applied(values.size(), value);
    }

    synchronized List<Integer> read() {
        return List.copyOf(values);
    }

    /** Replaces the list with the text of another. */
    synchronized void load(String snapshot) {
        values.clear();
        raft.restored(0);
        parse(snapshot).forEach(this::append);
    }

    /** Parses the result of a list's {@code toString}. */
    static List<Integer> parse(String text) {
        List<Integer> parsed = new ArrayList<>();
        for (String number : text.split("[\\[, \\]]")) {
            if (!number.isEmpty()) {
                parsed.add(Integer.valueOf(number));
            }
        }
        return parsed;
    }
}

package dev.heddle.raft.machine;

import java.util.List;

/**
 * A list of words that can only grow. {@code append w7} adds {@code w7} and returns its 1-based position; other
 * commands do nothing. The query {@code read} returns all words.
 */
public final class WordList implements StateMachine {

    private static final String APPEND = "append ";

    /** The words, stored in snapshot format because snapshots are far more frequent than reads. */
    private String text = "";
    private int count;

    @Override
    public String apply(long index, String command) {
        if (!command.startsWith(APPEND)) {
            return "unknown command";
        }
        StringBuilder line = new StringBuilder();
        SnapshotText.add(line, command.substring(APPEND.length()));
        text += line;
        return Integer.toString(++count);
    }

    @Override
    public String query(String query) {
        return query.equals("read") ? words().toString() : "unknown query";
    }

    @Override
    public String snapshot() {
        return text;
    }

    @Override
    public void restore(String data) {
        text = data.substring(0, data.lastIndexOf('\n') + 1);
        count = 0;
        for (int i = 0; i < text.length(); i++) {
            count += text.charAt(i) == '\n' ? 1 : 0;
        }
    }

    public List<String> words() {
        return SnapshotText.split(text);
    }
}

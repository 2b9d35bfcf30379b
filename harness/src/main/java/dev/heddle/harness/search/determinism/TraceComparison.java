package dev.heddle.harness.search.determinism;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A line-by-line comparison of two recordings. */
public final class TraceComparison {
    private static final int CONTEXT = 5;

    /**
     * The first difference between two recordings.
     *
     * @param execution the line that begins the execution
     * @param line the 1-based line number in both recordings
     * @param context the matching lines before the difference
     * @param first the line of the first recording, or null if the recording has ended
     * @param second the line of the second recording, or null if the recording has ended
     */
    public record Difference(String execution, long line, List<String> context, @Nullable String first,
            @Nullable String second) {
        /**
         * Returns a copy that shows the given error in place of the missing line if the second recording ended early.
         * The error may be null.
         */
        public Difference endedBy(@Nullable String error) {
            return new Difference(execution, line, context, first, second == null ? error : second);
        }
    }

    private TraceComparison() {}

    /** Compares two recordings up to the first difference. */
    public static Optional<Difference> compare(Reader one, Reader other) throws IOException {
        BufferedReader a = new BufferedReader(one);
        BufferedReader b = new BufferedReader(other);
        ArrayDeque<String> context = new ArrayDeque<>();
        String execution = "";
        long equal = 0;
        while (true) {
            String first = a.readLine();
            String second = b.readLine();
            if (first == null && second == null) {
                return Optional.empty();
            }
            if (first == null || !first.equals(second)) {
                return Optional.of(new Difference(execution, equal + 1, List.copyOf(context), first, second));
            }
            equal++;
            if (first.startsWith("execution ")) {
                execution = first;
            }
            context.addLast(first);
            if (context.size() > CONTEXT) {
                context.removeFirst();
            }
        }
    }
}

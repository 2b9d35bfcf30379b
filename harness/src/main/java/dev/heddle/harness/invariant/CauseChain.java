package dev.heddle.harness.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The chain of an exception's causes, which may contain a cycle. */
public final class CauseChain {
    private static final int MAX_CAUSES = 100;

    private CauseChain() {}

    /** Returns true if the exception or one of its first few causes matches. */
    public static boolean anyMatch(Throwable thrown, Predicate<Throwable> condition) {
        return of(thrown).anyMatch(condition);
    }

    /**
     * Returns the causes of an exception as a suffix for its description: {@code , caused by B, caused by C}. Omits
     * a cause whose text the previous exception repeats, as most wrappers do.
     *
     * @param text renders one cause
     */
    public static String causes(Throwable thrown, Function<Throwable, String> text) {
        List<Throwable> chain = distinct(thrown);
        StringBuilder causes = new StringBuilder();
        for (int i = 1; i < chain.size(); i++) {
            if (!chain.get(i - 1).toString().contains(chain.get(i).toString())) {
                causes.append(", caused by ").append(text.apply(chain.get(i)));
            }
        }
        return causes.toString();
    }

    /** Returns an exception and its causes, each only once. */
    public static List<Throwable> distinct(Throwable thrown) {
        // An identity set would assign hashes, which would change the execution.
        List<Throwable> chain = new ArrayList<>();
        of(UnreadableException.unlessReadable(thrown))
                .takeWhile(next -> chain.stream().noneMatch(known -> known == next)).forEachOrdered(chain::add);
        return chain;
    }

    private static Stream<Throwable> of(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, CauseChain::causeOf).limit(MAX_CAUSES);
    }

    /**
     * Returns the cause of an exception, or null. Omits the {@code ClassNotFoundException} behind a missing class,
     * which the JVM attaches only on the first attempt; otherwise later executions would differ.
     */
    public static @Nullable Throwable causeOf(Throwable thrown) {
        Throwable cause = thrown.getCause();
        return thrown instanceof NoClassDefFoundError && cause instanceof ClassNotFoundException ? null : cause;
    }

    /** Returns true if an exception's message contains the given string. */
    public static boolean says(Throwable thrown, String text) {
        try {
            return String.valueOf(thrown.getMessage()).contains(text);
        } catch (RuntimeException | StackOverflowError unreadable) {
            return false;
        }
    }
}

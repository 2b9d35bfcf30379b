package dev.heddle.jvm.concurrent;

import dev.heddle.jvm.rewriting.Memory;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** The exceptions inside the JDK's futures. Asking a future for its exception would count as reading it. */
final class HeldExceptions {
    /** For each class, the field that leads to the exception. */
    private static final Map<String, String> FIELDS = Map.of(
            "java.util.concurrent.FutureTask", "outcome",
            "java.util.concurrent.ForkJoinTask", "aux",
            "java.util.concurrent.ForkJoinTask$Aux", "ex",
            "java.util.concurrent.CompletableFuture", "result",
            "java.util.concurrent.CompletableFuture$AltResult", "ex",
            "java.util.concurrent.CompletableFuture$UniCompletion", "src");
    /** The length of the longest path through these fields. A future may have itself as its value. */
    private static final int MAX_DEPTH = 3;

    private HeldExceptions() {}

    /** Returns the exception that the calling code is about to see in an object, if there is one. */
    static Optional<Throwable> seenIn(@Nullable Object holder) {
        Object content = holder;
        for (int depth = 0; depth < MAX_DEPTH && content != null && !(content instanceof Throwable); depth++) {
            content = contentOf(content);
        }
        // invokeAll reads its futures only to wait for them, and drops exceptions.
        if (content instanceof Throwable thrown && !(holder instanceof FutureTask<?> && isCalledBy("invokeAll"))) {
            return Optional.of(thrown);
        }
        return Optional.empty();
    }

    private static @Nullable Object contentOf(Object holder) {
        for (Class<?> type = holder.getClass(); type != null; type = type.getSuperclass()) {
            String field = FIELDS.get(type.getName());
            if (field != null) {
                return Memory.UNSAFE.getReference(holder, Memory.offset(type, field));
            }
        }
        return null;
    }

    /** Returns true if a method of one of the JDK's executors has called the intercepted method of a future. */
    static boolean isCalledBy(String method) {
        return StackWalker.getInstance().walk(frames -> frames
                .dropWhile(frame -> !frame.getClassName().startsWith("java.util.concurrent."))
                .takeWhile(frame -> frame.getClassName().startsWith("java.util.concurrent."))
                .anyMatch(frame -> frame.getMethodName().equals(method)));
    }
}

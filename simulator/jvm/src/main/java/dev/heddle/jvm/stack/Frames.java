package dev.heddle.jvm.stack;

import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.text.SourceLocation;
import dev.heddle.harness.world.call.CallStack;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.jvm.rewriting.StaticFields;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Utilities for inspecting a thread's stack. Walking a stack hashes objects and links lambdas, so a simulated thread
 * should leave its simulation first.
 */
public final class Frames {
    static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** The methods in which the threads of the JDK's pools and timers wait for a task. */
    private static final List<String> IDLE = List.of("java.util.concurrent.ThreadPoolExecutor.getTask",
            "java.util.concurrent.ForkJoinPool.awaitWork", "java.util.TimerThread.mainLoop");
    /** The methods in which an application's own loop waits for its next piece of work. */
    private static final Set<String> TAKES_WORK = Set.of("take", "takeFirst", "poll", "accept", "select", "run");

    /** The number of stack frames needed to distinguish the callers of a helper method. */
    private static final int INNERMOST_CALLS = 4;

    private Frames() {}

    /**
     * Returns the innermost source location in the application, as {@code " (at Shop.buy(Shop.java:12))"}, or an empty
     * string.
     */
    public static String caller() {
        List<String> frames = ofApplication(Thread.currentThread());
        return frames.isEmpty() ? "" : " (at " + frames.get(0) + ")";
    }

    /** Returns the application's frames, innermost first. They are the same on every JDK. */
    public static List<String> ofApplication(Thread thread) {
        return ofApplication(thread.getStackTrace());
    }

    public static List<String> ofApplication(StackTraceElement[] stack) {
        return own(stack).map(frame -> methodOf(frame) + "(" + lineOf(frame) + ")").toList();
    }

    static String methodOf(StackTraceElement frame) {
        return frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "."
                + withoutHash(OriginalStack.originalName(frame.getMethodName()));
    }

    /** Removes the hash from the name of a serializable lambda, because it depends on the compiler's version. */
    private static String withoutHash(String method) {
        return method.startsWith("lambda$") ? method.replaceFirst("\\$[0-9a-f]{5,8}(?=\\$\\d+$)", "") : method;
    }

    /** Returns the frames of the application and its libraries. */
    public static Stream<StackTraceElement> own(StackTraceElement[] stack) {
        return Stream.of(stack)
                .takeWhile(frame -> !StackBottom.isAt(frame))
                .filter(frame -> ApplicationCode.contains(frame.getClassName()) && frame.getFileName() != null
                        && !StaticFields.isAccessor(frame.getMethodName()));
    }

    /**
     * Returns the innermost line and method outside of the JDK, Scala and Heddle, or an empty string. Unlike
     * {@link #own}, it may be in the actor library.
     *
     * @param isSkipped returns true for the name of a method whose caller is wanted
     */
    public static String innermostLocation(StackTraceElement[] stack, Predicate<String> isSkipped) {
        return withSource(stack, isSkipped)
                .map(frame -> SourceLocation.of(frame.getFileName(), frame.getLineNumber(), frame.getMethodName()))
                .findFirst().orElse("");
    }

    /** Returns the callers of the {@link #innermostLocation}, up to the actor library, each after a separator. */
    public static String callersOfInnermost(StackTraceElement[] stack, Predicate<String> isSkipped, int limit) {
        return withSource(stack, isSkipped).skip(1).takeWhile(frame -> ApplicationCode.contains(frame.getClassName()))
                .limit(limit).map(frame -> LogLine.CALLED_BY + methodOf(frame) + ":" + frame.getLineNumber())
                .collect(Collectors.joining());
    }

    private static Stream<StackTraceElement> withSource(StackTraceElement[] stack, Predicate<String> isSkipped) {
        return Stream.of(stack).takeWhile(frame -> !StackBottom.isAt(frame))
                .filter(frame -> frame.getModuleName() == null && frame.getLineNumber() > 0)
                .filter(frame -> ApplicationCode.contains(frame.getClassName())
                        || frame.getClassName().matches("(akka|org\\.apache\\.pekko)\\..*"))
                .filter(frame -> !StaticFields.isAccessor(frame.getMethodName())
                        && !isSkipped.test(frame.getMethodName()));
    }

    /** Returns true if a thread is inside an actor's message handler. */
    public static boolean isInHandler(Thread thread) {
        return Stream.of(thread.getStackTrace()).anyMatch(Frames::invokesActor);
    }

    private static boolean invokesActor(StackTraceElement frame) {
        return SpecialCase.ACTOR_CELL.appliesTo(frame.getClassName())
                && frame.getMethodName().matches("invoke|systemInvoke");
    }

    /** Returns the calling thread's innermost source locations outside of the JDK. */
    public static String innermostCalls() {
        return WALKER.walk(frames -> frames.filter(frame -> ApplicationCode.contains(frame.getClassName()))
                .limit(INNERMOST_CALLS).map(frame -> frame.getClassName() + ":" + frame.getLineNumber()).toList())
                .toString();
    }

    /** Returns true for the stack of an idle pool or timer thread, or of a daemon that takes from an empty queue. */
    public static boolean awaitsWork(StackTraceElement[] stack, boolean daemon) {
        return Stream.of(stack).takeWhile(frame -> !ApplicationCode.contains(frame.getClassName()))
                .anyMatch(frame -> isIdleInPool(frame) || (daemon && takesFromQueue(frame)));
    }

    private static boolean isIdleInPool(StackTraceElement frame) {
        return IDLE.contains(frame.getClassName() + "." + frame.getMethodName());
    }

    private static boolean takesFromQueue(StackTraceElement frame) {
        return frame.getClassName().startsWith("java.util.concurrent.") && frame.getMethodName().startsWith("take");
    }

    /** Returns true if a thread is inside {@link Thread#join}. */
    public static boolean isJoining(Thread thread) {
        return Stream.of(thread.getStackTrace()).anyMatch(
                frame -> frame.getClassName().equals(Thread.class.getName()) && frame.getMethodName().equals("join"));
    }

    /** Returns true if the calling thread has told its fork-join pool that it is about to block. */
    public static boolean isManaged() {
        return WALKER.walk(frames -> frames.takeWhile(frame -> !StackBottom.endsWorker(frame))
                .map(StackWalker.StackFrame::getMethodName)
                .anyMatch(method -> method.equals("managedBlock") || method.equals("blockOn")));
    }

    static String lineOf(StackTraceElement frame) {
        return frame.getFileName() + ":" + frame.getLineNumber();
    }

    /** Returns true for the name of a method in which a server waits for its next piece of work. */
    public static boolean isIdleIn(String callee) {
        return TAKES_WORK.contains(callee);
    }

    /** Returns the calling line if the running method is a Scala accessor, whose own line only declares the field. */
    public static Optional<String> callerOfAccessor(String field) {
        List<StackWalker.StackFrame> top = StackWalker.getInstance().walk(
                frames -> frames.filter(frame -> ApplicationCode.contains(frame.getClassName())).limit(2).toList());
        if (top.size() < 2) {
            return Optional.empty();
        }
        String accessedField = top.get(0).getMethodName().replace("_$eq", "");
        return field.endsWith("." + accessedField) ? Optional.of(location(top.get(1))) : Optional.empty();
    }

    /** Returns true if the calling thread waits inside a runtime's static state, so only for another worker. */
    public static boolean waitsForStateOfAllWorkers() {
        return WALKER.walk(frames -> frames
                .dropWhile(frame -> SpecialCase.SHARED_BY_HEDDLE.appliesTo(frame.getClassName())
                        || SpecialCase.PLATFORM.appliesTo(frame.getClassName()))
                .limit(1).anyMatch(frame -> SpecialCase.LOCKED_BY_ALL_WORKERS.appliesTo(frame.getClassName())
                        || initializesStaticLazyVal(frame)));
    }

    /** Scala 3 lets other threads wait on a latch while one evaluates a lazy val. */
    private static boolean initializesStaticLazyVal(StackWalker.StackFrame frame) {
        boolean isObject = frame.getClassName().endsWith("$");
        return isObject && frame.getMethodName().contains("$lzyINIT")
                && SpecialCase.ACTOR_RUNTIME.appliesTo(frame.getClassName());
    }

    /** Returns the innermost running method with a source location, or an empty string. */
    public static String methodAt(String location) {
        return WALKER.walk(frames -> frames.filter(frame -> location(frame).equals(location)).findFirst())
                .map(frame -> CallStack.methodOf(frame.toStackTraceElement())).orElse("");
    }

    static String location(StackWalker.StackFrame frame) {
        return (frame.getFileName() + ":" + frame.getLineNumber()).replace(' ', '_');
    }

    /**
     * Returns the line of the branch being recorded, or an empty string if the branch is in a constructor, a getter
     * or a method such as {@code equals}.
     *
     * @param isApplication tells the application's classes in a library's package, such as that library's own tests
     */
    public static String locationOfBranch(Predicate<String> isApplication) {
        Predicate<String> isOwn =
                name -> ApplicationCode.isLibrary(name) ? isApplication.test(name) : ApplicationCode.contains(name);
        return WALKER.walk(frames -> frames.filter(frame -> isOwn.test(frame.getClassName())).findFirst())
                .filter(frame -> frame.getFileName() != null && frame.getLineNumber() > 0 && !isBoilerplate(frame))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber()).orElse("");
    }

    private static boolean isBoilerplate(StackWalker.StackFrame frame) {
        if (frame.getMethodName().matches("<init>|hashCode|equals|toString|(get|is)[A-Z].*")) {
            return true;
        }
        boolean looksLikeGetter = frame.getDescriptor().startsWith("()") && !frame.getDescriptor().endsWith("V");
        // A lambda without parameters has such a descriptor too.
        return looksLikeGetter && !frame.getMethodName().contains("$");
    }
}

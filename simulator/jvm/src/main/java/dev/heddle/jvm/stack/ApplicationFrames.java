package dev.heddle.jvm.stack;

import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.world.call.CallStack;
import dev.heddle.harness.world.call.CallingTool;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.Note;
import dev.heddle.jvm.fiber.VirtualThreads;
import dev.heddle.jvm.lines.Literals;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The part of a stack that belongs to the application of one process, as opposed to its libraries. */
public final class ApplicationFrames {
    /** The JDK classes that pass a spurious wake-up on to their caller. */
    private static final Set<String> WAITS_ONCE =
            Set.of("java.lang.HeddleBridge", LockSupport.class.getName(), TimeUnit.class.getName(),
                    "java.lang.System$1", VirtualThreads.BOUND_CLASS);
    /** The methods that return random bytes. Those become ids and salts, and are hardly used to choose. */
    private static final Set<String> RANDOM_BYTES = Set.of("randomUUID", "nextBytes", "generateSeed");
    /** The number of a library's methods that an explanation names for one operation. */
    private static final int LIBRARY_CALLS = 3;
    /** The number of methods that show why something was written or thrown. */
    private static final int CALLS_OF_PATH = 6;
    /** The methods whose replacements cannot have the same name, by the name of the replacement. */
    private static final Map<String, String> REPLACED_METHODS = Map.of("objectWait", "Object.wait",
            "objectNotify", "Object.notify", "objectNotifyAll", "Object.notifyAll", "yieldProcessor", "yield");

    private final Predicate<String> isApplication;
    private final CodeRunner outside;
    private final CodeRunner withoutEffect;

    /** A way to run code so that it cannot change an execution. */
    public interface CodeRunner {
        <T> T run(Supplier<T> code);
    }

    /**
     * @param isApplication returns true for the dotted name of an application class
     * @param outside runs the JDK's code that walks and decodes a stack
     * @param withoutEffect runs methods that the application may have overridden
     */
    public ApplicationFrames(Predicate<String> isApplication, CodeRunner outside, CodeRunner withoutEffect) {
        this.isApplication = isApplication;
        this.outside = outside;
        this.withoutEffect = withoutEffect;
    }

    /**
     * Names the library methods at the top of a stack, as in {@code Deque.take:81 < Pool.borrow:40}, if it has any: the
     * innermost ones, and the one that the application has called.
     */
    public Optional<String> inLibrary(StackTraceElement[] stack) {
        Predicate<StackTraceElement> isOwn = frame -> isApplication.test(frame.getClassName());
        List<String> methods = distinctMethods(Frames.own(stack).takeWhile(isOwn.negate()));
        if (methods.size() <= LIBRARY_CALLS || Frames.own(stack).noneMatch(isOwn)) {
            return innermost(methods);
        }
        String omission = methods.size() > LIBRARY_CALLS + 1 ? "…" + LogLine.CALLED_BY : "";
        return innermost(methods).map(inner -> inner + LogLine.CALLED_BY + omission + methods.getLast());
    }

    /** Returns methods with their lines, without the overloads and accessors that only delegate. */
    private static List<String> distinctMethods(Stream<StackTraceElement> frames) {
        Map<String, Integer> lines = new LinkedHashMap<>();
        frames.filter(frame -> !frame.getMethodName().startsWith("access$"))
                .forEach(frame -> lines.putIfAbsent(Frames.methodOf(frame), frame.getLineNumber()));
        return lines.keySet().stream().map(method -> method + ":" + lines.get(method)).toList();
    }

    private static Optional<String> innermost(List<String> methods) {
        return methods.stream().limit(LIBRARY_CALLS).reduce((inner, outer) -> inner + LogLine.CALLED_BY + outer);
    }

    /**
     * Returns the innermost application source location in a stack trace, falling back to a library location, then to
     * an empty string.
     */
    public String origin(Throwable created) {
        List<StackTraceElement> frames = Frames.own(created.getStackTrace()).toList();
        for (StackTraceElement frame : frames) {
            if (isApplication.test(frame.getClassName())) {
                return Frames.lineOf(frame);
            }
        }
        return frames.isEmpty() ? "" : Frames.lineOf(frames.get(0));
    }

    /** Returns the source location of the calling thread's topmost application frame. */
    public Note.Site site() {
        return outside.run(() -> {
            StackTraceElement[] stack = new Throwable().getStackTrace();
            List<StackTraceElement> frames = linesOfApplication(stack);
            if (frames.isEmpty()) {
                return Note.Site.NONE;
            }
            StackTraceElement top = frames.get(0);
            String caller = frames.stream().filter(frame -> !frame.getFileName().equals(top.getFileName()))
                    .findFirst().map(Frames::lineOf).orElse("");
            StackTraceElement callee = stack[List.of(stack).indexOf(top) - 1];
            return new Note.Site(Frames.lineOf(top), calleeOf(callee), caller);
        });
    }

    private List<StackTraceElement> linesOfApplication(StackTraceElement[] stack) {
        return Frames.own(stack).filter(frame -> frame.getLineNumber() > 0 && isApplication.test(frame.getClassName()))
                .toList();
    }

    /** Returns the method that has called into the JDK, such as {@code Pool.grow}, if it belongs to a library. */
    public Optional<String> libraryMethod() {
        return outside.run(() -> Frames.own(new Throwable().getStackTrace()).findFirst()
                .filter(frame -> !isApplication.test(frame.getClassName()))
                .map(frame -> frame.getClassName().replaceAll(".*\\.|\\$.*", "") + "."
                        + OriginalStack.originalName(frame.getMethodName())));
    }

    /** Names the innermost library methods that the calling thread is in, below any listener of the application. */
    public Optional<String> libraryCalls() {
        return outside.run(() -> callsIn(Frames.own(new Throwable().getStackTrace())
                .dropWhile(frame -> isApplication.test(frame.getClassName()))));
    }

    /** Names the innermost methods of the application and its libraries in a stack trace. */
    public static Optional<String> callsIn(StackTraceElement[] stack) {
        return callsIn(Frames.own(stack));
    }

    private static Optional<String> callsIn(Stream<StackTraceElement> frames) {
        return distinctMethods(frames).stream().limit(CALLS_OF_PATH)
                .reduce((inner, outer) -> inner + LogLine.CALLED_BY + outer);
    }

    /** Captures the calling thread's stack, and returns the much slower code that finds the application's frames. */
    public Supplier<CallStack> capture() {
        Throwable captured = outside.run(Throwable::new);
        return () -> callStackOf(captured::getStackTrace);
    }

    /** Returns the application's frames in a stack trace. */
    public CallStack callStackOf(Supplier<StackTraceElement[]> trace) {
        return outside.run(() -> {
            StackTraceElement[] stack = trace.get();
            List<StackTraceElement> frames = linesOfApplication(stack);
            List<StackTraceElement> all = List.of(stack);
            int libraryFrames = frames.isEmpty() ? all.size() : all.indexOf(frames.get(0));
            String callee = frames.isEmpty() ? "" : calleeOf(all.get(libraryFrames - 1));
            return CallStack.of(frames, callee, CallingTool.on(all, libraryFrames));
        });
    }

    /** Returns true if the calling thread waits in the middle of the application's work, and not for more work. */
    public boolean waitsWithinWork() {
        CallStack stack = capture().get();
        return !stack.methods().isEmpty() && !Frames.isIdleIn(stack.callee());
    }

    /** Returns true if the application itself has called the intercepted JDK method, and not a library. */
    public boolean isCalledByApplication() {
        return outside.run(() -> Frames.WALKER.walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                .dropWhile(name -> SpecialCase.SHARED_BY_HEDDLE.appliesTo(name) || WAITS_ONCE.contains(name))
                .skip(1).limit(1).anyMatch(name -> ApplicationCode.contains(name) && isApplication.test(name))));
    }

    /** Returns true if the application itself is drawing a number, from the JDK or a library's random generator. */
    public boolean isChoosingAtRandom() {
        return outside.run(() -> {
            StackTraceElement[] stack = new Throwable().getStackTrace();
            Optional<StackTraceElement> caller = Frames.own(stack)
                    .filter(frame -> isApplication.test(frame.getClassName())
                            || !frame.getClassName().contains("Random"))
                    .findFirst().filter(frame -> isApplication.test(frame.getClassName()));
            return caller.map(frame -> stack[List.of(stack).indexOf(frame) - 1])
                    .filter(callee -> !RANDOM_BYTES.contains(callee.getMethodName())).isPresent();
        });
    }

    /** Returns the line of the innermost application method that spells out the beginning of a text. */
    public Optional<Note.Site> siteOfLiteral(String text) {
        return outside.run(() -> Frames.WALKER.walk(frames -> frames
                .takeWhile(frame -> !StackBottom.endsWorker(frame))
                .filter(frame -> ApplicationCode.contains(frame.getClassName()) && frame.getLineNumber() > 0
                        && isApplication.test(frame.getClassName()) && Literals.hasPrefixOf(frame, text))
                .findFirst().map(frame -> new Note.Site(Frames.location(frame), ""))));
    }

    /** Returns the innermost application line in an exception's stack trace. */
    public Optional<Note.Site> siteOf(Throwable thrown) {
        return siteIn(withoutEffect.run(thrown::getStackTrace));
    }

    /** Like {@link #siteOf}, but names the methods of libraries if the application is not on the stack. */
    public Optional<Note.Site> originOf(Throwable thrown) {
        StackTraceElement[] stack = withoutEffect.run(thrown::getStackTrace);
        Optional<Note.Site> inApplication = siteIn(stack);
        if (inApplication.isPresent()) {
            return inApplication;
        }
        Stream<StackTraceElement> ofLibraries = Stream.ofNullable(stack).flatMap(Stream::of)
                .takeWhile(frame -> !StackBottom.isAt(frame))
                .filter(frame -> frame.getModuleName() == null && frame.getLineNumber() > 0)
                .filter(frame -> !frame.getClassName().matches("(scala|kotlin|dev\\.heddle)\\..*"));
        return outside.run(() -> callsIn(ofLibraries).map(methods -> new Note.Site("", methods)));
    }

    /** Returns the innermost application line in a stack trace, which may be null. */
    public Optional<Note.Site> siteIn(StackTraceElement[] stack) {
        return outside.run(() -> Stream.ofNullable(stack).flatMap(Frames::own)
                .filter(frame -> frame.getLineNumber() > 0 && isApplication.test(frame.getClassName())).findFirst()
                .map(frame -> new Note.Site(Frames.lineOf(frame), "")));
    }

    /** Returns the source location in the application from which the mocked method was called. */
    public Optional<String> callerOfMock() {
        return outside.run(() -> Frames.WALKER.walk(frames -> frames
                .takeWhile(frame -> !StackBottom.endsWorker(frame))
                .dropWhile(frame -> SpecialCase.SHARED_BY_HEDDLE.appliesTo(frame.getClassName()))
                .dropWhile(frame -> SpecialCase.MOCK_LIBRARY.appliesTo(frame.getClassName())
                        && frame.getFileName() != null)
                .skip(1).filter(frame -> isApplication.test(frame.getClassName()) && frame.getFileName() != null)
                .findFirst().map(Frames::location)));
    }

    /** Returns the location of the application's call to {@code wait}, {@code await} or {@code park}, if any. */
    public Optional<String> callerOfWait() {
        return outside.run(() -> Frames.WALKER.walk(frames -> frames
                .dropWhile(frame -> SpecialCase.SHARED_BY_HEDDLE.appliesTo(frame.getClassName())
                        || WAITS_ONCE.contains(frame.getClassName()))
                .findFirst().filter(frame -> isApplication.test(frame.getClassName())).map(Frames::location)));
    }

    /** Returns the name of the method that the application has called, which Heddle may have replaced. */
    private static String calleeOf(StackTraceElement frame) {
        if (frame.getMethodName().equals("<init>")) {
            return "new " + frame.getClassName().replaceAll(".*[.$]", "");
        }
        String method = frame.getMethodName();
        boolean isOfHeddle = SpecialCase.SHARED_BY_HEDDLE.appliesTo(frame.getClassName());
        return isOfHeddle ? REPLACED_METHODS.getOrDefault(method, method) : method;
    }
}

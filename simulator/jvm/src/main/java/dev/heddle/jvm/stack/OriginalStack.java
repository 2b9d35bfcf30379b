package dev.heddle.jvm.stack;

import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.jvm.fiber.Fibers;
import dev.heddle.jvm.rewriting.EnumConstants;
import dev.heddle.jvm.rewriting.StaticFields;
import java.lang.StackWalker.StackFrame;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A stack as it would be without Heddle: without the engine below it, without the frames of interceptions and generated
 * methods, and with the original names of initializers.
 */
public final class OriginalStack {
    /** Matches the method into which the weaver has moved advised code. */
    private static final Pattern ADVISED_BODY = Pattern.compile(".*_aroundBody\\d+");
    /** Matches inlined advice, and the lambda that replaces a method reference. */
    private static final Pattern FORWARDER = Pattern.compile(".*_aroundBody\\d+\\$advice|lambda\\$.*\\$ref\\d+");
    /** The bottom frame of a pool's thread, which stands in for the engine. */
    private static final Frame THREAD_RUN = new Frame(
            new StackTraceElement(null, "java.base", null, Thread.class.getName(), "run", "Thread.java", -1),
            Optional.empty());
    /** The line number of a native method. */
    private static final int NATIVE_LINE = -2;
    private static final List<StackTraceElement> IN_PARK = List.of(inJdk("jdk.internal.misc.Unsafe", "park"));
    private static final List<StackTraceElement> IN_WAIT =
            List.of(inJdk(Object.class.getName(), "wait0"), inJdk(Object.class.getName(), "wait"));

    private final List<Frame> kept = new ArrayList<>();
    /** The number of frames to keep if the next one is Heddle's. The others are JDK code between two of its frames. */
    private OptionalInt sizeAtHeddle = OptionalInt.empty();
    /** The line of advised code, until the frame of the method that contained it. */
    private OptionalInt advisedLine = OptionalInt.empty();

    private OriginalStack() {}

    public static StackTraceElement[] of(StackTraceElement[] real) {
        List<Frame> frames = Stream.of(real).map(element -> new Frame(element, Optional.empty())).toList();
        return new OriginalStack().restore(frames.iterator(), Integer.MAX_VALUE).stream().map(Frame::element)
                .toArray(StackTraceElement[]::new);
    }

    /**
     * Returns the stack of a thread that has passed on its turn. Its innermost frames depend on the kind of thread, and
     * on whether the operating system has blocked it yet, so they are replaced.
     *
     * @param isInWait true if the thread has called {@link Object#wait}
     */
    public static StackTraceElement[] ofSuspended(StackTraceElement[] real, boolean isInWait) {
        List<StackTraceElement> stable = Stream.of(real).dropWhile(frame -> !isOfHeddle(frame.getClassName())).toList();
        if (stable.isEmpty()) {
            return of(real);
        }
        List<StackTraceElement> innermost = isInWait ? IN_WAIT : IN_PARK;
        return of(Stream.concat(innermost.stream(), stable.stream()).toArray(StackTraceElement[]::new));
    }

    private static StackTraceElement inJdk(String className, String method) {
        return new StackTraceElement(null, "java.base", null, className, method, null, NATIVE_LINE);
    }

    /** Returns the frames of the calling thread. Decoding is slow, so those beyond the wanted depth may be missing. */
    public static List<StackFrame> of(StackWalker walker, int depth) {
        List<Frame> frames = walker.walk(real -> new OriginalStack().restore(
                real.map(frame -> new Frame(frame.toStackTraceElement(), Optional.of(frame))).iterator(), depth));
        return List.copyOf(frames);
    }

    private List<Frame> restore(Iterator<Frame> remaining, int depth) {
        List<Frame> real = new ArrayList<>();
        for (int i = 0; remaining.hasNext() && certainCount() < depth; i++) {
            Frame frame = remaining.next();
            if (Fibers.isBottom(frame.getClassName())) {
                break;
            }
            real.add(frame);
            if (SpecialCase.CALLER_OF_MAIN.appliesTo(frame.getClassName())) {
                skipHeddle();
                break;
            }
            if (StackBottom.isAt(frame.element)) {
                skipHeddle();
                kept.add(THREAD_RUN);
                break;
            }
            if (isOfHeddle(frame.getClassName())) {
                skipHeddle();
            } else if (i == 0 || !isAwaitingInitializer(frame, real.get(i - 1))) {
                add(frame);
            }
        }
        if (!kept.isEmpty()) {
            return kept;
        }
        // Code that reads a stack trace expects a top frame.
        remaining.forEachRemaining(real::add);
        return real;
    }

    private static boolean isOfHeddle(String className) {
        return SpecialCase.SHARED_BY_HEDDLE.appliesTo(className) || SpecialCase.LINKED_BY_HEDDLE.appliesTo(className)
                || SpecialCase.GENERATED_FORWARDER.appliesTo(className);
    }

    /** Returns true for a method that initializes its class before its first line. A JVM would not have entered it. */
    private static boolean isAwaitingInitializer(Frame frame, Frame callee) {
        return frame.getLineNumber() < 0 && callee.getMethodName().equals("useStatics");
    }

    /** Returns the number of kept frames that no later frame can remove. */
    private int certainCount() {
        return sizeAtHeddle.orElse(kept.size());
    }

    private void skipHeddle() {
        kept.subList(certainCount(), kept.size()).clear();
        sizeAtHeddle = OptionalInt.of(kept.size());
    }

    private void add(Frame frame) {
        String method = frame.getMethodName();
        if (StaticFields.isAccessor(method) || FORWARDER.matcher(method).matches()) {
            return;
        }
        if (SpecialCase.PLATFORM.appliesTo(frame.getClassName())) {
            kept.add(frame);
            return;
        }
        sizeAtHeddle = OptionalInt.empty();
        int line = advisedLine.orElse(frame.getLineNumber());
        if (ADVISED_BODY.matcher(method).matches()) {
            advisedLine = OptionalInt.of(line);
        } else {
            advisedLine = OptionalInt.empty();
            kept.add(frame.at(originalName(method), line));
        }
    }

    /** Returns the name that a method had before its class was rewritten. */
    static String originalName(String method) {
        return switch (method) {
            case StaticFields.INITIALIZE -> "<clinit>";
            case EnumConstants.CONSTRUCT -> "<init>";
            default -> method;
        };
    }

    /** @param walked the real frame, if a stack walker has found it */
    private record Frame(StackTraceElement element, Optional<StackFrame> walked) implements StackFrame {
        Frame at(String method, int line) {
            if (method.equals(getMethodName()) && line == getLineNumber()) {
                return this;
            }
            return new Frame(new StackTraceElement(getClassName(), method, getFileName(), line), walked);
        }

        @Override
        public String getClassName() {
            return element.getClassName();
        }

        @Override
        public String getMethodName() {
            return element.getMethodName();
        }

        @Override
        public Class<?> getDeclaringClass() {
            return walked.<Class<?>>map(StackFrame::getDeclaringClass).orElse(Thread.class);
        }

        @Override
        public MethodType getMethodType() {
            return walked.map(StackFrame::getMethodType).orElse(MethodType.methodType(void.class));
        }

        @Override
        public String getDescriptor() {
            return walked.map(StackFrame::getDescriptor).orElse("()V");
        }

        @Override
        public int getByteCodeIndex() {
            return walked.map(StackFrame::getByteCodeIndex).orElse(0);
        }

        @Override
        public String getFileName() {
            return element.getFileName();
        }

        @Override
        public int getLineNumber() {
            return element.getLineNumber();
        }

        @Override
        public boolean isNativeMethod() {
            return element.isNativeMethod();
        }

        @Override
        public StackTraceElement toStackTraceElement() {
            return element;
        }

        @Override
        public String toString() {
            return element.toString();
        }
    }
}

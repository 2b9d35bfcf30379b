package dev.heddle.runner.result;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.system.defect.KnownDefects;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The reason why an execution or a test case did not pass, as plain data. */
public sealed interface Problem {

    /** Returns a one-line description. */
    String headline();

    /** A violated invariant; {@link Violation} describes the components. */
    record Violated(String invariant, List<String> nodes, String signature, String detail, String headline,
            String advice, Optional<KnownDefect> defect) implements Problem {

        public static Violated of(Violation violation) {
            return new Violated(violation.invariant(), violation.nodes(), violation.signature(), violation.detail(),
                    violation.headline(), violation.advice(), violation.defect());
        }

        /** Returns true if a known defect has broken a property that Akka does not promise. */
        boolean isExcusable() {
            return defect.isPresent() && KnownDefects.canExcuse(invariant);
        }

        /** Returns a question, or a violation that a known defect excuses. */
        public static Violated ofWarning(Violation violation) {
            String label = of(violation).isExcusable() ? "excused" : "question";
            return new Violated(violation.invariant(), violation.nodes(), violation.signature(), violation.detail(),
                    label + " (" + violation.invariant() + "): " + violation.detail(), violation.advice(),
                    violation.defect());
        }
    }

    /** An action that cannot be simulated; {@link UncontrolledBehavior} describes the components. */
    record Unsupported(String what, String remedy, List<String> stack, boolean exceedsLimit,
            boolean hangs) implements Problem {

        public static Unsupported of(UncontrolledBehavior behavior) {
            return new Unsupported(
                    behavior.what(), behavior.remedy(), behavior.stack(), behavior.exceedsLimit(), behavior.hangs());
        }

        @Override
        public String headline() {
            return "unsupported: " + what;
        }

        /** Returns the fix and the stack trace, indented to follow the headline. */
        public List<String> details() {
            return UncontrolledBehavior.details(remedy, stack);
        }
    }

    /**
     * A mistake in a scenario, a schedule or the settings.
     *
     * @param frames the user's code in the stack trace of the root cause
     */
    record Mistake(String headline, List<Frame> frames) implements Problem {
        private static final int MAX_CAUSES = 16;

        public Mistake(String headline) {
            this(headline, List.of());
        }

        public static Mistake of(Throwable reported) {
            String headline = Objects.requireNonNullElseGet(reported.getMessage(), reported::toString);
            Throwable rootCause = Stream.iterate(reported, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
                    .reduce(reported, (outer, cause) -> cause);
            return new Mistake(headline, Stream.of(rootCause.getStackTrace())
                    .takeWhile(frame -> !frame.getClassName().startsWith("dev.heddle.runner."))
                    .filter(frame -> ApplicationCode.contains(frame.getClassName())).map(Frame::of).toList());
        }
    }

    /** A schedule that no longer matches the code, so that its replay cannot tell a fix from any other change. */
    record Stale(String headline) implements Problem {}

    /** A {@link StackTraceElement} as plain data. */
    record Frame(String className, String method, String file, int line) {

        public static Frame of(StackTraceElement frame) {
            return new Frame(frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
        }

        public StackTraceElement element() {
            return new StackTraceElement(className, method, file, line);
        }
    }
}

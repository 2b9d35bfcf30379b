package dev.heddle.runner.verdict;

import dev.heddle.harness.support.text.InertText;
import dev.heddle.report.text.TextLayout;
import dev.heddle.system.suite.ThreadProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one test, or of a scenario, across all its executions.
 *
 * @param className the test's class, or the scenario's name
 * @param test the test's name, or the property that a scenario violated; empty for a scenario as a whole
 * @param files the saved failure, or null
 */
public record TestVerdict(
        String className, String test, Status status, Executions executions, Reason reason, @Nullable Saved files,
        List<Warning> warnings) {
    public TestVerdict {
        Stream.of(className, test, status, executions, reason).forEach(Objects::requireNonNull);
        warnings = List.copyOf(warnings);
    }

    /** Creates a verdict without warnings. */
    public TestVerdict(String className, String test, Status status, Executions executions, Reason reason,
            @Nullable Saved files) {
        this(className, test, status, executions, reason, files, List.of());
    }

    /**
     * An open question about a test that the framework sees pass: a problem of a thread, or an improbable failure.
     *
     * @param type a stable value such as {@code thread-died}
     * @param accept the line that accepts the question; empty in the result of an older release
     */
    public record Warning(String type, Executions executions, Reason reason, Saved files, Optional<String> accept) {
        /** The label that reports show in place of a status. */
        public static final String LABEL = "question";
        /** The type for a failure that needs a longer delay than a busy machine gives. */
        public static final String LONG_DELAY = "long-delay";

        /** Returns true for the signature of a question about a test, and false for that of a failure. */
        public static boolean isQuestion(String signature) {
            String type = signature.split(" ", 2)[0];
            return type.equals(LONG_DELAY) || ThreadProblem.Type.of(type).isPresent();
        }

        /** Returns true for the signature of a race, which is accepted for all tests at once. */
        public static boolean isRace(String signature) {
            return signature.startsWith(ThreadProblem.Type.RACED.id() + " ");
        }
    }

    /**
     * The reason for a status.
     *
     * @param message one line describing a test that did not pass, otherwise an empty string
     * @param details further lines, such as the explanation of a failure
     * @param cause the most informative detail line, or an empty string
     * @param followsFixture true if the status is merely inherited from the class's fixture
     */
    public record Reason(String message, List<String> details, String cause, boolean followsFixture) {
        public static final Reason FIXTURE_FAILED =
                new Reason("did not run, because its fixture failed", List.of(), "", true);
        public static final Reason FIXTURE_UNSUPPORTED =
                new Reason("needs a fixture that cannot be controlled", List.of(), "", true);

        public Reason {
            details = List.copyOf(details);
        }

        /** Creates a reason of the test's own. */
        public Reason(String message, List<String> details, String cause) {
            this(message, details, cause, false);
        }

        /** Creates a reason whose first detail is its cause. */
        public Reason(String message, List<String> details) {
            this(message, details, details.isEmpty() ? "" : details.get(0));
        }

        public Reason adding(List<String> lines) {
            List<String> all = Stream.concat(details.stream(), lines.stream()).toList();
            return new Reason(message, all, details.isEmpty() ? lines.get(0) : cause, followsFixture);
        }
    }

    /**
     * The executions of a test.
     *
     * @param firstFailed the 0-based index of the first failing execution; null if none failed
     * @param seconds the test's portion of the real time that its class took
     * @param signatures the signatures of its failures
     */
    public record Executions(
            int count, int failed, @Nullable Long firstFailed, double seconds, Set<String> signatures) {
        /** The executions of a test that has not run. */
        public static final Executions NONE = new Executions(0, 0, null, 0);

        public Executions {
            signatures = Set.copyOf(signatures);
        }

        /** Returns the executions of a scenario's failure, of which only the failing one is known. */
        public static Executions ofFailure(long execution) {
            return new Executions(1, 1, execution, 0);
        }

        /** Creates executions without signatures. */
        public Executions(int count, int failed, @Nullable Long firstFailed, double seconds) {
            this(count, failed, firstFailed, seconds, Set.of());
        }

        /** Returns these executions with further signatures. */
        public Executions adding(Set<String> more) {
            return new Executions(count, failed, firstFailed, seconds,
                    Set.copyOf(Stream.concat(signatures.stream(), more.stream()).toList()));
        }
    }

    /**
     * The files saved for a failure. A file is null if it could not be written.
     *
     * @param replay the command that replays the schedule
     */
    public record Saved(@Nullable Path schedule, @Nullable Path page, String replay) {}

    public TestVerdict(String className, String test, Status status, Executions executions, String message,
            List<String> details, @Nullable Saved files) {
        this(className, test, status, executions, new Reason(message, details), files);
    }

    public String message() {
        return reason.message;
    }

    public List<String> details() {
        return reason.details;
    }

    /** Returns the verdict for a test that has not run, with the words that follow its name. */
    public static TestVerdict notRun(String className, String test, Status status, String reason) {
        return new TestVerdict(className, test, status, Executions.NONE, reason, List.of(), null);
    }

    /** Returns this verdict, adjusted for whether the user accepts unsupported tests. */
    public TestVerdict accepting(boolean unsupported) {
        return unsupported && status == Status.UNSUPPORTED ? with(Status.ACCEPTED, reason) : this;
    }

    public TestVerdict withWarnings(List<Warning> others) {
        return new TestVerdict(className, test, status, executions, reason, files, others);
    }

    /** Returns this verdict with a reference to another test in place of the explanation of a question. */
    public TestVerdict referringTo(String otherTest, Warning question) {
        Reason brief = new Reason(question.reason.message, List.of("the same question as for " + otherTest
                + ", which has the explanation and the line that accepts it"));
        Warning shortened = new Warning(question.type, question.executions, brief, question.files, question.accept);
        return with(status, reason.equals(question.reason) ? brief : reason)
                .withWarnings(warnings.stream().map(one -> one.equals(question) ? shortened : one).toList());
    }

    /** Returns the number of questions about some tests. Those that one line accepts count once. */
    public static long countQuestions(List<TestVerdict> tests) {
        return tests.stream().flatMap(test -> test.warnings.stream())
                .map(question -> question.accept.isPresent() ? question.accept : question).distinct().count();
    }

    /** Returns true if a regression schedule names this test, but it does not exist. */
    public boolean isMissing() {
        return status == Status.INCONCLUSIVE && executions.equals(Executions.NONE);
    }

    /**
     * Returns this verdict, unless it passes although a question is open. The first question then makes the test
     * inconclusive.
     *
     * @param fails true to treat questions as failures
     */
    public TestVerdict weighingQuestions(boolean fails) {
        if (warnings.isEmpty() || (failsBuild() && !fails)) {
            return this;
        }
        TestVerdict failure = asFailure(warnings.get(0)).withWarnings(warnings);
        return fails ? failure : failure.with(Status.INCONCLUSIVE, failure.reason);
    }

    /** Returns the verdict that this test would have if a warning were its failure. */
    public TestVerdict asFailure(Warning warning) {
        Status asFailure = warning.executions.failed == warning.executions.count ? Status.FAILED : Status.FLAKY;
        return new TestVerdict(className, test, asFailure, warning.executions, warning.reason, warning.files);
    }

    /** Returns the warnings {@linkplain #asFailure as failures}, except for one that is already the test's reason. */
    public List<TestVerdict> remainingWarnings() {
        return warnings.stream().filter(warning -> !warning.reason.equals(reason)).map(this::asFailure).toList();
    }

    /** Returns a headline and an indented explanation for each of the {@link #remainingWarnings}. */
    public List<String> warningLines() {
        return remainingWarnings().stream().flatMap(warning -> Stream.concat(
                Stream.of(Warning.LABEL + ": " + name() + " " + warning.message()), warning.lines().stream().skip(1)))
                .toList();
    }

    /** Returns true if the test fails the build. */
    public boolean failsBuild() {
        return status.failsBuild();
    }

    /** Returns {@code CLASS#TEST}. */
    public String name() {
        return test.isEmpty() ? className : className + "#" + test;
    }

    /** Returns true if the test is flaky or has failed. */
    public boolean isFailure() {
        return status == Status.FAILED || status == Status.FLAKY;
    }

    /** Returns true if the test passed under every schedule. */
    public boolean hasPassed() {
        return status.ignoringAcceptance() == Status.PASSED;
    }

    /** Returns the lines to show in the terminal: none for a test that simply passed, one for an accepted failure. */
    public List<String> news() {
        if (message().isEmpty() && details().isEmpty()) {
            return List.of();
        }
        if (reason.followsFixture) {
            // The fixture's own verdict has said it all.
            return List.of();
        }
        return status == Status.KNOWN ? List.of(headline()) : lines();
    }

    /** Returns the verdict in one line. */
    public String headline() {
        return InertText.of(status.id() + ": " + name() + (message().isEmpty() ? "" : " " + message()));
    }

    /** Returns the details, followed by the command that replays the failure. */
    public List<String> detailsAndReplay() {
        List<String> lines = new ArrayList<>(details());
        if (files != null && files.schedule != null) {
            lines.add("replay it with: " + files.replay);
        }
        return lines;
    }

    /** Returns the details, followed by the replay command and the report page's path. */
    public List<String> explanation() {
        List<String> lines = detailsAndReplay();
        if (files != null && files.page != null) {
            lines.add("report: " + files.page);
        }
        return lines;
    }

    /** Returns the headline and the indented explanation. */
    public List<String> lines() {
        return Stream.concat(Stream.of(headline()), explanation().stream().map(line -> "  " + line)).toList();
    }

    /** Adds the commands and paths of this verdict and its warnings to a layout. Returns the layout. */
    public TextLayout addTo(TextLayout layout) {
        Stream.concat(Stream.of(files), warnings.stream().map(Warning::files)).filter(Objects::nonNull)
                .forEach(saved -> {
                    Optional.ofNullable(saved.replay).ifPresent(layout::addCommand);
                    layout.addPath(saved.page);
                });
        details().stream().map(String::strip).filter(line -> line.startsWith(".accepts(")).forEach(layout::addCommand);
        warnings.forEach(warning -> warning.accept.ifPresent(layout::addCommand));
        return layout;
    }

    /** Returns a copy of this verdict with a different status and reason. */
    public TestVerdict with(Status otherStatus, Reason otherReason) {
        return new TestVerdict(className, test, otherStatus, executions, otherReason, files, warnings);
    }
}

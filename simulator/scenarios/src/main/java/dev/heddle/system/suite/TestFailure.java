package dev.heddle.system.suite;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.error.MissingOption;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The exception of a failed test, as text.
 *
 * @param type the simple name of the exception's class
 * @param message the exception's message on one line, or an empty string
 * @param location the innermost line of the user's code, or an empty string
 * @param stack the top of the stack trace, without Heddle's frames
 * @param causes the exception's causes, one per line, each with its source location
 * @param jvms the JVM of a multi-JVM spec in which the test has failed; otherwise empty
 */
public record TestFailure(
        String type, String message, String location, List<String> stack, List<String> causes, List<String> jvms) {
    /** The id of the invariant that a failed test violates. */
    public static final String INVARIANT = "test-passes";

    /** The failure type for a test that exceeded a limit. */
    private static final String LIVELOCK = "livelock";

    private static final int MAX_MESSAGE = 300;
    private static final int MAX_FRAMES = 8;
    private static final Pattern QUOTED = Pattern.compile("(?<!\\S)\"(.+?)\"( \\(| was |$)");

    public TestFailure {
        stack = List.copyOf(stack);
        causes = List.copyOf(causes);
        jvms = List.copyOf(jvms);
    }

    private TestFailure(String type, String message, String location, List<String> stack, List<String> causes) {
        this(type, message, location, stack, causes, List.of());
    }

    /**
     * Describes an exception.
     *
     * @param thrown null if the framework reported no exception
     * @param locations returns the innermost line of the user's code in a stack, or an empty string
     */
    public static TestFailure of(Throwable thrown, Function<StackTraceElement[], String> locations) {
        if (thrown == null) {
            return new TestFailure("failure", "", "", List.of(), List.of());
        } else if (thrown instanceof DataRace.DataRaceError error) {
            return ofRace(DataRace.INVARIANT, error.race());
        }
        List<Throwable> chain = CauseChain.distinct(thrown);
        Function<Throwable, String> locationOf = link -> locations.apply(link.getStackTrace());
        Throwable top = chain.get(0);
        return new TestFailure(top.getClass().getSimpleName(), message(top) + MissingOption.hint(top),
                chain.stream().map(locationOf).filter(location -> !location.isEmpty()).findFirst().orElse(""),
                frames(top.getStackTrace()),
                chain.stream().skip(1).map(cause -> "caused by "
                        + text(cause.getClass().getSimpleName(), message(cause)) + at(locationOf.apply(cause)))
                        .toList());
    }

    static TestFailure ofRace(String type, DataRace race) {
        return new TestFailure(type, race.description(), race.locations(), race.details(), List.of());
    }

    /** Describes a test that exceeded a limit, as a livelock does. */
    static TestFailure ofExcess(UncontrolledBehavior excess, Function<StackTraceElement[], String> locations) {
        String type = excess.isDeadlock() ? "deadlock" : LIVELOCK;
        return new TestFailure(type, excess.what(), locations.apply(excess.culprit().getStackTrace()),
                frames(excess.culprit().getStackTrace()), List.of());
    }

    /** Describes an exception that has terminated a thread, or that stays in a future. */
    static TestFailure ofLost(
            ThreadProblem.Type type, String thread, Throwable thrown, Function<StackTraceElement[], String> locations) {
        TestFailure cause = of(thrown, locations);
        // The JDK's frames differ between its versions.
        StackTraceElement[] own = Stream.of(thrown.getStackTrace())
                .filter(frame -> ApplicationCode.contains(frame.getClassName())).toArray(StackTraceElement[]::new);
        return new TestFailure(type.id(), thread + " throws " + text(cause.type, cause.message),
                cause.location, frames(own), cause.causes);
    }

    /** Describes a thread that stays blocked. */
    public static TestFailure ofWait(ThreadProblem.Type type, String message, StackTraceElement[] stack,
            Function<StackTraceElement[], String> locations) {
        return new TestFailure(type.id(), message, locations.apply(stack), frames(stack), List.of());
    }

    private static List<String> frames(StackTraceElement[] stack) {
        // A framework calls a test reflectively, and reflection frames differ between JDKs and between executions.
        return Stream.of(stack)
                .takeWhile(frame -> !frame.getClassName()
                        .matches("jdk\\.internal\\.reflect\\..*|java\\.lang\\.invoke\\..*"))
                .filter(frame -> !frame.getClassName()
                        .matches("dev\\.heddle\\.(jvm|loading|system\\.(suite|testing))\\..*")
                        && !frame.getMethodName().matches("heddle\\$[gs]et\\$.*"))
                .limit(MAX_FRAMES)
                .map(frame -> "  at " + frame.getClassName() + "." + frame.getMethodName()
                        + "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                .toList();
    }

    /** Returns the message on one line. Cuts the middle out of a long one, because values are often at the end. */
    private static String message(Throwable thrown) {
        String message = Secrets.mask(StableText.of(Objects.toString(thrown.getMessage(), "")))
                .strip().replaceAll("\\s+", " ");
        return message.length() <= MAX_MESSAGE
                ? message
                : message.substring(0, MAX_MESSAGE / 2) + " … " + message.substring(message.length() - MAX_MESSAGE / 2);
    }

    private static String text(String type, String message) {
        return message.isEmpty() ? type : type + ": " + message;
    }

    private static String at(String location) {
        return location.isEmpty() ? "" : " (at " + location + ")";
    }

    /** Returns this failure with a last line that names the JVM of a multi-JVM spec. */
    TestFailure in(String jvm) {
        return new TestFailure(type, message, location, stack,
                Stream.concat(causes.stream(), Stream.of("in " + jvm)).toList(), List.of(jvm));
    }

    /** Returns the type and the message, followed by a line for each cause, or by the stacks of a race. */
    public List<String> lines() {
        return isRace() ? linesWithStack() : Stream.concat(Stream.of(text(type, message)), causes.stream()).toList();
    }

    /** Returns the type and the message, the stack, and the causes. */
    public List<String> linesWithStack() {
        return Stream.of(List.of(text(type, message)), stack, causes).flatMap(List::stream).toList();
    }

    /** Returns the failure as a violation. Failures of the same type at the same line have the same signature. */
    public Violation violation() {
        String invariant = ThreadProblem.Type.of(type).isPresent() ? ThreadProblem.INVARIANT : INVARIANT;
        return new Violation(invariant, jvms, signature(),
                text(type, message) + at(isRace() ? "" : location)
                        + causes.stream().map(", "::concat).collect(Collectors.joining()))
                .with(isRace() ? Evidence.NONE : evidence());
    }

    String signature() {
        return location.isEmpty() ? type : type + "@" + location;
    }

    /** Returns the exception messages. The strings that an assertion quotes are the subjects. */
    private Evidence evidence() {
        List<String> messages = Stream.concat(Stream.of(message), causes.stream()).toList();
        return new Evidence(messages, messages.stream().flatMap(text -> QUOTED.matcher(text).results())
                .map(quoted -> quoted.group(1)).toList(), -1);
    }

    /** Returns the frames that tell this failure from others: its {@link #location}, and those in the test class. */
    public List<StackTraceElement> decisiveFrames(Stream<StackTraceElement> frames, String testClass) {
        return frames.filter(frame -> isAt(frame) || (frame.getClassName() + "$").startsWith(testClass + "$"))
                .filter(frame -> frame.getLineNumber() > 0).toList();
    }

    /** Returns the decisive frames of an exception and its causes. */
    public List<StackTraceElement> decisiveFrames(Throwable thrown, String testClass) {
        return decisiveFrames(
                CauseChain.distinct(thrown).stream().flatMap(cause -> Stream.of(cause.getStackTrace())), testClass);
    }

    private boolean isAt(StackTraceElement frame) {
        return location.equals(frame.getFileName() + ":" + frame.getLineNumber());
    }

    /** Returns true if the test passed its own assertions, but had a data race. */
    public boolean isRace() {
        return type.equals(DataRace.INVARIANT) || type.equals(ThreadProblem.Type.RACED.id());
    }

    /** Returns the first of the {@linkplain #lines lines}, omitting the livelock label if a limit was exceeded. */
    public String neutralLine() {
        return type.equals(LIVELOCK) ? message : text(type, message);
    }
}

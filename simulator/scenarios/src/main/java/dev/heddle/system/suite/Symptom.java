package dev.heddle.system.suite;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.jvm.process.FailedFutures;
import dev.heddle.system.suite.ThreadProblem.Type;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A problem of a thread that the test framework does not see. Equal kinds and frames mean the same finding.
 *
 * @param failure the description, whose type is the id of a {@link Type}
 * @param kind the beginning of the signature that accepts the finding, such as {@code thread-died with IOException}
 * @param frames the source lines that tell the finding from others of its kind
 * @param isFailure true for an assertion that no correct test lets fail; any other symptom is a question
 */
public record Symptom(TestFailure failure, String kind, List<StackTraceElement> frames, boolean isFailure) {
    /** Creates the symptom for a question. */
    public Symptom(TestFailure failure, String kind, List<StackTraceElement> frames) {
        this(failure, kind, frames, false);
    }

    /**
     * Describes an exception as a question.
     *
     * @param type {@link Type#DIED} or {@link Type#UNREAD}
     */
    public static Symptom ofException(Type type, String thread, Throwable thrown, TestProgram program) {
        TestFailure failure = TestFailure.ofLost(type, thread, thrown, program::location);
        List<Throwable> chain = CauseChain.distinct(thrown);
        return new Symptom(failure, type.id() + " with " + nameOf(chain.getLast()),
                failure.decisiveFrames(thrown, program.className()));
    }

    public static Symptom ofRace(DataRace race) {
        return new Symptom(TestFailure.ofRace(Type.RACED.id(), race), Type.RACED.id() + " on " + race.id(), List.of());
    }

    /** Returns this symptom as a failure if its exception contains an assertion, and otherwise as it is. */
    public Symptom failingFor(Throwable thrown) {
        return FailedFutures.assertionIn(thrown)
                .map(assertion -> new Symptom(failure, nameOf(assertion) + " on another thread", frames, true))
                .orElse(this);
    }

    private static String nameOf(Throwable thrown) {
        return thrown.getClass().getSimpleName();
    }

    public Type type() {
        return Type.of(failure.type()).orElseThrow();
    }

    /** Returns a noun phrase for what the test has. */
    public String words() {
        if (!isFailure) {
            return type().words();
        }
        return "an assertion that fails " + (type() == Type.UNREAD ? "in an unread future" : "on another thread");
    }

    /** Returns the kind and the source lines, as a schedule records them. */
    public String id() {
        return kind.replace(' ', '-') + frames.stream()
                .map(frame -> "/" + frame.getFileName() + ":" + frame.getLineNumber()).distinct()
                .collect(Collectors.joining());
    }
}

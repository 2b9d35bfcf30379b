package dev.heddle.system.suite;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.system.suite.ThreadProblem.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A problem of a thread that the test framework does not see. Equal kinds and frames mean the same finding.
 *
 * @param failure the description, whose type is the id of a {@link Type}
 * @param kind the beginning of the signature that accepts the finding, such as {@code thread-died with IOException}
 * @param frames the source lines that tell the finding from others of its kind
 */
public record Symptom(TestFailure failure, String kind, List<StackTraceElement> frames) {
    /** The end of the kind of a failed assertion. */
    private static final String ELSEWHERE = " on another thread";

    /** @param type {@link Type#DIED} or {@link Type#UNREAD} */
    public static Symptom ofException(Type type, String thread, Throwable thrown, TestProgram program) {
        TestFailure failure = TestFailure.ofLost(type, thread, thrown, program::location);
        List<Throwable> chain = CauseChain.distinct(thrown);
        String kind = assertionIn(thrown).map(assertion -> nameOf(assertion) + ELSEWHERE)
                .orElse(type.id() + " with " + nameOf(chain.get(chain.size() - 1)));
        return new Symptom(failure, kind, failure.decisiveFrames(thrown, program.className()));
    }

    public static Symptom ofRace(DataRace race) {
        return new Symptom(TestFailure.ofRace(Type.RACED.id(), race), Type.RACED.id() + " on " + race.id(), List.of());
    }

    /** Returns the failed assertion among an exception and its causes. */
    public static Optional<Throwable> assertionIn(Throwable thrown) {
        return CauseChain.distinct(thrown).stream().filter(Symptom::isAssertion).findFirst();
    }

    private static boolean isAssertion(Throwable thrown) {
        return thrown instanceof AssertionError || SpecialCase.ASSERTION.appliesTo(thrown.getClass().getName());
    }

    private static String nameOf(Throwable thrown) {
        return thrown.getClass().getSimpleName();
    }

    public Type type() {
        return Type.of(failure.type()).orElseThrow();
    }

    /** Returns true if an assertion has failed, which fails the test. Any other symptom is a question. */
    public boolean isFailure() {
        return kind.endsWith(ELSEWHERE);
    }

    /** Returns the kind and the source lines, as a schedule records them. */
    public String id() {
        return kind.replace(' ', '-') + frames.stream()
                .map(frame -> "/" + frame.getFileName() + ":" + frame.getLineNumber()).distinct()
                .collect(Collectors.joining());
    }
}

package dev.heddle.harness.world;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.SourceLocation;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.InjectedException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The questions about exits and exceptions that a correct program might have. A signature names the event and methods,
 * but neither a node nor a line, so that it survives other seeds and unrelated edits.
 */
public final class FailureQuestions {
    private static final int MAX_QUOTED = 300;
    /** The methods in a signature. One is too few: programs exit through a helper, and start all threads in one. */
    private static final int CALLERS = 2;

    private FailureQuestions() {}

    /** Returns the question about an exit with an error status that nobody ordered. */
    public static Violation ofExit(Node node, FailedExit exit) {
        List<String> callers = methodsIn(exit).stream().distinct().limit(CALLERS).toList();
        String place = String.join(" from ", callers);
        String detail = node.name() + " called " + exit.call() + (place.isEmpty() ? "" : " in " + place)
                + ", which nobody ordered; keep it running, unless a restart is how it is meant to recover";
        return question(node, exit.call() + (place.isEmpty() ? "" : "@" + place), detail).showing(exit.call());
    }

    /**
     * Returns the question about an exception that ends work for good.
     *
     * @param work the kind of work, such as "thread" or "periodic task"
     */
    public static Violation ofDeath(Node node, String work, Throwable thrown) {
        // The many ways in which a call can fail count as one. Any other exception is another finding.
        boolean isFailedCall = InjectedException.causes(thrown)
                || CauseChain.anyMatch(thrown, cause -> cause instanceof IOException || cause instanceof SQLException);
        String type = isFailedCall ? "" : " by " + thrown.getClass().getName();
        return about(node, "dead " + work + type, thrown, "a " + work + " of " + node.name(),
                "has ended for good; catch the exception and retry, unless nothing needs that " + work + " any more");
    }

    /** Returns the question about a fault's exception from a main method that was not merely starting a process. */
    public static Violation ofFailedMain(Node node, Throwable thrown, boolean exits) {
        if (exits) {
            return about(node, "exit by exception", thrown, node.name(),
                    "exits; catch the exception and retry, unless a restart is how it is meant to recover");
        }
        return about(node, "dead main thread", thrown, node.name(), "lives on without its main"
                + " thread; catch the exception and retry or exit, or declare the livenessProbe() that restarts it");
    }

    /** Returns the question about an uncaught database error whose excuse has expired. */
    static Violation ofLateDatabaseError(Node node, Throwable thrown) {
        return about(node, "late database error", thrown, node.name(),
                "does not catch it, long after the last fault; check that it replaces broken connections");
    }

    /**
     * Returns the question about a failure of a journal or store.
     *
     * @param error the name of the error, such as "duplicate key"
     * @param suspicion the bug that may be behind the error
     */
    public static Violation ofStoreFailure(Node node, String error, String suspicion, Throwable thrown) {
        String kind = error + " in a journal or store";
        return question(node, kind, node.name() + " got a " + kind + " (" + describe(thrown) + "); a fault can cause"
                + " that, but so can " + suspicion).showing(StableText.of(thrown));
    }

    /** Returns the question about a message that a full stash has dropped. */
    public static Violation ofFullStash(Node node, String actor, String messageType) {
        return question(node, "full stash drops " + messageType, "the stash of " + actor + " was full, and dropped "
                + messageType + "; raise its stash-capacity, or limit the messages that wait");
    }

    /** Names the outermost methods, because the innermost is in a driver, and differs from fault to fault. */
    private static Violation about(Node node, String event, Throwable thrown, String subject, String effect) {
        List<String> methods = methodsIn(thrown).stream().distinct().toList();
        Optional<String> method = methods.stream().skip(Math.max(0, methods.size() - CALLERS))
                .reduce((inner, outer) -> inner + " from " + outer);
        String detail =
                subject + " got " + describe(thrown) + method.map(" in "::concat).orElse("") + ", and " + effect;
        return question(node, event + method.map("@"::concat).orElse(""), detail).showing(StableText.of(thrown));
    }

    private static Violation question(Node node, String kind, String detail) {
        return new Violation(Failure.INVARIANT, List.of(node.name()), kind, detail);
    }

    private static String describe(Throwable thrown) {
        String text = StableText.of(thrown) + CauseChain.causes(thrown, StableText::of);
        return Excerpt.of(text.replaceAll("\\s+", " "), MAX_QUOTED);
    }

    /** Returns the application's methods in the first stack of a cause chain that has any, innermost first. */
    private static List<String> methodsIn(Throwable thrown) {
        return CauseChain.distinct(thrown).stream().map(FailureQuestions::ownMethodsIn)
                .filter(methods -> !methods.isEmpty()).findFirst().orElse(List.of());
    }

    private static List<String> ownMethodsIn(Throwable thrown) {
        return Stream.of(thrown.getStackTrace()).takeWhile(frame -> !frame.getClassName().equals(World.class.getName()))
                .filter(frame -> ApplicationCode.contains(frame.getClassName()))
                .map(frame -> frame.getClassName() + "." + SourceLocation.withoutNumbers(frame.getMethodName()))
                .toList();
    }
}

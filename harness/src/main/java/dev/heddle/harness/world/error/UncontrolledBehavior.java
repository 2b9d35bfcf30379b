package dev.heddle.harness.world.error;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An action of the target that cannot be replayed: it blocked, hung, or used a thread or clock that Heddle does not
 * control.
 *
 * @param action one line that describes the action and its origin. Its subject, if any, is the actor or thread.
 * @param remedy one line that describes the fix
 * @param culprit an exception whose stack trace shows the source location
 * @param exceedsLimit true if the code exceeded a time, memory or step limit, as a livelock does; false if it needs
 *     something that Heddle does not simulate
 */
public record UncontrolledBehavior(Clause action, String remedy, Throwable culprit, boolean exceedsLimit) {
    /** The marker that identifies the exception from a blocked call, even if a library has wrapped its message. */
    public static final String REFUSED = "(blocked by Heddle)";

    private static final int MAX_LINES = 200;

    public UncontrolledBehavior {
        remedy = Secrets.mask(remedy);
        culprit = UnreadableException.unlessReadable(culprit);
    }

    /** Describes code that needs something that Heddle does not simulate. */
    public UncontrolledBehavior(String what, String remedy, Throwable culprit) {
        this(Clause.value(what), remedy, culprit, false);
    }

    /** Describes the action that an actor or thread is taking now. */
    public static UncontrolledBehavior by(String actor, String what, String remedy, boolean exceedsLimit) {
        Clause action = Clause.of("%s %s", Clause.subject(actor), what);
        IllegalStateException culprit = new IllegalStateException(actor + " " + what);
        // The stack trace should start where the action was blocked.
        culprit.setStackTrace(Stream.of(culprit.getStackTrace()).skip(1).toArray(StackTraceElement[]::new));
        return new UncontrolledBehavior(action, remedy, culprit, exceedsLimit);
    }

    /** Describes code that exceeded a time, memory or step limit. */
    public static UncontrolledBehavior overLimit(String what, String remedy, Throwable culprit) {
        return new UncontrolledBehavior(Clause.value(what), remedy, culprit, true);
    }

    /** Returns a one-line description of the action. */
    public String what() {
        return action.words();
    }

    /** Returns true if an exception, or one of its causes, comes from a blocked call. */
    public static boolean isRefusal(Throwable thrown) {
        return CauseChain.anyMatch(thrown,
                cause -> CauseChain.says(cause, REFUSED) || cause instanceof UnsatisfiedLinkError);
    }

    /** The stack of a hung thread. */
    public static sealed class HangingThread extends Throwable {
        private static final long serialVersionUID = 1L;

        private final transient Thread thread;

        public HangingThread(Thread thread) {
            this.thread = thread;
            setStackTrace(thread.getStackTrace());
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // The class name would only confuse the user.
        public String toString() {
            return "the thread that hangs";
        }
    }

    /** The stack of a hung thread that is part of a deadlock. */
    public static final class DeadlockedThread extends HangingThread {
        private static final long serialVersionUID = 1L;

        public DeadlockedThread(Thread thread) {
            super(thread);
        }
    }

    /** Returns the thread that is blocked on a lock which Heddle does not simulate, if that is the behavior. */
    public Optional<Thread> blockedThread() {
        return !exceedsLimit && culprit instanceof HangingThread hung ? Optional.of(hung.thread) : Optional.empty();
    }

    /** Returns true if the code hangs in a proven deadlock, which a higher limit would not resolve. */
    public boolean isDeadlock() {
        return culprit instanceof DeadlockedThread;
    }

    /** Returns true if a thread is still running the offending code. */
    public boolean hangs() {
        return culprit instanceof HangingThread;
    }

    /** Returns the stack trace of the behavior, one frame per line. */
    public List<String> stack() {
        List<String> lines = new ArrayList<>();
        for (Throwable t = culprit; t != null && lines.size() < MAX_LINES; t = t.getCause()) {
            lines.add((t == culprit ? "" : "caused by ") + Secrets.mask(t.toString()));
            Stream.of(t.getStackTrace()).forEach(frame -> lines.add("  at " + frame));
        }
        return lines;
    }

    /** Returns the fix and the stack trace, indented to follow a line with {@link #what}. */
    public List<String> details() {
        return details(remedy, stack());
    }

    /** Like {@link #details()}, for a behavior of which only the text is left. */
    public static List<String> details(String remedy, List<String> stack) {
        return Stream.concat(Stream.of("fix: " + remedy), stack.stream()).map(line -> "  " + line).toList();
    }

    /** Describes a step that sends messages in an endless loop. */
    public static UncontrolledBehavior endless(String last, int count) {
        String what = "one step created " + count + " messages, timers and tasks; the last one is " + last;
        return overLimit(what, "check the handler for an infinite loop", new Throwable(what));
    }

    /** Describes an actor that unstashes in an endless loop. */
    public static UncontrolledBehavior endlessStash(String actor, int count, @Nullable Failure first) {
        String what = actor + " handled " + count + " stashed or replayed messages in one step"
                + (first == null ? "" : "; the first exception was " + first.cause());
        return overLimit(
                what,
                "do not stash the same message endlessly; note that a restart unstashes all messages",
                first == null ? new Throwable(what) : first.cause());
    }
}

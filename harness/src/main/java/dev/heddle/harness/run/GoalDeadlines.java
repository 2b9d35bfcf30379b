package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.invariant.Goal;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Form;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines of the goals in one recovery phase. A goal meets its deadline if it holds at some moment before the
 * deadline while nothing is pending. All goals are checked again once they hold together.
 */
final class GoalDeadlines {
    private final List<Goal> goals;
    private final long beginNanos;
    private final long overNanos;
    private final List<QueryRounds> rounds = new ArrayList<>();

    /** The goals that have not held yet and are due before the recovery phase is over, earliest first. */
    private final List<Goal> open = new ArrayList<>();
    /** The index of the goal that was last unsatisfied. While it stays so, the others need not be evaluated. */
    private int lastAwaited;

    GoalDeadlines(List<Goal> goals, long beginNanos, long overNanos) {
        this.goals = goals;
        this.beginNanos = beginNanos;
        this.overNanos = overNanos;
        for (Goal goal : goals) {
            rounds.add(new QueryRounds(goal::queries, beginNanos, dueNanos(goal), goal.polls()));
            if (dueNanos(goal) < overNanos) {
                open.add(goal);
            }
        }
        open.sort(Comparator.comparingLong(this::dueNanos));
    }

    long dueNanos(Goal goal) {
        return goal.within() == null ? overNanos : Math.min(overNanos, beginNanos + goal.within().toNanos());
    }

    /** Records the goals that meet their deadlines now. Returns true if all hold. Nothing may be pending. */
    boolean checkGoals() {
        open.removeIf(goal -> !goal.isAwaited());
        if (!open.isEmpty()) {
            return false;
        }
        for (int asked = 0; asked < goals.size(); asked++) {
            if (goals.get(lastAwaited).isAwaited()) {
                return false;
            }
            lastAwaited = (lastAwaited + 1) % goals.size();
        }
        return true;
    }

    /** Returns the earliest deadline that may still be missed. */
    long nextNanos() {
        return open.isEmpty() ? overNanos : dueNanos(open.get(0));
    }

    /** Returns the next query that is due before the given time, or null. */
    @Nullable
    Command query(long nanos) {
        for (QueryRounds ofGoal : rounds) {
            Command query = ofGoal.before(nanos);
            if (query != null) {
                return query;
            }
        }
        return null;
    }

    /** Returns the violation of the first goal whose deadline is before the given time, or null if there is none. */
    @Nullable
    Violation missedBefore(long nanos) {
        while (!open.isEmpty() && nextNanos() < nanos) {
            Goal goal = open.remove(0);
            Violation missed = goal.violation();
            if (missed != null) {
                return withDeadline(missed, goal);
            }
        }
        return null;
    }

    /** Adds a goal's deadline to its violation, unless the goal has the whole recovery phase. */
    Violation withDeadline(Violation missed, Goal goal) {
        if (goal.within() == null || dueNanos(goal) == overNanos) {
            return missed;
        }
        return missed.withWords(missed.detail()
                + " (its deadline is " + Form.seconds(goal.within().toNanos()) + " after faults stop)",
                missed.advice());
    }
}

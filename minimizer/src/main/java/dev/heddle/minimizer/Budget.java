package dev.heddle.minimizer;

/**
 * The work done since the last improvement. It is measured in replays and steps, not in time, so that results do not
 * depend on the machine.
 */
public final class Budget {
    private long replays;
    private long steps;

    /** Records one replay with the given number of steps. */
    public void chargeReplay(long length) {
        replays++;
        chargeSteps(Math.min(length, Tuning.MAX_REPLAY_STEPS));
    }

    public void chargeSteps(long count) {
        steps += count;
    }

    public void renew() {
        replays = 0;
        steps = 0;
    }

    public long replays() {
        return replays;
    }

    public long steps() {
        return steps;
    }
}

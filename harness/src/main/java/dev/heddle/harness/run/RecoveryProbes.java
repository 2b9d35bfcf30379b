package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.Addressees;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.Optional;

/** The times and receivers of the {@linkplain Workload#probe probes} in one recovery phase. */
final class RecoveryProbes {
    /** The number of initial timers that are each followed by a probe. Each probe can start a retry timer. */
    private static final int EAGER_PROBES = 100;
    /** The approximate number of later rounds of probes, which are spread over the time until the next deadline. */
    private static final int PROBE_ROUNDS = 100;

    private final Workload workload;
    private final int sentEarlier;
    private Addressees receivers;
    private long beginNanos;
    private long nextRoundNanos;
    private int sent;
    private int left;
    private boolean timerFired;

    RecoveryProbes(Workload workload, int sentEarlier) {
        this.workload = workload;
        this.sentEarlier = sentEarlier;
    }

    RecoveryProbes forNextRound() {
        return new RecoveryProbes(workload, sentEarlier + sent);
    }

    /** Plans a first probe for each node. */
    @Initializer
    void begin(World world) {
        beginNanos = world.nowNanos();
        receivers = new Addressees(world.nodeSet(), workload);
        left = receivers.size();
    }

    /** Returns the next probe, if the workload has probes. */
    Optional<Workload.Draw> draw() {
        return Optional.ofNullable(workload.probe(sentEarlier + sent));
    }

    boolean hasSent() {
        return sent > 0;
    }

    boolean isDue() {
        return left > 0;
    }

    /** Counts a probe as sent, and returns its command to the node whose turn it is. */
    Command address(Workload.Draw probe) {
        assert isDue() : "a probe is sent although none is due";
        Node receiver = receivers.inTurn(sent, node -> probe.receivers().test(node.name()));
        left--;
        sent++;
        return new Command(Workload.PROBER, receiver.name(), probe.text());
    }

    void timerFires() {
        timerFired = true;
    }

    /** Sets the number of probes between two timers. A round covers all nodes, since perhaps only one will reply. */
    void plan(long nowNanos, long nextTimerNanos, GoalDeadlines deadlines) {
        if (!timerFired) {
            return;
        }
        timerFired = false;
        if (sent < receivers.size() + EAGER_PROBES) {
            left = 1;
        } else if (nextTimerNanos > nextRoundNanos) {
            long deadlineNanos = deadlines.nextNanos();
            nextRoundNanos = Math.min(deadlineNanos, nowNanos + (deadlineNanos - beginNanos) / PROBE_ROUNDS);
            left = receivers.size();
        }
    }
}

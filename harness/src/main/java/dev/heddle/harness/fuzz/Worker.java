package dev.heddle.harness.fuzz;

import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.failure.UncontrolledBehavior;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.NumberedExecution;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.FuzzSettings;
import dev.heddle.harness.strategy.Outcome;
import java.util.List;

/** A thread of a campaign, with its own coordinator and target. */
final class Worker extends Thread {
    private final Campaign campaign;
    private final CampaignOptions options;
    /** The settings with the workload of the worker's own target, since workers may have separate class loaders. */
    private FuzzSettings settings;
    private final Watchdog watchdog;
    private final Heartbeat heartbeat = new Heartbeat();
    private volatile Coordinator coordinator;
    private volatile boolean abandoned;
    private volatile long current;
    private volatile long executions;
    private volatile long deliveries;
    private volatile long commands;
    private volatile long answers;
    private volatile Extent extent = Extent.NONE;

    Worker(Campaign campaign, String name) {
        super(name);
        setDaemon(true);
        this.campaign = campaign;
        options = campaign.options();
        current = -1;
        watchdog = new Watchdog(this, Watchdog.Progress.ofSteps(heartbeat), campaign.sampler());
    }

    @Override
    public void run() {
        try {
            Target target = campaign.targets().get();
            settings = options.settings().withWorkload(target.workload());
            List<Invariant> checked = target.invariants(options.invariants());
            try (Coordinator own = new Coordinator(target, checked, options.run())) {
                coordinator = own;
                heartbeat.of(own);
                for (long i = campaign.take(); i >= 0; i = campaign.take()) {
                    execute(i);
                }
            }
        } catch (Throwable unexpected) {
            if (!abandoned) {
                campaign.crashed(unexpected);
            }
        }
    }

    private void execute(long i) {
        current = i;
        executions = executions + 1;
        NumberedExecution execution = new NumberedExecution(options.header().seed(), i);
        Outcome outcome = run(execution);
        deliveries = deliveries + coordinator.world().deliveries();
        Find find = outcome instanceof Outcome.Passed ? null : find(outcome);
        extent = extent.plus(Extent.ofLast(coordinator, find == null ? "" : find.cause()));
        for (ClientEvent event : coordinator.world().clients()) {
            if (event instanceof ClientEvent.Answered) {
                answers = answers + 1;
            } else {
                commands = commands + 1;
            }
        }
        if (find != null) {
            campaign.found(find);
        }
    }

    private Outcome run(NumberedExecution execution) {
        try {
            return execution.run(coordinator, options.strategy(), settings, StepListener.NONE);
        } catch (HookError error) {
            return new Outcome.Faulty(error);
        }
    }

    /** Returns the current execution as a find. Other threads may call this only while the worker hangs. */
    private Find find(Outcome outcome) {
        Header h = options.header();
        if (current < 0) {
            // The worker hangs before its first execution, so the find gets the next number.
            return new Find(campaign.upcoming(), outcome, new Schedule(h, List.of()));
        }
        try {
            Header own =
                    h.withSeed(coordinator.world().seed()).withServers(coordinator.world().port().servers().values())
                            .withViolation(outcome instanceof Outcome.Violated v ? v.violation().shape() : "");
            Schedule schedule = new Schedule(own, coordinator.events());
            return new Find(current, outcome, schedule, outcome instanceof Outcome.Violated violated
                    ? FindCauses.of(violated.violation(), violated.liveness() ? "" : coordinator.lastStep(), schedule)
                    : "");
        } catch (HookError unwritable) {
            return new Find(current, new Outcome.Faulty(unwritable), new Schedule(h, List.of()));
        }
    }

    /**
     * Aborts the current execution, and returns it as a find. Leaves out the events if creating their texts hangs as
     * well.
     */
    Find hung(UncontrolledBehavior uncontrolled) {
        Outcome outcome = new Outcome.Rejected(uncontrolled);
        try {
            return HangGuard.call(() -> find(outcome), () -> 1);
        } catch (Exception unwritable) {
            return new Find(Math.max(current, 0), outcome, new Schedule(options.header(), List.of()));
        } finally {
            abandoned = true;
            if (coordinator != null) {
                coordinator.world().threads().abort();
            }
        }
    }

    /** Returns true if the worker has begun its first execution. */
    boolean hasBegun() {
        return current >= 0;
    }

    UncontrolledBehavior hangs() {
        return watchdog.check();
    }

    /** Returns the running totals. Any thread may call this method. */
    Tally tally() {
        return new Tally(executions, deliveries, commands, answers, extent, 0);
    }
}

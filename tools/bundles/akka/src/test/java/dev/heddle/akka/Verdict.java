package dev.heddle.akka;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.Search;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.TimeBudget;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/**
 * The result of a short search on a scenario, as {@code heddle fuzz} reports it.
 *
 * @param exitCode 10 for a violation that replays, 11 for one that does not, 2 for an error in the scenario, 13 for
 *     uncontrolled behavior, 14 for a question, 0 if nothing was found, and 1 for a bug in Heddle
 * @param report a description of the problem; empty if nothing was found
 */
record Verdict(int exitCode, String report) {
    /** Runs a search on separate threads, and releases any hung threads afterwards. */
    static Verdict of(String scenario, Map<String, String> options) throws Exception {
        ThreadGroup group = new ThreadGroup(scenario + " " + options);
        FutureTask<Verdict> search = new FutureTask<>(() -> fuzz(scenario, options));
        new Thread(group, search).start();
        try {
            return search.get();
        } finally {
            release(group);
        }
    }

    /** Interrupts the threads until none of them runs. One interrupt reaches only the handler that is running. */
    private static void release(ThreadGroup group) {
        Thread[] threads = new Thread[group.activeCount()];
        int count = group.enumerate(threads);
        for (Thread thread : Arrays.copyOf(threads, count)) {
            do {
                thread.interrupt();
                Thread.yield();
            } while (thread.getState() == Thread.State.RUNNABLE);
        }
    }

    private static Verdict fuzz(String scenario, Map<String, String> options) throws Exception {
        Target target;
        Set<String> invariants;
        try {
            target = HangGuard.call(() -> target(scenario, options), () -> Watchdog.OPENING);
            invariants = target.invariants().stream().map(Invariant::id).collect(Collectors.toSet());
        } catch (UncontrolledException hung) {
            return new Verdict(13, hung.behavior().what());
        } catch (IllegalArgumentException | HookError refused) {
            return new Verdict(2, refused.getMessage());
        } catch (RuntimeException | Error unexpected) {
            return new Verdict(1, unexpected.toString());
        }
        FuzzSettings settings = new FuzzSettings(target.workload(), 1, -1, Set.of(), Map.of());
        Search search = new Search(() -> target(scenario, options), new SearchOptions(
                Header.of(scenario, 1, 1).withTiming(target.preferences().timing()), invariants, run(target),
                settings, 6, TimeBudget.UNLIMITED, 1, false));
        try {
            var finds = search.run(() -> {}).failures();
            return finds.isEmpty() ? new Verdict(0, "") : of(finds.get(0), target);
        } catch (IllegalStateException crashed) {
            return new Verdict(crashed.getCause() instanceof HookError ? 2 : 1, crashed.getMessage());
        }
    }

    private static Verdict of(FailingExecution failing, Target target) throws Exception {
        if (failing.outcome() instanceof Outcome.Unsupported rejected) {
            return new Verdict(13, rejected.uncontrolled().what());
        } else if (failing.outcome() instanceof Outcome.Faulty faulty) {
            return new Verdict(2, faulty.error().getMessage());
        }
        Schedule schedule = ScheduleFormat.parse(ScheduleFormat.write(failing.schedule()), "found", Faults.VOCABULARY);
        try (Replayer replayer = new Replayer(target, target.invariants(), run(target))) {
            boolean replays = replayer.strict(schedule, StepListener.NONE).outcome().sameAs(failing.outcome());
            int exitCode = failing.standing() == FailingExecution.Standing.WARNING ? 14 : 10;
            return new Verdict(replays ? exitCode : 11,
                    ((Outcome.Violated) failing.outcome()).violation().detail());
        }
    }

    private static RunOptions run(Target target) {
        return RunOptions.on(NetworkKind.FIFO).withTiming(target.preferences().timing());
    }

    private static Target target(String scenario, Map<String, String> options) {
        return Rig.target(scenario, 1, NetworkKind.FIFO, options);
    }
}

package dev.heddle.extensions.load;

import dev.heddle.extensions.load.verdict.LoadWatch;
import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.command.StatedLoad;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.load.LoadShape;
import dev.heddle.report.explanation.BacklogNarrator;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.LoadPlot;
import dev.heddle.report.explanation.Narrator;
import dev.heddle.report.explanation.TargetReplays;
import dev.heddle.report.explanation.Traffic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The explanation of a violation under load. No single step is to blame, so it is about rates and queues instead. */
final class LoadNarrator {
    private static final Pattern LOCATION = Pattern.compile("[\\w$]+\\.(java|scala|kt):\\d+");

    private final TargetReplays replays;
    private final Schedule schedule;
    private final Load load;
    private final Narrator.Requester requester;
    private final Traffic traffic;

    LoadNarrator(TargetReplays replays, Schedule schedule, Narrator.Requester requester) {
        this.replays = replays;
        this.schedule = schedule;
        this.requester = requester;
        load = Load.in(schedule.events()).orElseThrow();
        Optional<StatedLoad> stated = replays.coordinator().target().workload().load();
        traffic = new Traffic(stated.map(StatedLoad::goal).orElse(Traffic.ANY_REPLY));
    }

    /** Replays the schedule. A missed recovery is known, so no reference has to run again. */
    private Outcome repeat(Violation violation, StepListener listener) {
        if (!violation.invariant().equals(SelfCheck.RECOVERS_UNDER_LOAD.id())) {
            return replays.run(schedule, listener);
        }
        Coordinator coordinator = replays.coordinator();
        replays.heartbeat().of(coordinator);
        Outcome outcome =
                coordinator.run(schedule.header().seed(), ScheduleReplay.lenient(schedule.events()), listener);
        boolean repeats =
                LoadWatch.of(coordinator).filter(watch -> watch.result() == LoadWatch.Result.NOT_RECOVERED).isPresent();
        return repeats ? Outcome.Violated.ofLiveness(violation) : outcome;
    }

    /** Returns the simulated time by which the last replay had to recover, if it had to. */
    private Optional<Long> deadlineNanos() {
        return LoadWatch.of(replays.coordinator()).flatMap(LoadWatch::deadline);
    }

    /** @param passed the candidates that passed while the schedule was minimized */
    Explanation explanation(Violation violation, Map<Schedule, Long> passed) {
        ExecutionRecorder recorder = new ExecutionRecorder();
        Outcome outcome = repeat(violation, StepListener.both(recorder, traffic));
        if (!(outcome instanceof Outcome.Violated end) || !end.violation().sameSignature(violation)) {
            return Explanation.untold(violation, "the violation does not occur when step recording is enabled");
        }
        requester.recorded(recorder.record(), end);

        BacklogNarrator backlogs = new BacklogNarrator(traffic);
        Optional<String> source = LOCATION.matcher(violation.detail()).results().map(MatchResult::group).findFirst()
                .or(backlogs::location);
        List<String> opening = new ArrayList<>(List.of("Trigger: " + trigger()));
        source.ifPresent(location -> opening.add("Source: " + location));
        opening.addAll(timeline());
        List<String> ending = new ArrayList<>(backlogs.queues());
        ending.addAll(backlogs.calls());
        LoadPlot plot = backlogs.plot(deadlineNanos(), source.orElse(""));

        Optional<LoadShape> lighter = highestPassingLoad(passed);
        lighter.ifPresent(shape -> ending.add("It passes if the load is only " + shape.rateInWords() + "."));
        return new Explanation(violation.headline(), opening, List.of(), List.of(),
                new Explanation.Conclusion(ending, lighter.isPresent(), null, 0), Optional.empty()).with(plot);
    }

    private String trigger() {
        String rate = "a load of " + load.shape().rateInWords();
        List<String> faults = traffic.faults().stream().map(fault -> words(fault.event())).toList();
        if (faults.isEmpty()) {
            return "no fault, but " + rate;
        }
        String more = faults.size() > 1 ? "; and " + Quantity.of(faults.size() - 1, "more fault") : "";
        return "under " + rate + ", " + faults.get(0) + more;
    }

    private static String words(Event event) {
        return event.words(UnaryOperator.identity());
    }

    /** Returns a line for each event of the schedule, and for the deadline and the end. */
    private List<String> timeline() {
        List<String> lines = new ArrayList<>();
        for (Event timed : schedule.events()) {
            Event event = At.plain(timed);
            long nanos = World.EPOCH_NANOS + timed.atNanos();
            if (event instanceof BeginRecovery && !traffic.faults().isEmpty()) {
                lines.add(line(nanos, "all faults end, any node that is down restarts, and the load goes on"));
            } else if (!(event instanceof Boot || event instanceof End || event instanceof BeginRecovery)) {
                lines.add(line(nanos, words(event)));
            }
        }
        deadlineNanos().filter(nanos -> nanos <= traffic.endNanos())
                .ifPresent(nanos -> lines.add(line(nanos, "the deadline for the recovery passes")));
        lines.add(line(traffic.endNanos(), "the property is violated"));
        return lines;
    }

    private static String line(long nanos, String words) {
        return String.format(Locale.ROOT, " %7s  %s", BacklogNarrator.time(nanos), words);
    }

    /** Looks at the rates that the minimizer has tried. Only the lowest is worth a replay. */
    private Optional<LoadShape> highestPassingLoad(Map<Schedule, Long> passed) {
        List<LoadShape> lighter = load.shape().lighterForms();
        Optional<LoadShape> known = lighter.stream().filter(shape -> passed.containsKey(scheduleWith(shape)))
                .max(Comparator.comparingInt(LoadShape::rate));
        if (known.isPresent() || lighter.isEmpty() || requester.isInterrupted()) {
            return known;
        }
        LoadShape lowest = lighter.get(0);
        return replays.passes(scheduleWith(lowest), StepListener.NONE) ? Optional.of(lowest) : Optional.empty();
    }

    private Schedule scheduleWith(LoadShape shape) {
        return new Schedule(schedule.header(), schedule.events().stream()
                .map(event -> event instanceof At at && at.event() instanceof Load ? at.with(new Load(shape)) : event)
                .toList());
    }
}

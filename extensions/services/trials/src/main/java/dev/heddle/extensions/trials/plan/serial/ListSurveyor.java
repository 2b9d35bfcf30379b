package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.ScriptPlayer;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.SurveyedPlanner;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.support.text.Excerpt;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The executions that make a {@link ListSurvey}. A plain run shows the statuses and the calls. Two more runs observe
 * the outcome after each write. They show what differs by chance, how long effects take, and which reset can be
 * trusted.
 */
public final class ListSurveyor {
    /** The times of the early observations in the first and in the second run. */
    private static final Duration AT_ONCE = Duration.ofMillis(100);
    private static final Duration SOON = Duration.ofSeconds(4);

    /** The pace if effects take longer than both times. Two requests may need twice the time of one. */
    private static final int SLOW_PACE_SECONDS = 40;

    private final ListContext context;
    private final Map<PassKind, ObservedPass> passes = new EnumMap<>(PassKind.class);

    private List<String> writingReads = List.of();
    private Duration loginAge = Duration.ZERO;
    private List<Leniency> leftOut = List.of();
    private boolean hasFindingInPass;

    private enum PassKind {
        FIRST,
        SECOND,
        WITH_NEW_VALUES,
        AFTER_RESTORING
    }

    private ListSurveyor(ListContext context) {
        this.context = context;
    }

    /**
     * Surveys the list, and returns the planner of its comparisons; see {@link SurveyedPlanner}.
     *
     * @param sharesFindings true if a batch may use what others have confirmed so far
     */
    public static Optional<Planner> run(TrialContext trials, boolean sharesFindings) {
        ListContext context = new ListContext(trials);
        Optional<ListSurvey> survey = new ListSurveyor(context).survey();
        if (survey.isEmpty() && !trials.reporter().wantsMore()) {
            return Optional.empty();
        }
        if (survey.isEmpty() || trials.settings().sweep().trials() == 0) {
            return Optional.of(Planner.NONE);
        }
        Set<SelfCheck> checks = SelfCheck.OF_OUTCOMES.stream().filter(check -> trials.coordinator().checks(check.id()))
                .collect(Collectors.toSet());
        int recoveryMillis = trials.coordinator().target().recoveryMillis();
        ComparisonPlanner planner = new ComparisonPlanner(survey.get(), trials.settings(), new ComparisonPlanner.Scope(
                checks, recoveryMillis, sharesFindings, trials.world().faultModel()::allowsForAll));
        trials.reporter().record(planner.plannedTrials());
        return Optional.of(planner);
    }

    /** Returns the survey, or empty if the serial runs cannot serve as a specification or the search has ended. */
    private Optional<ListSurvey> survey() {
        SerialRun plain = SerialRun.of(context.judge(), context.trials().executionSeed());
        writingReads = plain.writingReads(context.list());
        if (!conclude(plain) || !observe(plain.script())) {
            return Optional.empty();
        }
        ObservedPass first = finished(PassKind.FIRST);
        ObservedPass second = finished(PassKind.SECOND);
        Optional<String> disagreement = Comparison.disagreement(first.exchanges, second.exchanges);
        if (disagreement.isPresent()) {
            context.cannotCompare(new Claim.SerialRuns(), disagreement.get());
            return Optional.empty();
        }
        if (hasFindingInPass || IntStream.range(0, first.exchanges.size())
                .anyMatch(index -> !first.exchanges.get(index).repliesLike(second.exchanges.get(index)))) {
            // The passes have no schedule, but a plain run at their pace has.
            reportFindings(runAtPace(plain, (int) ObservedPass.SETTLING.toSeconds()));
        }
        Masks masks = Masks.BUILT_IN;
        for (int write : first.settled.keySet()) {
            ListedSend send = first.exchanges.get(write).send();
            masks = masks.learnFrom(first.withReply(write, send), second.withReply(write, send));
        }
        SerialRun paced = atPace(plain, paceFor(masks));
        WriteSurveyor writes = new WriteSurveyor(context, paced, first, masks);
        Set<String> fromMemory = new TreeSet<>(first.readsFromMemory(masks));
        fromMemory.addAll(writes.hiddenInMemory());
        ListSurvey.Reads reads = new ListSurvey.Reads(writingReads, fromMemory, writes.probes(), writes.queries());
        DataReset reset = trustedReset(masks, fromMemory, writes.probesSharedState());
        ListSurvey.Resetting resetting = new ListSurvey.Resetting(reset, loginAge);
        ListSurvey survey = new ListSurvey(paced, masks, resetting, reads, writes.survey());
        context.reporter().record(Ledger.ofLeniencies(leniencies(survey.givenMasks())));
        survey.writes().elsewhere().values().forEach(success -> record(success.exchange()));
        return Optional.of(survey);
    }

    /** Reports the plain run, which was the last execution. Returns true if it has sent all requests. */
    private boolean conclude(SerialRun plain) {
        context.trials().conclude(plain.outcome(), "the requests in order");
        plain.exchanges().forEach(this::record);
        if (plain.exchanges().isEmpty()) {
            context.cannotCompare(new Claim.SerialRuns(), "the serial run of the requests did not complete");
        }
        return !plain.exchanges().isEmpty() && context.reporter().wantsMore();
    }

    private void record(Exchange exchange) {
        String kind = context.request(exchange.send()).kind();
        RequestResults.Best result = resultOf(exchange, kind);
        context.reporter().keepEvidence(RequestResults.ofCall(kind, result));
        if (result.outcome() == RequestResults.RequestOutcome.SUCCEEDED || exchange.succeeded()) {
            context.reporter().record(Ledger.of(new Claim.ServedInOrder(kind), TrialStatus.PASSED));
        }
    }

    private RequestResults.Best resultOf(Exchange exchange, String kind) {
        boolean isRedirect = exchange.status() >= HttpURLConnection.HTTP_MULT_CHOICE;
        if ((exchange.succeeded() && !isRedirect)
                || context.trials().settings().workload().catalog().declares(kind, exchange.status())) {
            return new RequestResults.Best(RequestResults.RequestOutcome.SUCCEEDED, "");
        }
        RequestResults.RequestOutcome outcome = switch (exchange.fate()) {
            case FAILED -> RequestResults.RequestOutcome.FAILED;
            case UNANSWERED -> RequestResults.RequestOutcome.SENT;
            case NOT_SENT -> RequestResults.RequestOutcome.NOT_SENT;
            default -> RequestResults.RequestOutcome.REJECTED;
        };
        return new RequestResults.Best(outcome, Excerpt.ofValue(exchange.reply()), exchange.status());
    }

    /** Runs the observed passes. Returns false if one of the two that are needed has not finished. */
    private boolean observe(Script plain) {
        List<ListedSend> sends = plain.setup();
        run(plain.waits(), player -> {
            ObservedPass first = new ObservedPass(player);
            return Routine.of(pass(first, sends, AT_ONCE, PassKind.FIRST), Routine.later(() -> {
                player.client().startOver();
                return pass(new ObservedPass(player).following(first), sends, AT_ONCE, PassKind.WITH_NEW_VALUES);
            }), Routine.later(
                    () -> first.repeatAfterRestoring(sends, again -> passes.put(PassKind.AFTER_RESTORING, again))),
                    Routine.run(() -> {
                        loginAge = player.client().provenLoginAge();
                        leftOut = player.client().leniencies();
                    }));
        });
        if (context.reporter().wantsMore()) {
            run(plain.waits().withStart(plain.waits().start() + Script.Waits.SHIFT_SECONDS),
                    player -> pass(new ObservedPass(player), sends, SOON, PassKind.SECOND));
        }
        boolean complete = passes.containsKey(PassKind.FIRST) && passes.containsKey(PassKind.SECOND);
        if (!complete && context.reporter().wantsMore()) {
            context.cannotCompare(new Claim.SerialRuns(),
                    "a serial run with reads between the requests did not complete");
        }
        return complete;
    }

    private Routine pass(ObservedPass pass, List<ListedSend> sends, Duration earlyTime, PassKind kind) {
        return Routine.of(pass.over(sends, this::isPureRead, earlyTime),
                Routine.run(() -> passes.put(kind, pass)));
    }

    private ObservedPass finished(PassKind kind) {
        return Objects.requireNonNull(passes.get(kind), "the pass has not finished");
    }

    private boolean isPureRead(ListedSend send) {
        return context.request(send).isRead() && !writingReads.contains(send.name());
    }

    /** Runs an execution whose violations are ignored: a reset may cause them, and no schedule could repeat them. */
    private void run(Script.Waits waits, Function<ScriptPlayer, Routine> program) {
        context.runWithoutSchedule(player -> {
            player.client().leaveOutReads(writingReads);
            return player.afterStartup(waits, () -> program.apply(player));
        });
        hasFindingInPass |= !context.health().findingsOfSteps().isEmpty();
        context.discardRemarks();
    }

    private int paceFor(Masks masks) {
        if (finished(PassKind.SECOND).lags(masks)) {
            return SLOW_PACE_SECONDS;
        }
        return finished(PassKind.FIRST).lags(masks) ? SerialRun.LAGGING_PACE_SECONDS : Script.Waits.SHORTEST.pace();
    }

    /** Returns a plain run at a slower pace, unless that makes requests fail, as it does if a reservation expires. */
    private SerialRun atPace(SerialRun plain, int seconds) {
        if (seconds <= plain.script().waits().pace()) {
            return plain;
        }
        SerialRun slower = runAtPace(plain, seconds);
        if (slower.successes() < plain.successes()) {
            return plain;
        }
        reportFindings(slower);
        return slower;
    }

    private SerialRun runAtPace(SerialRun plain, int seconds) {
        Script script = plain.script().with(plain.script().waits().withPace(seconds));
        SerialRun run = SerialRun.of(context.judge(), context.trials().executionSeed(), script);
        context.discardRemarks();
        return run;
    }

    /** Reports the findings of the last execution, unless a violation has ended it. */
    private void reportFindings(SerialRun last) {
        if (last.outcome() instanceof Outcome.Passed) {
            context.reporter().reportFindings(TrialWords.of(last.script()));
        }
    }

    private DataReset trustedReset(Masks masks, Set<String> fromMemory, boolean probesSharedState) {
        ObservedPass first = finished(PassKind.FIRST);
        BiPredicate<PassKind, Set<String>> repeats =
                (kind, ignored) -> passes.containsKey(kind) && first.isRepeatedBy(finished(kind), masks, ignored);
        boolean restores = repeats.test(PassKind.AFTER_RESTORING, fromMemory);
        if (restores && fromMemory.isEmpty()) {
            return DataReset.ROWS;
        }
        // The passes send no probes, so they repeat each other if the list ends with a cleanup.
        if (!probesSharedState && repeats.test(PassKind.WITH_NEW_VALUES, Set.of())) {
            return DataReset.NEW_VALUES;
        }
        return restores ? DataReset.ROWS : DataReset.START;
    }

    private List<Leniency> leniencies(Masks masks) {
        List<Leniency> all = new ArrayList<>(masks.leniencies());
        all.addAll(leftOut);
        writingReads.forEach(read -> all.add(Leniency.Rule.WRITING_READ.of(read)));
        if (context.list().requests().stream().allMatch(request -> request.semantics().isHttp() && !request.isRead())) {
            all.add(Leniency.Rule.NO_READS.of("add a GET for what the requests change"));
        }
        return all;
    }
}

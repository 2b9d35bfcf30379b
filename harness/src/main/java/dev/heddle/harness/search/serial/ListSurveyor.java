package dev.heddle.harness.search.serial;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.Masks;
import dev.heddle.harness.run.compare.Comparison;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Routine;
import dev.heddle.harness.run.script.ScriptPlayer;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.support.text.Excerpt;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The executions that make a {@link ListSurvey}. A plain run shows the statuses and the calls. Two more runs observe
 * the outcome after each write. They show what differs by chance, how long effects take, and which reset can be
 * trusted.
 */
final class ListSurveyor {
    /** The times of the early observations in the first and in the second run. */
    private static final Duration AT_ONCE = Duration.ofMillis(100);
    private static final Duration SOON = Duration.ofSeconds(4);

    /** The paces if effects take longer than those times. Two requests may need twice the time of one. */
    private static final int LAGGING_PACE_SECONDS = 10;
    private static final int SLOW_PACE_SECONDS = 40;

    private final ListContext context;
    private final Map<PassKind, ObservedPass> passes = new EnumMap<>(PassKind.class);

    private List<String> writingReads = List.of();
    private Duration loginAge = Duration.ZERO;

    private enum PassKind {
        FIRST,
        SECOND,
        WITH_NEW_VALUES,
        AFTER_RESTORING
    }

    ListSurveyor(ListContext context) {
        this.context = context;
    }

    /** Returns the survey, or empty if the serial runs cannot serve as a specification or the search has ended. */
    Optional<ListSurvey> survey() {
        SerialRun plain = SerialRun.of(context.coordinator(), context.seed());
        writingReads = plain.writingReads(context.list());
        if (!conclude(plain) || !observe(plain.script())) {
            return Optional.empty();
        }
        ObservedPass first = passes.get(PassKind.FIRST);
        ObservedPass second = passes.get(PassKind.SECOND);
        Optional<String> disagreement = Comparison.disagreement(first.exchanges, second.exchanges);
        if (disagreement.isPresent()) {
            context.cannotCompare("", disagreement.get());
            return Optional.empty();
        }
        Masks masks = Masks.BUILT_IN;
        for (int write : first.settled.keySet()) {
            masks = masks.learnFrom(first.settled.get(write).outcome(), second.settled.get(write).outcome());
        }
        SerialRun paced = atPace(plain, paceFor(masks));
        ListSurvey.Reads reads = new ListSurvey.Reads(writingReads, first.readsFromMemory(masks));
        ListSurvey.Resetting resetting = new ListSurvey.Resetting(trustedReset(masks), loginAge);
        return Optional.of(new ListSurvey(paced, masks, resetting, reads, effects(masks), unchecked(plain, masks)));
    }

    /** Reports the plain run, which was the last execution. Returns true if it has sent all requests. */
    private boolean conclude(SerialRun plain) {
        if (context.concludeExecution(0, plain.outcome(), "the requests in order")) {
            context.reportHealth(0, "the requests in order");
        }
        context.listener().served(results(plain));
        if (plain.exchanges().isEmpty()) {
            context.cannotCompare("", "the serial run of the requests did not complete");
        }
        context.publish(Matrix.EMPTY);
        return !plain.exchanges().isEmpty() && context.listener().wantsMore();
    }

    private RequestResults results(SerialRun plain) {
        RequestResults results = RequestResults.NONE;
        for (Exchange exchange : plain.exchanges()) {
            String kind = context.request(exchange.send()).kind();
            results = results.plus(RequestResults.ofCall(kind, resultOf(exchange, kind)));
            if (resultOf(exchange, kind).outcome() == RequestResults.RequestOutcome.SUCCEEDED || exchange.succeeded()) {
                context.remark(new Remark(Remark.Topic.SURVEYED_REQUEST, kind));
            }
        }
        return results;
    }

    private RequestResults.Best resultOf(Exchange exchange, String kind) {
        boolean isRedirect = exchange.status() >= HttpURLConnection.HTTP_MULT_CHOICE;
        if (exchange.succeeded() && !isRedirect || context.catalog().declares(kind, exchange.status())) {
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
                    Routine.run(() -> loginAge = player.client().provenLoginAge()));
        });
        if (context.listener().wantsMore()) {
            run(plain.waits().withStart(plain.waits().start() + Script.Waits.SHIFT_SECONDS),
                    player -> pass(new ObservedPass(player), sends, SOON, PassKind.SECOND));
        }
        boolean complete = passes.containsKey(PassKind.FIRST) && passes.containsKey(PassKind.SECOND);
        if (!complete && context.listener().wantsMore()) {
            context.cannotCompare("", "a serial run with reads between the requests did not complete");
        }
        return complete;
    }

    private Routine pass(ObservedPass pass, List<ListedSend> sends, Duration earlyTime, PassKind kind) {
        return Routine.of(pass.over(sends, this::isPureRead, earlyTime),
                Routine.run(() -> passes.put(kind, pass)));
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
        context.discardRemarks();
    }

    private int paceFor(Masks masks) {
        if (passes.get(PassKind.SECOND).lags(masks)) {
            return SLOW_PACE_SECONDS;
        }
        return passes.get(PassKind.FIRST).lags(masks) ? LAGGING_PACE_SECONDS : Script.Waits.SHORTEST.pace();
    }

    /** Returns a plain run at a slower pace, unless that makes requests fail, as it does if a reservation expires. */
    private SerialRun atPace(SerialRun plain, int seconds) {
        Script.Waits waits = plain.script().waits();
        if (seconds <= waits.pace()) {
            return plain;
        }
        SerialRun slower =
                SerialRun.of(context.coordinator(), context.seed(), plain.script().with(waits.withPace(seconds)));
        context.discardRemarks();
        return slower.successes() >= plain.successes() ? slower : plain;
    }

    private DataReset trustedReset(Masks masks) {
        ObservedPass first = passes.get(PassKind.FIRST);
        Set<String> fromMemory = first.readsFromMemory(masks);
        BiPredicate<PassKind, Set<String>> repeats =
                (kind, ignored) -> passes.containsKey(kind) && first.isRepeatedBy(passes.get(kind), masks, ignored);
        boolean restores = repeats.test(PassKind.AFTER_RESTORING, fromMemory);
        if (restores && fromMemory.isEmpty()) {
            return DataReset.ROWS;
        }
        if (repeats.test(PassKind.WITH_NEW_VALUES, Set.of())) {
            return DataReset.NEW_VALUES;
        }
        return restores ? DataReset.ROWS : DataReset.START;
    }

    private Map<Integer, Set<FactSource>> effects(Masks masks) {
        ObservedPass first = passes.get(PassKind.FIRST);
        Map<Integer, Set<FactSource>> effects = new TreeMap<>();
        first.settled
                .forEach((index, after) -> effects.put(index, masks.difference(after.outcome(), first.before(index))
                        .sources().stream().map(FactSource::whole).collect(Collectors.toCollection(TreeSet::new))));
        return effects;
    }

    private List<String> unchecked(SerialRun plain, Masks masks) {
        ObservedPass first = passes.get(PassKind.FIRST);
        List<String> sentences = new ArrayList<>();
        writingReads.forEach(read -> sentences.add("the reply to " + read + ", which writes"));
        if (context.list().requests().stream().allMatch(request -> request.semantics().isHttp() && !request.isRead())) {
            sentences.add("what the service shows of its data, because the list has no GET");
        }
        effects(masks).forEach((index, changed) -> {
            Exchange write = plain.exchanges().get(index);
            ListedRequest request = context.request(write.send());
            // A login or a query may rightly change nothing.
            boolean shouldChange = write.succeeded() && request.semantics().isHttp() && !context.isLogin(request)
                    && !request.isRead();
            if (changed.isEmpty() && shouldChange) {
                boolean isMasked = !first.settled.get(index).outcome().counts().equals(first.before(index).counts());
                sentences.add("the effect of " + request.name()
                        + (isMasked ? ", which is masked" : ", which no row, read or call shows"));
            }
        });
        return sentences;
    }
}

package dev.heddle.harness.search.serial;

import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Perturbation.InOrder;
import dev.heddle.harness.inject.script.Perturbation.Repetition;
import dev.heddle.harness.inject.script.Perturbation.Slot;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The trials with requests and states that the list itself lacks. */
record DerivedTrials(ListPlan plan) {
    /** The most edits of one request that are overlapped with each other. */
    private static final int MAX_EDITS = 4;

    /** The repetitions within which a limit is looked for. A slow pace makes each of them expensive. */
    private static final int MAX_REPETITIONS = 110;
    private static final int MAX_SLOW_REPETITIONS = 24;

    private static final int TYPICAL_PAIR_RUNS = 8;

    /** Returns the overlaps of edits of different fields. Two equal edits could not show a lost update. */
    TrialGroup edits(int index) {
        List<String> bodies = plan.survey.exchange(index).details().edits();
        return new TrialGroup(bodies.size() + MAX_EDITS * TYPICAL_PAIR_RUNS,
                (runner, cells) -> tryEdits(runner, index, bodies, List.of()));
    }

    private void tryEdits(TrialRunner runner, int index, List<String> bodies, List<ListedSend> kept) {
        if (bodies.isEmpty() || kept.size() == MAX_EDITS) {
            overlapEdits(runner, index, kept);
            return;
        }
        ListedSend original = plan.survey.exchange(index).send();
        ListedSend edit = new ListedSend(original.node(), original.name() + RequestList.WITH_BODY + bodies.get(0));
        Script alone = plan.survey.script(plan.survey.before(index), new InOrder(List.of(Slot.of(edit))));
        runner.runReference(alone, transcript -> tryEdits(runner, index, bodies.subList(1, bodies.size()),
                hasEdited(alone, transcript) ? Stream.concat(kept.stream(), Stream.of(edit)).toList() : kept));
    }

    /** Returns false if the service has refused an edit, or is seen to have ignored it. */
    private boolean hasEdited(Script script, Transcript transcript) {
        if (!transcript.isComplete() || !transcript.compared().get(0).succeeded()) {
            return false;
        }
        return !script.stateless() || plan.survey.masks().showsChange(transcript.last().outcome());
    }

    private void overlapEdits(TrialRunner runner, int index, List<ListedSend> edits) {
        List<ListedSend> setup = plan.survey.before(index);
        for (int i = 0; i < edits.size(); i++) {
            for (ListedSend other : edits.subList(i + 1, edits.size())) {
                plan.pair(setup, edits.get(i), other, false).begin(runner, PairTrials.Selection.ALL);
            }
        }
        // If the request itself only sets the values that are there, an edit must take its place in the other pairs.
        if (!edits.isEmpty() && plan.survey.effects().get(index).isEmpty()) {
            overlapWithPartners(runner, setup, edits.get(0));
        }
    }

    private void overlapWithPartners(TrialRunner runner, List<ListedSend> setup, ListedSend send) {
        int index = plan.survey.indexOf(send);
        plan.partnersOf(index).filter(other -> other != index)
                .mapToObj(other -> plan.pair(setup, send, plan.survey.exchange(other).send(), false))
                .filter(PairTrials::isPossible).forEach(pair -> pair.begin(runner, PairTrials.Selection.ALL));
    }

    /** Returns the trials in the state just before a repeated request is refused, such as at the last seat. */
    TrialGroup atLimit(int index) {
        ListedSend send = plan.survey.exchange(index).send();
        boolean isSlow = plan.survey.run().script().waits().pace() > Script.Waits.SHORTEST.pace();
        int times = isSlow ? MAX_SLOW_REPETITIONS : MAX_REPETITIONS;
        Script probe = plan.survey.script(repeated(index, times), new InOrder(List.of(Slot.of(send))));
        return new TrialGroup(2 * TYPICAL_PAIR_RUNS, (runner, cells) -> runner.runReference(probe, transcript -> {
            int successes = transcript.isComplete() ? successes(transcript, times) : times;
            if (successes > 1 && successes < times) {
                List<ListedSend> lastState = repeated(index, successes - 1);
                plan.pair(lastState, send, send, false).begin(runner, PairTrials.Selection.ALL);
                overlapWithPartners(runner, lastState, send);
                runner.judge(plan.survey.script(repeated(index, successes), new Repetition(send)), "", status -> {});
            }
        }));
    }

    private List<ListedSend> repeated(int index, int times) {
        List<ListedSend> sends = new ArrayList<>(plan.survey.before(index));
        sends.addAll(Collections.nCopies(times, plan.survey.exchange(index).send()));
        return sends;
    }

    /** Counts the repetitions that have succeeded like the first. An actor refuses with another kind of reply. */
    private static int successes(Transcript probe, int times) {
        List<Exchange> repetitions =
                probe.setup().subList(Math.max(0, probe.setup().size() - times), probe.setup().size());
        Predicate<Exchange> isLikeFirst = exchange -> exchange.status() > 0
                || RequestKinds.of(exchange.reply()).equals(RequestKinds.of(repetitions.get(0).reply()));
        long refused =
                repetitions.stream().dropWhile(exchange -> exchange.succeeded() && isLikeFirst.test(exchange)).count();
        // A restored state may include the first repetition, which the transcript then lacks.
        return times - (int) refused;
    }

    /** Returns the trial that sends a read, or sends a write once more. */
    TrialGroup repetition(int index) {
        ListedSend send = plan.survey.exchange(index).send();
        boolean isRead = plan.list.get(send.command()).isRead();
        Script script = plan.survey.script(plan.survey.before(isRead ? index : index + 1), new Repetition(send));
        return new TrialGroup(2, (runner, cells) -> runner.judge(script, "", status -> {}));
    }
}

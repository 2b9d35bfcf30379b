package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.Repetition;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The trials with requests and states that the list itself lacks. */
record DerivedTrials(ComparisonPlanner plan) {
    /** The most edits of one request that are overlapped with each other. */
    private static final int MAX_EDITS = 4;

    /** The repetitions within which a limit is looked for. A slow pace makes each of them expensive. */
    private static final int MAX_REPETITIONS = 110;
    private static final int MAX_SLOW_REPETITIONS = 24;

    private static final int TYPICAL_PAIR_RUNS = 8;

    /** Returns the overlaps of edits of different fields. Two equal edits could not show a lost update. */
    TrialGroup edits(int index) {
        List<String> bodies = plan.survey.exchange(index).details().edits();
        return new TrialGroup(
                bodies.size() + MAX_EDITS * TYPICAL_PAIR_RUNS, tryEdits(index, bodies, List.of()), Optional.empty());
    }

    /** Returns the probe of the next edit or, once enough edits are known to work, the probes of their overlaps. */
    private List<ListTrial> tryEdits(int index, List<String> bodies, List<ListedSend> kept) {
        if (bodies.isEmpty() || kept.size() == MAX_EDITS) {
            return overlapEdits(index, kept);
        }
        ListedSend original = plan.survey.exchange(index).send();
        ListedSend edit = new ListedSend(original.node(), original.name() + RequestList.WITH_BODY + bodies.get(0));
        Script alone = plan.survey.script(plan.survey.before(index), new InOrder(List.of(Slot.of(edit))));
        List<ListedSend> withEdit = Stream.concat(kept.stream(), Stream.of(edit)).toList();
        List<String> rest = bodies.subList(1, bodies.size());
        return List
                .of(new ListTrial.Probe(alone, run -> tryEdits(index, rest, hasEdited(alone, run) ? withEdit : kept)));
    }

    /** Returns false if the service has refused an edit, or is seen to have ignored it. */
    private boolean hasEdited(Script script, Transcript transcript) {
        if (!transcript.isComplete() || !transcript.compared().get(0).succeeded()) {
            return false;
        }
        return !script.stateless() || plan.survey.masks().showsChange(transcript.last().outcome());
    }

    private List<ListTrial> overlapEdits(int index, List<ListedSend> edits) {
        List<ListedSend> setup = plan.survey.before(index);
        List<ListTrial> trials = new ArrayList<>();
        for (int i = 0; i < edits.size(); i++) {
            for (ListedSend other : edits.subList(i + 1, edits.size())) {
                trials.addAll(plan.pair(setup, edits.get(i), other, false).probes(PairTrials.Selection.ALL));
            }
        }
        // If the request itself only sets the values that are there, an edit must take its place in the other pairs.
        if (!edits.isEmpty() && plan.survey.effectsOf(index).isEmpty()) {
            trials.addAll(overlapWithPartners(setup, edits.get(0)));
        }
        return trials;
    }

    private List<ListTrial> overlapWithPartners(List<ListedSend> setup, ListedSend send) {
        int index = plan.survey.indexOf(send);
        return plan.partnersOf(index).filter(other -> other != index)
                .mapToObj(other -> plan.pair(setup, send, plan.survey.exchange(other).send(), false))
                .filter(PairTrials::isPossible).flatMap(pair -> pair.probes(PairTrials.Selection.ALL).stream())
                .toList();
    }

    /** Returns the trials in the state just before a repeated request is refused, such as at the last seat. */
    TrialGroup atLimit(int index) {
        ListedSend send = plan.survey.exchange(index).send();
        boolean isSlow = plan.survey.run().script().waits().pace() > Script.Waits.SHORTEST.pace();
        int times = isSlow ? MAX_SLOW_REPETITIONS : MAX_REPETITIONS;
        Script probe = plan.survey.script(repeated(index, times), new InOrder(List.of(Slot.of(send))));
        return new TrialGroup(2 * TYPICAL_PAIR_RUNS, new ListTrial.Probe(probe, run -> aroundLimit(index, times, run)));
    }

    /** Returns no trials unless the probe, which has repeated a request some times, shows a limit. */
    private List<ListTrial> aroundLimit(int index, int times, Transcript probe) {
        int successes = probe.isComplete() ? successes(probe, times) : times;
        if (successes <= 1 || successes >= times) {
            return List.of();
        }
        ListedSend send = plan.survey.exchange(index).send();
        List<ListedSend> lastState = repeated(index, successes - 1);
        List<ListTrial> trials =
                new ArrayList<>(plan.pair(lastState, send, send, false).probes(PairTrials.Selection.ALL));
        trials.addAll(overlapWithPartners(lastState, send));
        trials.add(ListTrial.ComparedScript.of(plan.survey.script(repeated(index, successes), new Repetition(send))));
        return trials;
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
        return new TrialGroup(2, ListTrial.ComparedScript.of(script));
    }
}

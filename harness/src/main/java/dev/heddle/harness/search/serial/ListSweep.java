package dev.heddle.harness.search.serial;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.search.sweep.Sweep;
import dev.heddle.harness.search.sweep.SweepContext;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One worker's part of the checks of a scenario's listed requests. A {@link ListSurveyor} runs them serially, a
 * {@link ListPlan} divides their overlaps, faults and restarts into numbered batches, and a {@link TrialRunner} runs
 * each batch. A batch depends only on the seed and its number.
 */
public final class ListSweep {
    /** The subject of the obligation to restart the system after its writes. */
    public static final String RESTART = "restart";

    private final ListContext context;
    private final SharedListPlan shared;

    /** The search that these checks are part of. */
    public interface Observer extends Sweep.Listener {
        /** Reports a finding of the last execution, which was the described trial. */
        void found(long batch, Finding finding, String trial);

        boolean accepts(Finding finding);

        /** Receives the results of the requests in their serial run. */
        void served(RequestResults results);
    }

    public ListSweep(SweepContext sweep, SharedListPlan shared, Observer observer) {
        context = new ListContext(sweep, observer);
        this.shared = shared;
    }

    /** Returns true if a search with these settings checks a list. */
    public static boolean appliesTo(FuzzSettings settings) {
        return !settings.workload().requestList().isEmpty() && settings.sendsCommands();
    }

    /** Surveys the list and makes the plan, unless that has been done. Failures belong to batch 0. */
    public void survey() {
        if (shared.surveyed || !appliesTo(context.sweep().settings())) {
            return;
        }
        Optional<ListSurvey> survey = new ListSurveyor(context).survey();
        boolean hasTrials = context.sweep().settings().sweep().trials() > 0;
        shared.plan = survey.filter(any -> hasTrials).map(known -> new ListPlan(known, context));
        shared.surveyed = survey.isPresent() || context.listener().wantsMore();
        shared.plan.ifPresent(this::announce);
    }

    private void announce(ListPlan plan) {
        ListSurvey survey = plan.survey;
        context.remark(new Remark(Remark.Topic.LIST_SURVEYED, survey.reset().words));
        plan.owed.forEach(subject -> context.remark(new Remark(Remark.Topic.OWED_COMPARISON, subject)));
        for (int batch = 0; batch < plan.awaitedBatches; batch++) {
            context.remark(Remark.ofBatch(Remark.Topic.AWAITED_LIST_BATCH, batch));
        }
        survey.masks().names().forEach(name -> context.remark(new Remark(Remark.Topic.MASK, name)));
        survey.unchecked().forEach(effect -> context.remark(new Remark(Remark.Topic.NOT_COMPARED, effect)));
        if (!plan.omitted.isEmpty()) {
            context.remark(new Remark(Remark.Topic.NOT_COMPARED, Quantity.of(plan.omitted.size(), "further pair")
                    + " of requests that are like others, such as " + plan.omitted.get(0)));
        }
        if (!survey.unchecked().isEmpty() && survey.effects().values().stream().allMatch(Set::isEmpty)) {
            context.cannotCompare("", "no request has an effect that shows in a row, a read or a call; add a GET"
                    + " that reads what the requests change");
        }
        context.publish(new Matrix(plan.calls.stream().flatMap(CallTrials::untried).toList()));
    }

    /** Runs the batch with the given 0-based number, if there is one. */
    public void run(long number) {
        // A joined search may hand this batch to a worker whose survey it has cancelled.
        survey();
        shared.plan.filter(plan -> number < plan.batches.size()).ifPresent(plan -> run(plan, (int) number));
    }

    private void run(ListPlan plan, int number) {
        TrialRunner runner = new TrialRunner(context, number, plan, shared);
        List<Matrix.Cell> cells = new ArrayList<>();
        plan.batches.get(number).forEach(group -> group.begin().accept(runner, cells::add));
        boolean isDone = runner.drain(() -> {
            context.publish(new Matrix(List.copyOf(cells)));
            cells.clear();
        });
        if (isDone && number < plan.awaitedBatches) {
            shared.batchesDone.incrementAndGet();
            context.remark(Remark.ofBatch(Remark.Topic.DONE_LIST_BATCH, number));
            context.publish(Matrix.EMPTY);
        }
    }
}

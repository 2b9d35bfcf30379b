package dev.heddle.extensions.trials;

import dev.heddle.api.ScenarioSpec;
import dev.heddle.extensions.trials.check.ScriptJudge;
import dev.heddle.extensions.trials.explanation.OverlapNarrator;
import dev.heddle.extensions.trials.list.ScenarioList;
import dev.heddle.extensions.trials.plan.serial.ListSurveyor;
import dev.heddle.extensions.trials.plan.sweep.BurstPlanner;
import dev.heddle.extensions.trials.plan.sweep.CallSurvey;
import dev.heddle.extensions.trials.play.ScriptClient;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Judge;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.plan.PlanOptions;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SurveyedPlanner;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Narration;
import dev.heddle.report.explanation.Narrator;
import dev.heddle.report.explanation.Sentences;
import dev.heddle.runner.RunExtension;
import dev.heddle.system.scenario.ListClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The extension that makes each call of a request fail, and compares the outcomes of listed requests. */
public final class Trials implements RunExtension {
    @Override
    public Optional<ListClient.Factory> listOf(ScenarioSpec scenario) {
        return ScenarioList.of(scenario);
    }

    @Override
    public List<Planner> planners(Target target, PlanOptions options) {
        FuzzSettings settings = options.settings();
        // The comparisons of listed requests find the most, so nothing else that is long runs before them.
        Priority sweepPriority = settings.hasList() ? Priority.OPTIONAL : Priority.REQUIRED;
        List<Planner> planners = new ArrayList<>();
        if (settings.hasList()) {
            boolean sharesFindings = options.conditions().dependsOnTime();
            planners.add(new SurveyedPlanner(context -> ListSurveyor.run(context, sharesFindings), Priority.REQUIRED));
        }
        if (settings.sweeps(target, options.run())) {
            planners.add(new SurveyedPlanner(CallSurvey::run, sweepPriority));
        }
        planners.add(BurstPlanner.of(target, settings, options.run(), sweepPriority));
        return planners;
    }

    @Override
    public Optional<Judge> newJudge(Coordinator coordinator) {
        return Optional.of(new ScriptJudge(coordinator));
    }

    @Override
    public List<Schedule> smaller(Schedule script) {
        return Script.of(script.events()).reductions().stream()
                .map(smaller -> new Schedule(script.header(), smaller.events())).toList();
    }

    @Override
    public Optional<Explanation> explain(Narration narration) {
        if (!narration.schedule().isScript()) {
            return Optional.empty();
        }
        return Optional.of(Narrator.tell(
                narration, narrator -> narrator.withLog(stepsOf(narration, narrator), narration.requester())));
    }

    private static Explanation stepsOf(Narration narration, Narrator narrator) {
        Script script = Script.of(narration.schedule().events());
        Sentences sentences = narrator.sentences();
        boolean haveMet = sentences.execution().stepsCausedBy(ScriptClient.OF_PAIR.get(1)).findAny().isPresent();
        if (script.perturbation() instanceof Perturbation.Overlap && haveMet) {
            RequestList list = narration.replays().coordinator().target().workload().requestList();
            return new OverlapNarrator(sentences, script, narrator.violation()).explanation(list);
        }
        return narrator.stepsOf(ScriptClient.OF_PAIR.get(0));
    }
}

package dev.heddle.runner.check;

import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.pipeline.FuzzResult;
import dev.heddle.runner.pipeline.FuzzRun;
import dev.heddle.runner.pipeline.ScenarioSummary;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Path;

/** Runs random executions of the scenario. A violation is saved, verified and minimized. */
record FuzzCase(SearchSettings settings, ScenarioName scenario, LoadedScenario loaded,
        CallingTest test) implements Runnable {
    @Override
    public void run() {
        // The schedules are kept, because a search with another seed may not find them again.
        RunFiles.deleteEarlier(directory(), name -> name.endsWith(".html"));
        try (TestLog log = new TestLog(test.method(), "loading the scenario")) {
            test.announce("", loaded.judge(source -> search(source, log)));
        }
    }

    private CaseResult search(TargetSource source, TestLog log) {
        SettingValues values = settings.values();
        ResolvedTarget target =
                settings.complete(CheckSettings.open(source, settings.header(scenario.id(), values.seed())));
        FuzzRun.Plan plan = settings.plan(target, Distribution.NONE);
        RunContext context = new RunContext(log, RunControl.NONE, new FreshLoaderVerifier(loaded, test));
        RunFiles files = RunFiles.in(directory(), target.header(), log::note);
        FuzzResult result = new FuzzRun(context, target, files, plan).run(log::found);
        if (plan.accepted().growing()) {
            log.note(plan.accepted().update(result.verdicts(), directory().getParent()));
        }
        return new SearchJudge(result, values.get(Settings.REGRESSIONS), values.get(Settings.KEEP))
                .judge(new ScenarioSummary(result).saveIn(files));
    }

    /** Returns the test's directory under the build's output directory. */
    private Path directory() {
        return BuildTool.present().output().resolve("heddle").resolve(test.testClass() + "." + test.method());
    }
}

package dev.heddle.runner;

import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Narration;
import dev.heddle.system.scenario.ScenarioExtension;
import java.util.Optional;

/** An extension that can also explain violations. */
public interface RunExtension extends ScenarioExtension {
    /** Explains a violation. Returns empty if the schedule is not of this extension's kind. */
    default Optional<Explanation> explain(Narration narration) {
        return Optional.empty();
    }
}

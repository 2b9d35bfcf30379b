package dev.heddle.runner;

import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Narration;
import dev.heddle.system.scenario.ScenarioExtension;
import java.util.Optional;

/** An extension as the pipeline sees it. An empty result means that the request is not this extension's concern. */
public interface RunExtension extends ScenarioExtension {
    /** Explains a violation in a schedule of this extension's kind. */
    default Optional<Explanation> explain(Narration narration) {
        return Optional.empty();
    }
}

package dev.heddle.runner.search;

import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.runner.result.FailureGroups;
import dev.heddle.runner.save.CounterexampleFiles;
import dev.heddle.runner.save.CounterexampleFiles.Saved;
import dev.heddle.runner.save.RunFiles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The schedules that a search keeps on disk while it runs. */
public final class SearchFiles {
    private final RunFiles run;
    private final CounterexampleFiles failureFiles;
    private final CounterexampleFiles warningFiles;
    private final boolean failsOnWarnings;
    private final boolean keepsOnlyClearest;
    private List<FailingExecution> last = List.of();
    private List<Saved> failures = List.of();
    private List<Saved> warnings = List.of();

    /** @param keepsOnlyClearest true to keep only the {@linkplain FailureGroups.Group#shown clearest} failures */
    public SearchFiles(RunFiles run, boolean failsOnWarnings, boolean keepsOnlyClearest) {
        this.run = run;
        this.failsOnWarnings = failsOnWarnings;
        this.keepsOnlyClearest = keepsOnlyClearest;
        failureFiles = new CounterexampleFiles(run, "found");
        warningFiles = new CounterexampleFiles(run, "warning");
    }

    RunFiles run() {
        return run;
    }

    /** Updates the files to match a search's failures and warnings. */
    void save(List<FailingExecution> all) {
        if (all.equals(last)) {
            return;
        }
        last = all;
        warnings = warningFiles.save(all.stream().filter(this::isWarning).toList());
        List<FailingExecution> failing = all.stream().filter(one -> !isWarning(one)).toList();
        failures = failureFiles.save(keepsOnlyClearest ? clearest(failing) : failing);
    }

    List<Saved> failures() {
        return failures;
    }

    List<Saved> warnings() {
        return warnings;
    }

    private boolean isWarning(FailingExecution failing) {
        return failing.standing() == FailingExecution.Standing.WARNING && !failsOnWarnings;
    }

    /** Returns the failure that stands for each group, followed by the variants of all groups. */
    private static List<FailingExecution> clearest(List<FailingExecution> all) {
        Map<FailureKind, FailingExecution> byKind = new LinkedHashMap<>();
        all.forEach(failing -> byKind.putIfAbsent(failing.kind(), failing));
        List<FailureGroups.Group> groups = FailureGroups.of(
                byKind.keySet().stream().map(kind -> new FailureGroups.Member(kind, Optional.empty())).toList(),
                FailureHistory.EMPTY);
        Stream<FailureKind> heads = groups.stream().map(group -> group.head().kind());
        Stream<FailureKind> variants = groups.stream().flatMap(group -> group.shown().stream().skip(1));
        return Stream.concat(heads, variants).map(byKind::get).toList();
    }
}

package dev.heddle.runner.result;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.runner.Shard;
import dev.heddle.runner.obligation.EvidenceLines;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sum of the results of existing tests, from several shards or modules. */
public record MergedTests(List<RunResult> results) {

    /** Ignores the results of scenarios. */
    public MergedTests {
        results = results.stream().filter(result -> result.suite().isPresent()).toList();
    }

    /** Returns a sentence if a shard of some module is missing. */
    public Optional<String> missingShards() {
        Map<Integer, Set<Shard>> byModule = new LinkedHashMap<>();
        for (RunResult result : results) {
            int module = result.suite().orElseThrow().module();
            byModule.computeIfAbsent(module, first -> new LinkedHashSet<>()).add(result.shard());
        }
        Set<Shard> missing = new LinkedHashSet<>();
        for (Set<Shard> present : byModule.values()) {
            present.stream().flatMap(shard -> shard.siblings().stream()).filter(shard -> !present.contains(shard))
                    .forEach(missing::add);
        }
        return Shard.missing(missing)
                .map(clause -> clause + "; run those shards with the same tests, and pass their directories too");
    }

    /** Returns the verdicts of all shards, sorted by class. */
    public List<TestVerdict> verdicts() {
        // Verdicts are duplicated if a directory was reused for several shards and copied after each one.
        Map<List<Object>, TestVerdict> distinct = new LinkedHashMap<>();
        suites().flatMap(suite -> suite.verdicts().stream())
                .forEach(one -> distinct.putIfAbsent(List.of(one.name(), one.status(), one.executions()), one));
        return distinct.values().stream().sorted(Comparator.comparing(TestVerdict::className)).toList();
    }

    /** Judges the sum, and writes its pages. */
    public RunResult conclude(TestPolicy policy, Path out, Consumer<String> notes) {
        List<TestVerdict> verdicts = verdicts().stream().map(policy::apply).toList();
        Caveats caveats =
                new Caveats(suites().flatMap(suite -> suite.caveats().remarks().stream()).collect(Collectors.toSet()));
        Verdict ofShards = missingShards().map(Verdict::inconclusive).orElse(Verdict.PASS);
        Verdict verdict = Verdict.worstOf(List.of(ofShards, policy.judge(verdicts), ofOutdated(caveats)));
        if (!verdict.equals(ofShards)) {
            missingShards().ifPresent(notes);
        }
        SuiteSummary sum = new SuiteSummary(0, verdicts, caveats, Optional.empty());
        return RunResult.ofSuite(verdict, policy.shard(), sum.savePages(out, verdict, notes));
    }

    private static Verdict ofOutdated(Caveats caveats) {
        List<String> reasons = Remark.Topic.OUTDATED.textsIn(caveats.remarks());
        return reasons.isEmpty() ? Verdict.PASS
                : Verdict.inconclusive(EvidenceLines.ofOutdated(reasons) + "; delete them, and run the tests again");
    }

    private Stream<SuiteSummary> suites() {
        return results.stream().map(result -> result.suite().orElseThrow());
    }
}

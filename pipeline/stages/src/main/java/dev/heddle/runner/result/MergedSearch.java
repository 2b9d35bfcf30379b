package dev.heddle.runner.result;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.SearchEvidence;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The sum of the shards of one scenario's search. Each shard has minimized and explained its own failures. */
public final class MergedSearch {
    private final Shard firstShard;
    private final SearchSummary first;
    private final Map<Shard, SearchSummary> shards = new LinkedHashMap<>();

    private MergedSearch(Shard firstShard, SearchSummary first) {
        this.firstShard = firstShard;
        this.first = first;
    }

    /**
     * Returns a sum for each search among the results, sorted by scenario. A build may search a scenario several times
     * with different settings.
     *
     * @throws UsageException if a shard belongs to none of its scenario's searches, or is there twice
     */
    public static List<MergedSearch> byScenario(List<RunResult> results) {
        SortedMap<String, List<MergedSearch>> sums = new TreeMap<>();
        for (RunResult result : results.stream().sorted(Comparator.comparingInt(one -> one.shard().number()))
                .toList()) {
            result.search().ifPresent(search -> {
                List<MergedSearch> ofScenario =
                        sums.computeIfAbsent(search.setup().subject().target(), first -> new ArrayList<>());
                sumFor(result.shard(), search, ofScenario).add(result.shard(), search);
            });
        }
        return sums.values().stream().flatMap(List::stream).toList();
    }

    private static MergedSearch sumFor(Shard shard, SearchSummary search, List<MergedSearch> ofScenario) {
        for (MergedSearch sum : ofScenario) {
            if (sum.first.setup().shared().equals(search.setup().shared())) {
                return sum;
            }
        }
        for (MergedSearch sum : ofScenario) {
            // The shard was probably meant for this search, and adding it names the setting that differs.
            if (!sum.shards.containsKey(shard)) {
                return sum;
            }
        }
        MergedSearch another = new MergedSearch(shard, search);
        ofScenario.add(another);
        return another;
    }

    private void add(Shard shard, SearchSummary search) {
        if (shards.containsKey(shard) || shard.of() != firstShard.of()) {
            throw new UsageException(
                    "shard " + shard + " overlaps another shard; merge only results from a single run");
        }
        new SearchPlan(first.setup().shared()).compare("in shard " + firstShard, "in shard " + shard,
                (name, value) -> search.setup().shared().getOrDefault(name, ""));
        shards.put(shard, search);
    }

    /** Judges the sum, and writes its page into a new directory below {@code out}. */
    public RunResult conclude(Path out, Consumer<String> notes) {
        List<FailureSummary> all = earliestOfEachKind(SearchSummary::failures);
        List<FailureSummary> failures = untilSearchWouldStop(all);
        for (FailureSummary later : all.stream().filter(failure -> !failures.contains(failure)).toList()) {
            notes.accept("a later execution failed too: " + later.problem().headline()
                    + later.bestSchedule().map(file -> "; see " + file).orElse(""));
        }
        Optional<String> missing =
                Shard.missing(firstShard.siblings().stream().filter(shard -> !isComplete(shard)).toList());
        String consequence = failures.isEmpty()
                ? ", and the other shards found no failures; run 'fuzz' with --shard for each"
                : "; those shards may contain an earlier failure";
        Optional<String> lost = missing.map(clause -> clause + consequence);
        if (!failures.isEmpty()) {
            lost.ifPresent(notes);
        }
        Tally total = shards.values().stream().map(SearchSummary::tally).reduce(Tally.NONE, Tally::plus);
        SearchEvidence evidence =
                new SearchEvidence(first.evidence().scenario(), total,
                        new SearchEvidence.Completeness(1, 1, lost));
        SearchSummary sum = new SearchSummary(first.setup(), evidence, failures,
                earliestOfEachKind(SearchSummary::warnings), coverage());

        SearchSetup.Subject subject = first.setup().subject();
        Header header = Header.of(subject.target(), subject.nodes(), subject.seed()).withBugs(subject.bugs());
        RunFiles files = RunFiles.below(out.toString(), header, notes);
        SearchSummary saved = new SearchPage(sum, ReachedCode.NONE, SearchPage.Stage.ENDED).saveIn(files);
        String reason = sum.objections().stream().findFirst().orElse("");
        return new RunResult(
                new Verdict(sum.status(), reason), Shard.WHOLE, List.of(), Optional.of(saved), Optional.empty());
    }

    /** Returns the earliest failure of each kind, as a single search would keep it. */
    private List<FailureSummary> earliestOfEachKind(Function<SearchSummary, List<FailureSummary>> ofShard) {
        Map<FailureKind, FailureSummary> byKind = new LinkedHashMap<>();
        shards.values().stream().flatMap(shard -> ofShard.apply(shard).stream())
                .sorted(Comparator.comparingLong(failure -> failure.found().execution()))
                .forEach(failure -> byKind.putIfAbsent(failure.found().kind(), failure));
        return List.copyOf(byKind.values());
    }

    /** Returns the failures that one machine would have found, so that the verdict does not depend on the shards. */
    private List<FailureSummary> untilSearchWouldStop(List<FailureSummary> all) {
        if (first.setup().budget().keepGoing()) {
            return all;
        }
        // A limit depends on the speed of a shard's machine, and must not hide another shard's violation.
        List<FailureSummary> fatal = all.stream().filter(FailureSummary::endsSearch).toList();
        long limits = fatal.stream().takeWhile(FailureSummary::exceedsLimit).count();
        Stream<FailureSummary> others = all.stream().filter(failure -> !failure.endsSearch());
        return Stream.concat(fatal.stream().limit(limits + 1), others).toList();
    }

    /** Returns true if a shard found a failure or used up its budget. With a time limit, one execution is enough. */
    private boolean isComplete(Shard shard) {
        SearchSummary search = shards.get(shard);
        if (search == null) {
            return false;
        }
        SearchSetup.Budget budget = search.setup().budget();
        long assigned = Math.floorDiv(budget.executions() - shard.number(), shard.of()) + 1;
        long needed = budget.timeNanos() == Long.MAX_VALUE ? assigned : Math.min(1, assigned);
        return !search.failures().isEmpty() || search.tally().executions() >= needed;
    }

    /** Leaves out line coverage, which JaCoCo can add up only with the classes. */
    private SearchSummary.Coverage coverage() {
        List<SearchSummary.Coverage> all = shards.values().stream().map(SearchSummary::coverage).toList();
        double seconds = all.stream().mapToDouble(SearchSummary.Coverage::seconds).max().orElseThrow();
        List<Remark> remarks = all.stream().flatMap(one -> one.remarks().stream()).distinct().toList();
        LastGrowth growth = all.stream().map(SearchSummary.Coverage::growth).reduce(LastGrowth.NONE, LastGrowth::plus);
        return new SearchSummary.Coverage(seconds, "", growth, remarks, Optional.empty());
    }
}

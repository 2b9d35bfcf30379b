package dev.heddle.runner.stored;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The migrations of results, from version 7 on. They keep all failures and counts, and invent no evidence: a result
 * that lacks some is {@linkplain Outdated marked}. Names are spelled out, because they are those of their version.
 */
final class ResultMigrations {
    static final List<Consumer<ParsedObject>> ALL = List.of(
            result -> {}, // Version 8 added only optional members.
            ResultMigrations::toVersion9,
            ResultMigrations::toVersion10,
            ResultMigrations::toVersion11,
            ResultMigrations::toVersion12,
            ResultMigrations::toVersion13);

    private static final String TALLY = "search.evidence.tally";
    private static final String STATISTICS = TALLY + ".statistics";

    private static final Map<Long, String> STATUS_BY_EXIT = Map.of(0L, "PASSED", 1L, "INTERNAL_ERROR", 2L, "INVALID",
            10L, "FAILED", 11L, "DIVERGED", 12L, "NOT_REPRODUCED", 13L, "UNSUPPORTED", 14L, "INCONCLUSIVE",
            130L, "INTERRUPTED");
    private static final Map<String, String> RENAMED_STATUSES =
            Map.of("VIOLATED", "FAILED", "CONFIRMED", "FAILED", "NONE", "SKIPPED");
    /** The topics of the remarks that the ledger has replaced. */
    private static final Set<String> TRIAL_TOPICS = Set.of("SURVEYED", "SURVEYED_REQUEST", "OWED_BATCH", "SWEPT_BATCH",
            "LIST_SURVEYED", "OWED_COMPARISON", "COMPARED", "NOT_COMPARABLE", "NOT_COMPARED", "MASK",
            "AWAITED_LIST_BATCH", "DONE_LIST_BATCH", "LOAD_SURVEYED", "LOAD_SUSTAINED", "OWED_LOAD_TRIAL",
            "DONE_LOAD_TRIAL", "UNDECIDED_LOAD_TRIAL");

    private ResultMigrations() {}

    /** Version 9 has one type for all statuses, and a ledger of all trials. */
    private static void toVersion9(ParsedObject result) {
        ParsedObject verdict = result.object("verdict");
        verdict.put("status", STATUS_BY_EXIT.getOrDefault(verdict.number("exit"), "unknown"));
        result.all("cases.result").forEach(one -> moveToStatus(one, "kind"));
        result.all("suite.verdicts").forEach(test -> moveToStatus(test, "outcome"));
        Stream.concat(inFailures(result, "found"), minimizedVariants(result))
                .forEach(saved -> moveToStatus(saved.object("schedule.verification"), "status"));
        result.all("search").forEach(ResultMigrations::addLedger);
    }

    private static void moveToStatus(ParsedObject object, String member) {
        String status = object.string(member);
        object.put("status", RENAMED_STATUSES.getOrDefault(status, status));
    }

    private static void addLedger(ParsedObject search) {
        ParsedObject tally = search.object("evidence.tally");
        ParsedObject statistics = tally.object("statistics");
        if (statistics.has("ledger")) {
            // The last builds that wrote version 8 had it.
            return;
        }
        List<?> entries = statistics.all("sweep.cells").stream().map(ResultMigrations::ledgerEntry).toList();
        statistics.put("ledger", Map.of("entries", entries, "maskedFields", List.of()));
        Stream.of(statistics, statistics.object("coverage"))
                .forEach(one -> one.removeIf("remarks", remark -> TRIAL_TOPICS.contains(remark.string("topic"))));

        ParsedObject scenario = search.object("evidence.scenario");
        scenario.put("search", Map.of("executions", search.object("setup.budget").number("executions"),
                "hasSweep", !entries.isEmpty(), "waivers", scenario.object("waivers").members()));
        ParsedObject demands = scenario.object("demands");
        if (!demands.list("faults").isEmpty() || !demands.list("trials").isEmpty()) {
            Outdated.addToTally(tally, "did not record which trials a pass needs");
        }
    }

    private static List<?> ledgerEntry(ParsedObject cell) {
        ParsedObject claim = cell.object("id");
        claim.put("@type", "CallFails");
        return List.of(claim.members(), Map.of("status", cell.string("status"), "details", cell.string("events")));
    }

    /** Version 10 restarts after each listed write, checks that its effect shows, and counts each leniency. */
    private static void toVersion10(ParsedObject result) {
        for (ParsedObject search : result.all("search")) {
            ParsedObject tally = search.object("evidence.tally");
            ParsedObject statistics = tally.object("statistics");
            ParsedObject ledger = statistics.object("ledger");
            ledger.all("entries").stream().filter(one -> "Restarted".equals(one.members().get("@type")))
                    .forEach(claim -> claim.put("write", "the listed writes"));
            List<?> leniencies = ledger.list("maskedFields").stream()
                    .map(field -> Map.of("rule", "VARYING_FIELD", "subject", String.valueOf(field))).toList();
            statistics.put("ledger", Map.of("entries", ledger.get("entries", Object.class), "leniencies", leniencies));
            if (search.object("evidence.scenario.demands").list("trials").contains("LIST")) {
                Outdated.addToTally(tally, "did not record whether the effect of each listed write is visible");
            }
        }
    }

    /** Version 11 measures the pressure on a system, which no obligation needs. */
    private static void toVersion11(ParsedObject result) {
        Map<String, Integer> none = Map.of("sent", 0, "succeeded", 0);
        result.all(STATISTICS).forEach(statistics -> statistics.put("pressure", Map.of("executions", 0,
                "withLeader", 0, "leaderChanges", 0, "restarts", 0, "requests", none, "actions", none)));
    }

    /** Version 12 groups failures by their needs. Those of an older result are unknown, so each is its own group. */
    private static void toVersion12(ParsedObject result) {
        result.all(STATISTICS).forEach(one -> one.put("history", Map.of("kinds", Map.of(), "periods", Map.of())));
        result.all("search.coverage").forEach(one -> one.put("growth", Map.of("executions", 0, "nanos", 0)));
        inFailures(result, "found").forEach(found -> {
            String kind = found.string("kind");
            found.put("kind", Map.of("symptom", Map.of("signature", kind, "name", kind, "namesCause", true),
                    "faults", List.of(), "after", List.of()));
        });
        minimizedVariants(result).forEach(one -> one.put("needs", Map.of("faults", List.of(), "commands", List.of())));
    }

    /** Version 13 counts the commands without a reply, and passes nothing that has only been a warning before. */
    private static void toVersion13(ParsedObject result) {
        for (ParsedObject tally : result.all(TALLY)) {
            Outdated.reviewTally(tally);
            result.all("search.warnings.problem.defect")
                    .forEach(defect -> Outdated.addToTally(tally, Outdated.excusedBy(defect.string("id"))));
        }
        result.all("suite.caveats").forEach(Outdated::reviewRemarks);
    }

    private static Stream<ParsedObject> minimizedVariants(ParsedObject result) {
        return Stream.concat(inFailures(result, "minimized.shortest"), inFailures(result, "minimized.others"));
    }

    /** Returns the objects at a path in each failure and each warning. */
    private static Stream<ParsedObject> inFailures(ParsedObject result, String path) {
        return Stream.of("search.failures.", "search.warnings.").flatMap(list -> result.all(list + path).stream());
    }
}

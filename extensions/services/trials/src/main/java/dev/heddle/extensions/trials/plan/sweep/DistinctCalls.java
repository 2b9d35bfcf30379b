package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The calls that have a row in the matrix. Loops, recursion and names in paths produce any number of identities, but a
 * correct service must be able to finish its sweep. So only the first few of each kind get a row.
 */
final class DistinctCalls {
    /** The most repetitions of a call from the same lines, for one kind of request. */
    private static final int MAX_REPETITIONS = 3;
    private static final int MAX_ENCRYPTED = 8;
    /** The most calls from the same lines that differ in their paths, for one kind of request. */
    private static final int MAX_PATHS = 12;
    /** The most kinds of request for which the same lines are swept. */
    private static final int MAX_REQUESTS = 32;
    /** The most changes by a migration tool that get a row, besides the tool's first call. */
    private static final int MAX_MIGRATION_CHANGES = 3;

    private final Map<Family, List<CallId>> families = new HashMap<>();

    /** The calls that the same lines make with the same verb or statement. */
    private record Family(Stage stage, CallId.Route route, int fingerprint) {}

    /** Returns the calls, but of a migration tool only the first call and a few changes, up to its last. */
    static List<Sighting> withFewMigrations(List<Sighting> calls) {
        Map<CallSite, Sighting> migrations = new LinkedHashMap<>();
        calls.stream().filter(seen -> seen.call().isMigration())
                .forEach(seen -> migrations.putIfAbsent(seen.site(), seen));
        List<Sighting> changes = migrations.values().stream()
                .filter(seen -> seen.site().consequence() != CallPurpose.Consequence.NONE).toList();
        List<Sighting> kept = new ArrayList<>(migrations.values().stream().limit(1).toList());
        for (int i = 1; i <= MAX_MIGRATION_CHANGES && !changes.isEmpty(); i++) {
            kept.add(changes.get((changes.size() - 1) * i / MAX_MIGRATION_CHANGES));
        }
        return calls.stream().filter(seen -> !seen.call().isMigration() || kept.contains(seen)).toList();
    }

    /** Gives a call a row. Returns empty if it has one already, or if enough similar calls have. */
    Optional<CallSite> add(Stage stage, Sighting seen) {
        CallSite site = seen.siteIn(stage);
        CallId id = site.id();
        String verb = CallPurpose.withoutIds(id.route().purpose().split("/", 2)[0]);
        Family family =
                new Family(stage, new CallId.Route(id.route().caller(), id.route().peer(), verb), site.fingerprint());
        List<CallId> known = families.computeIfAbsent(family, any -> new ArrayList<>());
        if (known.contains(id) || !hasRoom(known, id, seen.call().isEncrypted() ? MAX_ENCRYPTED : MAX_REPETITIONS)) {
            return Optional.empty();
        }
        known.add(id);
        return Optional.of(site);
    }

    private static boolean hasRoom(List<CallId> family, CallId id, int maxRepetitions) {
        List<CallId> ofRequest = family.stream().filter(other -> other.request().equals(id.request())).toList();
        if (ofRequest.isEmpty()) {
            return family.stream().map(CallId::request).distinct().count() < MAX_REQUESTS;
        }
        long repetitions = ofRequest.stream().filter(other -> other.route().equals(id.route())).count();
        return ofRequest.size() < MAX_PATHS && repetitions < maxRepetitions;
    }
}

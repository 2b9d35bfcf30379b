package dev.heddle.harness.search;

import dev.heddle.harness.inject.fault.HitCalls;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.replay.Retiming;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.schedule.event.CallPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The facts that distinguish the failures of a scenario or test from each other. Heddle cannot prove
 * that two failures are the same bug, so a signature includes everything that is likely to differ between bugs.
 * It uses a violation's evidence, never its description, so that a list of accepted failures survives a rewording.
 *
 * @param kind the property, or the class of the exception
 * @param locations the source locations, or the kind of step that broke the property
 * @param values the application's names and values that characterize the failure
 * @param faults the kinds of fault that preceded the failure, each with the call that it hit
 */
public record FailureSignature(String kind, List<String> locations, List<String> values, List<String> faults) {
    /**
     * The parts of a string that differ between executions of the same bug: quoted strings, bracketed contents, and
     * numbers.
     */
    private static final Pattern VALUE =
            Pattern.compile("\"[^\"]*\"|\\[[^\\[\\]]*]|\\{[^{}]*}|-?[0-9][0-9a-f.,-]*(?<![.,])");

    /**
     * Returns the signature of a violation. The step and the faults are included unless the violation's kind contains a
     * source location.
     *
     * @param step the kind of message, timer or task that was handled last; empty if it does not matter
     */
    static FailureSignature of(Violation violation, String step, Schedule schedule) {
        Evidence evidence = violation.evidence();
        List<String> values =
                stableParts(Stream.concat(evidence.values().stream(), evidence.identifiers().stream()).toList());
        return violation.kind().contains("@") && !violation.kind().endsWith(Violation.NOWHERE)
                ? new FailureSignature(violation.signature(), List.of(), values, List.of())
                : new FailureSignature(violation.signature(), stableParts(List.of(step)), values, faults(schedule));
    }

    /** Returns the signature as one line, such as {@code sold-once at Book on Seat, owner after crash}. */
    @Override
    public String toString() {
        return (kind + list(" at ", locations) + list(" on ", values) + list(" after ", faults))
                .replaceAll("\\s+", " ").strip();
    }

    private static String list(String prefix, List<String> items) {
        return items.isEmpty() ? "" : prefix + String.join(", ", items);
    }

    private static List<String> stableParts(List<String> values) {
        return values.stream().flatMap(value -> Stream.of(withoutValues(value).split("[,;] ")))
                .filter(part -> !part.isEmpty()).distinct().toList();
    }

    private static String withoutValues(String text) {
        String shorter = VALUE.matcher(text).replaceAll("#");
        return shorter.equals(text) ? text.strip().replaceAll("#+", "#") : withoutValues(shorter);
    }

    /** Returns the lines by which a user can accept this failure of a schedule, beginning with its own. */
    Stream<String> acceptingLines(Schedule schedule) {
        Stream<FailureSignature> fewer = Retiming.namedFaults(schedule).isEmpty() ? Stream.empty() : withFewerFaults();
        return Stream.concat(Stream.of(this), fewer).map(FailureSignature::toString);
    }

    /**
     * Returns the signatures that this failure would have if at most two of its faults mattered. A random execution
     * hits many calls that have nothing to do with its failure, so no list could hold all their combinations.
     */
    Stream<FailureSignature> withFewerFaults() {
        List<List<String>> subsets = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            subsets.add(List.of(faults.get(i)));
            for (int j = i + 1; j < faults.size(); j++) {
                subsets.add(List.of(faults.get(i), faults.get(j)));
            }
        }
        subsets.add(List.of());
        return subsets.stream().map(subset -> new FailureSignature(kind, locations, values, subset));
    }

    private static List<String> faults(Schedule schedule) {
        return faultsIn(schedule).map(FailureSignature::nameOf).distinct().sorted().toList();
    }

    /** Names a fault. The many ways in which a single call can fail count as one, since they expose the same bugs. */
    private static String nameOf(Event event) {
        Event fault = At.plain(event);
        String kind = HitCalls.waitsForCall(fault) ? "failed call" : fault.keyword();
        return At.pointOf(event).map(point -> kind + callOf(point)).orElse(fault.keyword());
    }

    private static String callOf(CallPoint point) {
        CallId call = point.call().onAnyReplica();
        // The number of a background call depends on the time.
        CallId stable = call.request().isEmpty() ? call.withoutRequest(1) : call;
        return " (" + stable.words() + (call.methods().isEmpty() ? "" : " in " + call.methods().get(0)) + ")";
    }

    static Stream<Event> faultsIn(Schedule schedule) {
        return schedule.events().stream().filter(event -> isFault(event) && !At.plain(event).isRepair());
    }

    /** Returns true for a fault. A schedule lists a fault within a delivery only if that fault actually occurred. */
    private static boolean isFault(Event event) {
        return At.plain(event) instanceof Event.External && (!event.faultFree() || event.delivery() != null);
    }
}

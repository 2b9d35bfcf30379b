package dev.heddle.harness.run.replay;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names that the actors and threads of a test's schedule may have today, if others have been added or removed.
 *
 * @param present the names that occur in today's code
 */
record OwnerNamings(Set<String> present) {
    private static final int SHIFTS_PER_OWNER = 6;
    /** A search has time for only a few namings, and a schedule that was not minimized may name hundreds of threads. */
    private static final int MAX_SHIFTED_OWNERS = 10;

    /** Returns the deviations under each naming, the most likely first. Names that exist count most. */
    List<DeviationList> of(DeviationList recorded) {
        DeviationList best = recorded;
        for (OwnerShift shift : shiftsOf(recorded)) {
            DeviationList shifted = best.renamed(shift);
            if (absentOwners(shifted) < absentOwners(best)) {
                best = shifted;
            }
        }
        Stream<DeviationList> others =
                shiftsOf(best).stream().map(best::renamed).sorted(Comparator.comparingLong(this::absentOwners));
        return Stream.concat(Stream.of(best), others).distinct().toList();
    }

    /** Returns the shifts from a deviation's owner to another name of its series, the smallest first. */
    private List<OwnerShift> shiftsOf(DeviationList list) {
        List<String> owners = list.owners().stream().distinct().toList();
        Comparator<OwnerShift> bySize = Comparator.comparingLong(OwnerShift::size);
        Map<OwnerShift, Long> unchangedOwners = new LinkedHashMap<>();
        for (String from : owners.stream().sorted(OwnerShift.BY_COUNTERS).limit(MAX_SHIFTED_OWNERS).toList()) {
            present.stream().filter(to -> !to.equals(from)).map(to -> new OwnerShift(from, to))
                    .filter(OwnerShift::staysInSeries).sorted(bySize).limit(SHIFTS_PER_OWNER)
                    .forEach(shift -> unchangedOwners.put(shift,
                            owners.stream().filter(owner -> shift.apply(owner).equals(owner)).count()));
        }
        List<Map.Entry<OwnerShift, Long>> shifts = new ArrayList<>(unchangedOwners.entrySet());
        // An additional thread usually comes before all that a schedule names, so the widest shift comes first.
        shifts.sort(Map.Entry.<OwnerShift, Long>comparingByKey(bySize).thenComparing(Map.Entry.comparingByValue()));
        return shifts.stream().map(Map.Entry::getKey).toList();
    }

    private long absentOwners(DeviationList list) {
        return list.owners().stream().filter(owner -> !present.contains(owner)).count();
    }
}

package dev.heddle.report.explanation;

import dev.heddle.harness.world.log.HeapInspector.Activity;
import dev.heddle.harness.world.log.HeapInspector.FieldUse;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The steps that have read and written the variable of a {@link StateDifference} in the failing execution. */
final class VariableHistory {
    private static final int MAX_READERS = 2;

    final StateDifference difference;
    final BitSet reads = new BitSet();
    /** The step since which the value has been bad, if it was ever good. */
    Optional<Write> change = Optional.empty();
    /** The last step after that which has assigned the variable. */
    Optional<Write> lastWrite = Optional.empty();
    /** The number of steps in which each line has read the bad value. */
    private final Map<String, Integer> readsByLocation = new LinkedHashMap<>();
    private boolean isBad;

    /**
     * A step that has changed a variable, or the object in it.
     *
     * @param location the line and method, or an empty string
     * @param exceptions the exceptions in that step, including those that were caught
     */
    record Write(int step, String location, List<String> exceptions) {}

    VariableHistory(StateDifference difference) {
        this.difference = difference;
        isBad = difference.isMissing();
    }

    /** Looks at the variable after a step in which its party has run. */
    void update(int step, Activity activity, Snapshot now) {
        List<FieldUse> uses = activity.uses().stream().filter(use -> use.field().equals(difference.variable())
                && Parties.includes(difference.party(), use.party())).toList();
        if (uses.stream().anyMatch(use -> !use.writes())) {
            reads.set(step);
        }
        Optional<FieldUse> assignment = uses.stream().filter(FieldUse::writes).reduce((earlier, later) -> later);
        // An object in a final field changes just after that field is read.
        String location = assignment.or(() -> uses.stream().reduce((earlier, later) -> later)).map(FieldUse::location)
                .orElse("");
        Write write = new Write(step, location, activity.exceptions());
        boolean wasBad = isBad;
        isBad = now.holds(difference.value()) != difference.isMissing();
        if (isBad && !wasBad) {
            change = Optional.of(write);
            lastWrite = Optional.empty();
            readsByLocation.clear();
        } else if (isBad && assignment.isPresent()) {
            lastWrite = Optional.of(write);
        } else if (isBad) {
            uses.stream().map(FieldUse::location).filter(reader -> !reader.isEmpty())
                    .forEach(reader -> readsByLocation.merge(reader, 1, Integer::sum));
        }
    }

    /** Returns the step since which the value has been bad, or -1 if it never was good. */
    int since() {
        return change.map(Write::step).orElse(-1);
    }

    /** Returns the lines that have read the bad value most often. */
    List<String> readers() {
        return readsByLocation.keySet().stream().sorted(Comparator.comparing(readsByLocation::get).reversed())
                .limit(MAX_READERS).toList();
    }
}

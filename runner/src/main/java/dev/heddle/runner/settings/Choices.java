package dev.heddle.runner.settings;

import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.UsageException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Looks up limits and faults by name. An unknown name causes a {@link UsageException}. */
public final class Choices {
    private static final String ALL = "all";
    private static final String NONE = "none";

    private Choices() {}

    /**
     * Returns the limits of an execution. User-specified limits override the target's delivery and time limits, but not
     * its number of rounds.
     *
     * @param deliveries the maximum number of deliveries, or 0
     * @param nanos the maximum simulated time, or {@link Long#MAX_VALUE}
     */
    public static Limits limits(long deliveries, long nanos, Target target, Timing timing) {
        if (nanos != Long.MAX_VALUE && !timing.simulated()) {
            throw new UsageException(
                    "a simulated time limit requires the timing 'simulated'; limit the deliveries instead");
        }
        Limits preferred = target.preferences().limits();
        if (deliveries != 0) {
            return new Limits(deliveries, nanos).withRoundsOf(preferred);
        } else if (nanos != Long.MAX_VALUE) {
            return Limits.ofTime(Duration.ofNanos(nanos)).withRoundsOf(preferred);
        }
        return preferred.timed() && !timing.simulated() ? Limits.DEFAULT : preferred;
    }

    /**
     * Returns the named faults, by default those that the target tolerates. {@code all} means the default plus the
     * network's non-Byzantine faults.
     */
    public static Set<FaultKind> faults(Collection<String> names, Target target, NetworkKind network) {
        if (names.isEmpty()) {
            return target.faults();
        } else if (names.contains(NONE)) {
            if (names.size() > 1) {
                throw new UsageException("faults: 'none' cannot be combined with '"
                        + names.stream().filter(name -> !name.equals(NONE)).findFirst().orElse(NONE) + "'");
            }
            return Set.of();
        }
        List<String> known = Faults.ids(Faults.ALL);
        Set<FaultKind> chosen = new LinkedHashSet<>();
        for (String name : names) {
            if (name.equals(ALL)) {
                chosen.addAll(Faults.all(network));
                chosen.addAll(target.faults());
                continue;
            }
            FaultKind kind = Faults.ofMove(name).orElseGet(() -> Faults.named(Nearest.checked("fault", name, known)));
            if (!kind.existsOn(network)) {
                throw new UsageException("the fault '" + name + "' is not available on a " + network.id()
                        + " network (known: "
                        + String.join(", ", Faults.ids(Faults.ALL.stream().filter(k -> k.existsOn(network)).toList()))
                        + ")");
            }
            chosen.add(kind);
        }
        return chosen;
    }
}

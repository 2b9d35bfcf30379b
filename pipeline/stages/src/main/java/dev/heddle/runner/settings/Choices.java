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
import java.util.Set;

/** Looks up limits and faults by name. An unknown name causes a {@link UsageException}. */
public final class Choices {
    private static final String ALL = "all";
    private static final String NONE = "none";

    private Choices() {}

    /** Returns the limits of an execution if the user has set none. */
    public static Limits preferredLimits(Target target, Timing timing) {
        Limits preferred = target.preferences().limits();
        // Asynchronous time has no clock that could reach a time limit.
        return preferred.timed() && !timing.simulated() ? Limits.DEFAULT : preferred;
    }

    /**
     * Returns the limits of an execution. User-specified limits override the target's delivery and time limits, but not
     * its number of rounds.
     */
    static Limits limits(SettingValues values, Target target, Timing timing) {
        if (values.has(Settings.SIMULATED_TIME) && !timing.simulated()) {
            throw new UsageException(
                    "a simulated time limit requires the timing 'simulated'; limit the deliveries instead");
        }
        Limits preferred = target.preferences().limits();
        long nanos = values.limit(Settings.SIMULATED_TIME);
        if (values.has(Settings.MAX_DELIVERIES)) {
            return new Limits(values.get(Settings.MAX_DELIVERIES), nanos).withRoundsOf(preferred);
        }
        if (values.has(Settings.SIMULATED_TIME)) {
            return Limits.ofTime(Duration.ofNanos(nanos)).withRoundsOf(preferred);
        }
        return preferredLimits(target, timing);
    }

    /**
     * Returns the named faults, by default those that the target tolerates. {@code all} means the default plus the
     * network's non-Byzantine faults.
     */
    public static Set<FaultKind> faults(Collection<String> names, Target target, NetworkKind network) {
        if (names.isEmpty()) {
            return target.faults();
        }
        if (names.contains(NONE)) {
            if (names.size() > 1) {
                String other = names.stream().filter(name -> !name.equals(NONE)).findFirst().orElse(NONE);
                throw new UsageException("faults: 'none' cannot be combined with '" + other + "'");
            }
            return Set.of();
        }
        Set<FaultKind> chosen = new LinkedHashSet<>();
        for (String name : names) {
            if (name.equals(ALL)) {
                chosen.addAll(Faults.all(network));
                chosen.addAll(target.faults());
            } else {
                chosen.add(fault(name, network));
            }
        }
        return chosen;
    }

    /** Returns the fault with this name, or with an event of this name, such as {@code heal} for partitions. */
    private static FaultKind fault(String name, NetworkKind network) {
        FaultKind kind = Faults.ofMove(name)
                .orElseGet(() -> Faults.named(Nearest.checked("fault", name, Faults.ids(Faults.ALL))));
        if (!kind.existsOn(network)) {
            NetworkKind other = network == NetworkKind.FIFO ? NetworkKind.UDP : NetworkKind.FIFO;
            throw new UsageException("the fault '" + name + "' is not available on a " + network.id()
                    + " network; remove it, or set the network to " + other.id());
        }
        return kind;
    }
}

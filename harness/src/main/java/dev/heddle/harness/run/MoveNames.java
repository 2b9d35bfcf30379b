package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.NetworkFault;
import dev.heddle.harness.world.host.Impairment;
import java.util.List;
import java.util.stream.Stream;

/** The names by which {@link Preferences} and settings assign weights to the moves of a search. */
public final class MoveNames {
    public static final String DELIVER = "deliver";
    public static final String TIMER = "timer";
    public static final String TASK = "task";
    public static final String NEXT = "next";

    private static final List<String> ORDER = List.of(DELIVER, TIMER, TASK);

    private MoveNames() {}

    /** Returns true if the move decides the order of deliveries, and so has no effect in simulated time. */
    public static boolean isOrder(String move) {
        return ORDER.contains(move);
    }

    /** Returns the names of all moves, fault moves last. */
    public static List<String> all() {
        return Stream.of(ORDER.stream(), Stream.of(NEXT, CommandMove.NAME),
                NetworkFault.ORDINARY.stream().map(Impairment::id),
                Faults.ALL.stream().map(FaultKind::weightNames).flatMap(List::stream))
                .flatMap(names -> names).toList();
    }
}

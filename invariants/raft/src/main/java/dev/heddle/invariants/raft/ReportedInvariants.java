package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.RaftReport;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Raft's invariants for a library that shows no {@link RaftView}, but whose adapter sends {@link RaftReport}s. */
public final class ReportedInvariants {
    private ReportedInvariants() {}

    /** @param catchUp the time in which a member that reaches a working leader must apply its entries */
    public static List<Invariant> all(Duration catchUp) {
        return List.of(
                new Reported(ElectionSafety.ID, "reports of leaders", ElectionSafety::ofReports, null),
                new Reported(StateMachineSafety.ID, "reports of applied entries", AppliedEntries::new, null),
                new Reported(TermSurvivesRestart.ID, "reports of sent terms or votes, and a restart",
                        TermSurvivesRestart::new, null),
                new Reported(MembersCatchUp.ID, "reports of applied entries, and a recovery phase with all links",
                        () -> new MembersCatchUp(catchUp), catchUp));
    }

    private record Reported(String id, String needs, Supplier<Monitor> monitor, Duration within) implements Invariant {
        @Override
        public Monitor newMonitor() {
            return monitor.get();
        }
    }
}

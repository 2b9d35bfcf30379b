package dev.heddle.runner.result;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.ScheduleNeeds;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.search.ledger.FailureKind.Symptom;
import dev.heddle.runner.result.FailureGroups.Group;
import dev.heddle.runner.result.FailureGroups.Member;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailureGroupsTest {
    private static final Symptom LOST = new Symptom("lost", "lost", false);
    private static final Symptom DIVERGED = new Symptom("diverged", "diverged", false);
    private static final Symptom THROWN = new Symptom("thrown @Log.read", "thrown @Log.read", true);

    private static Member found(Symptom symptom, String... families) {
        return new Member(new FailureKind(symptom, List.of(families), List.of()), Optional.empty());
    }

    private static Member minimized(Member member, String fault, String... commands) {
        return new Member(member.kind(), Optional.of(new ScheduleNeeds(List.of(fault), List.of(commands))));
    }

    private static Member afterException(Member member) {
        FailureKind kind = member.kind();
        return new Member(new FailureKind(kind.symptom(), kind.faults(), List.of(THROWN.signature())),
                member.minimized());
    }

    private static List<List<Member>> groups(Member... members) {
        return FailureGroups.of(List.of(members), FailureHistory.EMPTY).stream().map(Group::members).toList();
    }

    @Test
    void theFailureWithTheFewestFaultsStandsForThoseWithMore() {
        Member many = found(LOST, "crash", "isolation");
        Member few = found(LOST, "crash");
        assertEquals(List.of(List.of(few, many)), groups(many, few));
    }

    @Test
    void aFailureThatNeedsOtherFaultsIsAnotherBug() {
        assertEquals(2, groups(found(LOST, "crash"), found(LOST, "isolation")).size());
    }

    @Test
    void minimizingAFailureMergesTheGroupsThatItExplains() {
        Member first = found(LOST, "crash", "isolation");
        Member second = found(LOST, "isolation", "service");
        assertEquals(2, groups(first, second).size());
        assertEquals(1, groups(minimized(first, "pause"), second).size());
    }

    @Test
    void anExceptionIsOneBugWhateverItsFaults() {
        assertEquals(1, groups(found(THROWN, "crash"), found(THROWN, "isolation")).size());
    }

    @Test
    void differentSymptomsAreOneBugOnlyIfTheirMinimizedSchedulesNeedTheSame() {
        Member lost = minimized(found(LOST, "isolation"), "pause", "append", "read");
        Member diverged = found(DIVERGED, "isolation");
        assertEquals(2, groups(lost, diverged).size());
        assertEquals(2, groups(lost, minimized(diverged, "partition", "append")).size());
        assertEquals(1, groups(lost, minimized(diverged, "partition", "append", "read")).size());
    }

    @Test
    void failuresThatNeedNoFaultStayApart() {
        Optional<ScheduleNeeds> nothing = Optional.of(ScheduleNeeds.NONE);
        assertEquals(2,
                groups(new Member(found(LOST).kind(), nothing), new Member(found(DIVERGED).kind(), nothing)).size());
    }

    @Test
    void aViolationAfterAnExceptionIsItsConsequenceUnlessItNeedsOtherFaults() {
        Member exception = minimized(found(THROWN, "crash"), "crash");
        Member later = afterException(found(LOST, "crash", "isolation"));
        assertEquals(1, groups(exception, minimized(later, "crash")).size());
        assertEquals(2, groups(exception, minimized(later, "pause")).size());
    }

    @Test
    void aFailureWithoutAScheduleDoesNotStandForOneThatHasASchedule() {
        Member kept = found(LOST, "crash", "isolation");

        List<Group> groups = FailureGroups.of(List.of(kept), FailureHistory.of(found(LOST, "crash").kind(), 9, 900));

        assertEquals(kept, groups.get(0).head());
    }

    @Test
    void aGroupCountsAllItsKindsAndKeepsTheirFirstTime() {
        Member few = found(LOST, "crash");
        FailureHistory history = FailureHistory.of(few.kind(), 9, 900)
                .plus(FailureHistory.of(found(LOST, "crash", "isolation").kind(), 2, 200));

        List<Group> groups = FailureGroups.of(List.of(few), history);

        assertEquals(List.of(Optional.of(new FailureHistory.Occurrences(2, 2, 200))),
                groups.stream().map(Group::occurrences).toList());
    }
}

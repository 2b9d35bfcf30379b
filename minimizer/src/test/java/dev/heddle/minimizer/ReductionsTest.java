package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReductionsTest {
    static final List<String> NODES = List.of("n1", "n2", "n3");

    /** Parses lines of the form {@code event @node <cause}. */
    static Execution execution(String... lines) {
        List<Event> events = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(" @| <");
            events.add(Faults.VOCABULARY.parse(parts[0]));
            steps.add(new Step(
                    parts.length > 1 ? parts[1] : null, parts.length > 2 ? Integer.parseInt(parts[2]) : -1, List.of()));
        }
        return new Execution(
                NODES,
                new Schedule(Header.of("t", 3, 1), events),
                Violation.of("broken", List.of("n1"), ""),
                steps, List.of(), steps.size());
    }

    static final Execution EXPLANATION = execution(
            "boot n1 @n1",
            "boot n2 @n2",
            "boot n3 @n3",
            "fire n3 T #1 @n3",
            "crash n3 @n3",
            "fire n2 T #1 @n2",
            "deliver n2 -> n3 A #1 @n3 <5",
            "deliver n2 -> n1 A #1 @n1 <5",
            "recover n3 @n3",
            "deliver n1 -> n2 B #1 @n2 <7",
            "deliver n2 -> n1 C #1 @n1 <9");

    static List<Candidate> all(Reduction reduction, Execution execution) {
        return IntStream.iterate(execution.events().size() - 1, index -> index >= 0, index -> index - 1).boxed()
                .flatMap(index -> reduction.candidates(execution, index)).toList();
    }

    static String lines(Candidate candidate) {
        return candidate.schedule().events().stream().map(Event::line).collect(Collectors.joining("; "));
    }

    static Set<String> texts(Reduction reduction) {
        return all(reduction, EXPLANATION).stream().map(ReductionsTest::lines).collect(Collectors.toSet());
    }

    @Test
    void theOnlyEarlierRoundIsRemovedOnce() {
        Execution rounds =
                execution("at 1s crash n1", "at 2s recovery-phase 1s", "at 9s next round", "at 10s crash n2");
        assertEquals(List.of("at 2s crash n2", "at 10s crash n2"),
                all(Reductions::rounds, rounds).stream().map(ReductionsTest::lines).toList());
    }

    @Test
    void eachKindOfFaultIsRemovedAsAWhole() {
        Execution mixed =
                execution("at 1s pause n1 1s", "at 2s crash n1", "at 3s pause n2 1s", "at 4s recover n1", "at 5s end");
        assertEquals(List.of("at 1s pause n1 1s; at 3s pause n2 1s; at 4s recover n1; at 5s end",
                "at 2s crash n1; at 4s recover n1; at 5s end"),
                all(Reductions::kind, mixed).stream().map(ReductionsTest::lines).toList());
    }

    @Test
    void singlesTryEveryEventAndEveryFaultWithItsEnd() {
        List<Event> events = EXPLANATION.events();
        Set<List<Event>> tried = all(Reductions::single, EXPLANATION).stream().map(c -> c.schedule().events())
                .collect(Collectors.toSet());
        for (int i = 0; i < events.size(); i++) {
            assertTrue(tried.contains(without(events, i, i)), "event " + i);
        }
        assertTrue(tried.contains(without(events, 4, 8)), "crash and recovery");
    }

    private static List<Event> without(List<Event> events, int one, int other) {
        return IntStream.range(0, events.size()).filter(i -> i != one && i != other).mapToObj(events::get).toList();
    }

    @Test
    void removesANodeWithItsEventsAndRenamesTheLastNode() {
        Candidate candidate = all(Reduction.ofWhole(Reductions::nodes), EXPLANATION).get(6);
        assertEquals(2, candidate.schedule().header().nodes());
        assertEquals("boot n2; boot n1; fire n1 T #1; crash n1; fire n2 T #1; deliver n2 -> n1 A #1; recover n1",
                lines(candidate));
    }

    @Test
    void removesTwoNodesAtOnceAndRenamesTheLastNode() {
        Set<String> texts = texts(Reduction.ofWhole(Reductions::nodes));
        assertTrue(texts.contains("boot n1; fire n1 T #1; crash n1; recover n1"), texts.toString());
    }

    @Test
    void eventsMoveNextToTheirEffects() {
        assertTrue(texts(Tidying::order).contains(
                "boot n1; boot n2; boot n3; fire n3 T #1; crash n3; fire n2 T #1; deliver n2 -> n3 A #1;"
                        + " recover n3; deliver n2 -> n1 A #1; deliver n1 -> n2 B #1; deliver n2 -> n1 C #1"));
    }

    @Test
    void nodesAreNamedInTheOrderInWhichTheyAct() {
        assertEquals(
                "boot n1; boot n2; boot n3; fire n1 T #1; crash n1; fire n2 T #1; deliver n2 -> n1 A #1;"
                        + " deliver n2 -> n3 A #1; recover n1; deliver n3 -> n2 B #1; deliver n2 -> n3 C #1",
                lines(all(Reduction.ofWhole(Tidying::names), EXPLANATION).get(0)));
    }

    @Test
    void recoveryPhaseIsRemovedOrReplacedByAHeal() {
        Execution chosen = execution("boot n1 @n1", "recovery-phase 10s");
        Execution recovered = new Execution(chosen.nodes(), chosen.schedule(), chosen.violation(), chosen.steps(),
                List.of(Faults.VOCABULARY.parse("fire n1 T #1")), 3);
        assertEquals(
                List.of("boot n1; fire n1 T #1", "boot n1; heal all; fire n1 T #1"),
                Reductions.recoveryPhase(recovered).map(ReductionsTest::lines).toList());
        assertEquals(List.of(), Reductions.recoveryPhase(EXPLANATION).toList());
    }
}

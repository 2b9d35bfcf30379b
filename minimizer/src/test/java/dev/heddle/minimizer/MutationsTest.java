package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.random.Rng;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses {@link ReductionsTest#EXPLANATION}, in which n2 sends A to n3 and n1, n1 answers B, and n2 then sends C. */
@Tag("long")
class MutationsTest {
    private static final String BOOTED = "boot n1; boot n2; boot n3; fire n3 T #1; crash n3; ";
    private static final String SENT = BOOTED + "fire n2 T #1; deliver n2 -> n3 A #1; ";
    private static final String RECEIVED = SENT + "deliver n2 -> n1 A #1; recover n3; ";

    private static final Set<String> TEXTS = mutants(ReductionsTest.NODES, ReductionsTest.EXPLANATION).limit(20_000)
            .map(ReductionsTest::lines).collect(Collectors.toSet());

    private static Stream<Candidate> mutants(List<String> cluster, Execution execution) {
        Mutations mutations = new Mutations(cluster, Set.of(), new Rng(1));
        return Stream.generate(() -> mutations.next(execution));
    }

    private static Stream<String> reassignments() {
        Mutations mutations = new Mutations(ReductionsTest.NODES, Set.of(), new Rng(1));
        Execution start = ReductionsTest.EXPLANATION;
        return IntStream.range(0, 1000).mapToObj(i -> mutations.reassigned(start, i % start.events().size()))
                .map(events -> ReductionsTest.lines(Candidate.of(start, events)));
    }

    private static void contains(Set<String> texts, String text, String who) {
        assertTrue(texts.contains(text), who);
    }

    @Test
    void eventsAreReassignedToTheEndOrForAWhile() {
        contains(TEXTS, BOOTED + "fire n1 T #1; deliver n1 -> n3 A #1; deliver n1 -> n2 A #1; recover n3;"
                + " deliver n2 -> n1 B #1; deliver n1 -> n2 C #1", "n1 and n2 change parts to the end");
        contains(TEXTS, BOOTED + "fire n3 T #1; deliver n3 -> n3 A #1; deliver n3 -> n1 A #1; recover n3;"
                + " deliver n1 -> n3 B #1; deliver n3 -> n1 C #1", "n3 plays n2's part to the end");
        contains(TEXTS, BOOTED + "fire n3 T #1; deliver n3 -> n3 A #1; deliver n2 -> n1 A #1; recover n3;"
                + " deliver n1 -> n2 B #1; deliver n2 -> n1 C #1", "n3 plays n2's part for a while");
        assertTrue(reassignments().allMatch(MutationsTest::allBootOnce));
    }

    @Test
    void twoOrThreeNodesSwapTheirEventsFromAnyEventOn() {
        contains(TEXTS, RECEIVED + "deliver n1 -> n3 B #1; deliver n3 -> n1 C #1", "n3 plays n2's part");
        contains(TEXTS, RECEIVED + "deliver n2 -> n1 B #1; deliver n1 -> n2 C #1", "n1 and n2 change parts");
        contains(TEXTS, RECEIVED + "deliver n2 -> n3 B #1; deliver n3 -> n2 C #1", "n1 to n2 to n3 to n1");
        contains(TEXTS, RECEIVED + "deliver n3 -> n1 B #1; deliver n1 -> n3 C #1", "n1 to n3 to n2 to n1");
        assertTrue(reassignments().allMatch(MutationsTest::allBootOnce));
    }

    private static boolean allBootOnce(String text) {
        return ReductionsTest.NODES.stream().allMatch(node -> text.split("boot " + node, -1).length == 2);
    }

    @Test
    void anIdleNodeBootsWhereItTakesOver() {
        contains(TEXTS, "boot n2; boot n3; fire n3 T #1; crash n3; boot n1; fire n1 T #1; deliver n1 -> n3 A #1;"
                + " deliver n1 -> n1 A #1; recover n3; deliver n1 -> n1 B #1; deliver n1 -> n1 C #1", "n1 boots late");
        assertTrue(reassignments().allMatch(text -> text.indexOf("boot n3") < text.indexOf("crash n")),
                "n3 did something before that");
    }

    @Test
    void messagesInFlightAreReassignedOrNot() {
        String rest = "recover n3; deliver n2 -> n1 B #1; deliver n1 -> n2 C #1";
        contains(TEXTS, SENT + "deliver n2 -> n1 A #1; " + rest, "A was sent before n1 and n2 change parts");
        contains(TEXTS, SENT + "deliver n1 -> n2 A #1; " + rest, "A is given away");
    }

    private static final Execution OF_TWO = ofTwo();

    private static Execution ofTwo() {
        Execution small =
                ReductionsTest.execution("boot n1 @n1", "boot n2 @n2", "fire n2 T #1 @n2", "fire n2 T #2 @n2");
        return new Execution(List.of("n1", "n2"),
                new Schedule(Header.of("t", 2, 1), small.events()), small.violation(), small.steps(), List.of(), 4);
    }

    /** Returns the mutations of a two-node execution that add a third node. */
    private static Set<String> wider(List<String> cluster) {
        List<Candidate> candidates = mutants(cluster, OF_TWO).limit(1000).toList();
        assertTrue(candidates.stream().allMatch(c -> c.schedule().header().nodes() <= 3), "one more at most");
        return candidates.stream()
                .filter(candidate -> candidate.schedule().header().nodes() == 3)
                .map(ReductionsTest::lines)
                .collect(Collectors.toSet());
    }

    @Test
    void eventsAreGivenToAnAdditionalNode() {
        Set<String> texts = wider(ReductionsTest.NODES);
        contains(texts, "boot n1; boot n2; fire n2 T #1; boot n3; fire n3 T #2", "booted there");
        contains(texts, "boot n3; boot n1; boot n2; fire n2 T #1; fire n3 T #2", "booted at first");
    }

    @Test
    void noClusterBecomesLargerThanItWasOrHasNodesOfUnknownNames() {
        assertEquals(Set.of(), wider(List.of("n1", "n2")));
        assertEquals(Set.of(), wider(List.of("a", "b", "c")));
    }
}

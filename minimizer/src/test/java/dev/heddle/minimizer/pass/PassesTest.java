package dev.heddle.minimizer.pass;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Mutation;
import dev.heddle.minimizer.Pass;
import dev.heddle.minimizer.Proposals;
import dev.heddle.minimizer.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PassesTest {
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
                steps);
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

    static List<Candidate> all(Pass pass, Execution execution, Rng order) {
        List<Candidate> candidates = new ArrayList<>();
        Proposals proposals = pass.propose(execution, order);
        for (Candidate c = proposals.next(); c != null; c = proposals.next()) {
            candidates.add(c);
        }
        return candidates;
    }

    static String lines(Candidate candidate) {
        return candidate.schedule().events().stream().map(Event::line).collect(Collectors.joining("; "));
    }

    static Set<String> texts(Pass pass) {
        return all(pass, EXPLANATION, null).stream().map(PassesTest::lines).collect(Collectors.toSet());
    }

    @Test
    void theOnlyEarlierRoundIsRemovedOnce() {
        Execution rounds = execution("at 1s crash n1", "at 2s settle 1s", "at 9s next round", "at 10s crash n2");
        assertEquals(List.of("at 2s crash n2", "at 10s crash n2"),
                all(new WholeRounds(), rounds, null).stream().map(PassesTest::lines).toList());
    }

    @Test
    void eachKindOfFaultIsRemovedAsAWhole() {
        Execution mixed =
                execution("at 1s pause n1 1s", "at 2s crash n1", "at 3s pause n2 1s", "at 4s recover n1", "at 5s end");
        assertEquals(List.of("at 2s crash n1; at 4s recover n1; at 5s end",
                "at 1s pause n1 1s; at 3s pause n2 1s; at 4s recover n1; at 5s end"),
                all(new WholeKinds(), mixed, null).stream().map(PassesTest::lines).toList());
    }

    @Test
    void singlesTryEveryEventAndEveryFaultWithItsEndInWhateverOrder() {
        List<Event> events = EXPLANATION.events();
        for (Rng order : new Rng[] {null, new Rng(1), new Rng(2), new Rng(3), new Rng(4)}) {
            Set<List<Event>> tried = all(new Singles(), EXPLANATION, order).stream()
                    .map(c -> c.schedule().events())
                    .collect(Collectors.toSet());
            for (int i = 0; i < events.size(); i++) {
                assertTrue(tried.contains(without(events, i, i)), "event " + i);
            }
            assertTrue(tried.contains(without(events, 4, 8)), "crash and recovery");
        }
    }

    @Test
    void sweepSkipsNoEventAfterAnAcceptance() {
        for (int seed = 0; seed < 20; seed++) {
            Proposals proposals = new Singles().propose(EXPLANATION, new Rng(seed));
            List<Event> current = EXPLANATION.events();
            Set<Event> removed = new HashSet<>();
            int indices = 0;
            for (Candidate c = proposals.next(); c != null; c = proposals.next()) {
                List<Event> gone = new ArrayList<>(current);
                gone.removeAll(c.schedule().events());
                indices += removed.addAll(gone) ? 1 : 0;
                if (indices >= 4 && gone.size() == 1 && current.size() == EXPLANATION.events().size()) {
                    int index = current.indexOf(gone.get(0));
                    current = c.schedule().events();
                    List<Step> steps = new ArrayList<>(EXPLANATION.steps());
                    steps.remove(index);
                    proposals.accepted(
                            new Execution(EXPLANATION.nodes(), c.schedule(), EXPLANATION.violation(), steps));
                }
            }
            assertEquals(Set.copyOf(EXPLANATION.events()), removed, "seed " + seed);
        }
    }

    private static List<Event> without(List<Event> events, int one, int other) {
        return IntStream.range(0, events.size()).filter(i -> i != one && i != other).mapToObj(events::get).toList();
    }

    @Test
    void removesANodeWithItsEventsAndRenamesTheLastNode() {
        Candidate candidate = all(new FewerNodes(), EXPLANATION, null).get(6);
        assertEquals(2, candidate.schedule().header().nodes());
        assertEquals("boot n2; boot n1; fire n1 T #1; crash n1; fire n2 T #1; deliver n2 -> n1 A #1; recover n1",
                lines(candidate));
    }

    @Test
    void removesTwoNodesAtOnceAndRenamesTheLastNode() {
        Set<String> texts = texts(new FewerNodes());
        assertTrue(texts.contains("boot n1; fire n1 T #1; crash n1; recover n1"), texts.toString());
    }

    @Test
    void eventsMoveNextToOthersOfTheirNode() {
        assertTrue(texts(new GroupByNode()).contains(
                "boot n1; boot n2; boot n3; fire n3 T #1; crash n3; fire n2 T #1; deliver n2 -> n3 A #1;"
                        + " recover n3; deliver n2 -> n1 A #1; deliver n1 -> n2 B #1; deliver n2 -> n1 C #1"));
    }

    @Test
    void twoEventsOfANodeMoveInOppositeDirections() {
        Execution mixed = execution("boot n1 @n1", "boot n2 @n2", "fire n1 A #1 @n1", "fire n1 B #1 @n1",
                "crash n2 @n2", "crash n1 @n1");
        assertTrue(all(new GroupByNode(), mixed, null).stream().map(PassesTest::lines)
                .anyMatch("boot n1; fire n1 A #1; boot n2; crash n2; fire n1 B #1; crash n1"::equals));
    }

    @Test
    void nodesAreNamedInTheOrderInWhichTheyAct() {
        assertEquals(
                "boot n1; boot n2; boot n3; fire n1 T #1; crash n1; fire n2 T #1; deliver n2 -> n1 A #1;"
                        + " deliver n2 -> n3 A #1; recover n1; deliver n3 -> n2 B #1; deliver n2 -> n3 C #1",
                lines(all(new NodeNames(), EXPLANATION, null).get(0)));
    }

    @Test
    void chunksCoverEverything() {
        List<Candidate> candidates = all(Chunks.removed(), EXPLANATION, null);
        for (Event event : EXPLANATION.events()) {
            assertTrue(candidates.stream().anyMatch(c -> !c.schedule().events().contains(event)), event.toString());
        }
    }

    @Test
    void chunksKeepTheEndOfASchedule() {
        Execution timed = execution("at 1s crash n1", "at 2s crash n2", "at 3s crash n3", "at 4s end");
        assertEquals("at 1s crash n1; at 2s crash n2; at 4s end", lines(all(Chunks.removed(), timed, null).get(0)));
    }

    @Test
    void onlyLongExecutionsArePostponed() {
        int size = EXPLANATION.events().size();
        assertEquals(List.of(), all(Chunks.postponed(size + 1), EXPLANATION, null));
        List<Candidate> candidates = all(Chunks.postponed(size), EXPLANATION, null);
        assertEquals(all(Chunks.removed(), EXPLANATION, null).size(), 2 * candidates.size());
        assertTrue(candidates.stream().allMatch(c -> c.matching() == Matching.IN_TURN));
    }

    @Test
    void recoveryPhaseIsRemovedOrReplacedByAHeal() {
        Execution chosen = execution("boot n1 @n1", "settle 10s");
        Execution settled = new Execution(chosen.nodes(), chosen.schedule(), chosen.violation(), chosen.steps(),
                List.of(Faults.VOCABULARY.parse("fire n1 T #1")), 3);
        assertEquals(
                List.of("boot n1; fire n1 T #1", "boot n1; heal all; fire n1 T #1"),
                all(new NoRecoveryPhase(), settled, null).stream().map(PassesTest::lines).toList());
        assertEquals(List.of(), all(new NoRecoveryPhase(), EXPLANATION, null));
    }

    static Set<String> changed(Mutation mutation) {
        Rng rng = new Rng(1);
        return IntStream.range(0, 10_000)
                .mapToObj(i -> lines(mutation.mutate(EXPLANATION, rng)))
                .collect(Collectors.toSet());
    }

    @Test
    void mutationsOfAnEmptyExecutionAreEmpty() {
        Execution nothing = execution();
        Mutation detour = Passes.all(Set.of()).apply(EXPLANATION).mutation();
        Rng rng = new Rng(1);
        for (int i = 0; i < 200; i++) {
            assertEquals(List.of(), detour.mutate(nothing, rng).schedule().events());
        }
    }
}

package dev.heddle.runner.suite;

import dev.heddle.harness.search.interleaving.ChoicePoints;
import dev.heddle.harness.search.strategy.ChoicePointsByTest;
import dev.heddle.harness.world.thread.LoopThrottle;
import dev.heddle.system.suite.TestSelection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The profile of a class's default schedule, which guides the search. Other executions are not profiled, because a
 * schedule would then depend on which worker runs it.
 *
 * @param shared the variables that several threads access
 * @param byTest the choice points in the order of the tests
 * @param afterTests the choice points of the code that runs after the last test
 * @param throttle the loops that the search throttles
 */
record ClassChoicePoints(Set<String> shared, Map<String, ChoicePoints> byTest, ChoicePoints afterTests,
        LoopThrottle.Mode throttle) {
    static final ClassChoicePoints NONE =
            new ClassChoicePoints(Set.of(), Map.of(), new ChoicePoints(), LoopThrottle.Mode.LONG_LOOPS);

    static ClassChoicePoints of(Set<String> shared, List<String> tests, ChoicePointsByTest pointsByTest,
            LoopThrottle throttle) {
        Map<String, ChoicePoints> byTest = new LinkedHashMap<>();
        tests.forEach(test -> byTest.put(test, pointsByTest.of(byTest.size())));
        return new ClassChoicePoints(Set.copyOf(shared), byTest, pointsByTest.of(tests.size()), throttle.nextMode());
    }

    /** Returns the choice points for an execution that runs only the selected tests. */
    List<ChoicePoints> of(TestSelection selection) {
        return Stream.concat(byTest.keySet().stream().filter(selection::includes).map(byTest::get),
                Stream.of(afterTests)).toList();
    }
}

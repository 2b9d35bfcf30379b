package dev.heddle.runner.suite;

import dev.heddle.harness.search.interleaving.Survey;
import dev.heddle.harness.search.strategy.Surveys;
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
 * @param byTest the surveys in the order of the tests
 * @param afterTests the survey of the code that runs after the last test
 * @param throttle the loops that the search throttles
 */
record ClassSurvey(Set<String> shared, Map<String, Survey> byTest, Survey afterTests, LoopThrottle.Mode throttle) {
    static final ClassSurvey NONE = new ClassSurvey(Set.of(), Map.of(), new Survey(), LoopThrottle.Mode.LONG_LOOPS);

    static ClassSurvey of(Set<String> shared, List<String> tests, Surveys surveys, LoopThrottle throttle) {
        Map<String, Survey> byTest = new LinkedHashMap<>();
        tests.forEach(test -> byTest.put(test, surveys.of(byTest.size())));
        return new ClassSurvey(Set.copyOf(shared), byTest, surveys.of(tests.size()), throttle.nextMode());
    }

    /** Returns the surveys for an execution that runs only the selected tests. */
    List<Survey> of(TestSelection selection) {
        return Stream.concat(byTest.keySet().stream().filter(selection::includes).map(byTest::get),
                Stream.of(afterTests)).toList();
    }
}

package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.JobQueue.Order;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SearchPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The order of the work for a survey, the trials that follow from it, random executions and a last batch. */
class JobQueueTest {
    private static final List<String> NAMES = List.of("survey", "trials", "random", "last");
    private static final int REQUIRED_BATCHES = 2;

    private boolean isSurveyed;
    private long randomWaitsBelow;

    private final Planner survey = new FakePlanner(1, number -> Optional.empty(), number -> Priority.OPTIONAL);
    private final Planner trials = new FakePlanner(Long.MAX_VALUE,
            number -> isSurveyed ? Optional.empty() : Optional.of(new Prerequisite.FirstBatchOf(survey)),
            number -> isSurveyed && number < REQUIRED_BATCHES ? Priority.REQUIRED : Priority.OPTIONAL);
    private final Planner random = new FakePlanner(Long.MAX_VALUE,
            number -> number < randomWaitsBelow ? Optional.empty()
                    : Optional.of(new Prerequisite.OwnBatchesBelow(randomWaitsBelow)),
            number -> Priority.RANDOM_EXECUTION);
    private final Planner last = new FakePlanner(1,
            number -> number == 0 ? Optional.of(new Prerequisite.AllEarlierBatches()) : Optional.empty(),
            number -> Priority.OPTIONAL);

    private record FakePlanner(long batches, LongFunction<Optional<Prerequisite>> prerequisites,
            LongFunction<Priority> priorities) implements Planner {
        @Override
        public Optional<Batch<?>> batch(long number) {
            Batch<?> batch =
                    Batch.of(SearchPhase.EXPLORING, "", (context, trial) -> Attempt.of(trial, TrialStatus.PASSED));
            return number < batches ? Optional.of(batch) : Optional.empty();
        }

        @Override
        public Optional<Prerequisite> prerequisite(long number) {
            return prerequisites.apply(number);
        }

        @Override
        public Priority priority(long number) {
            return priorities.apply(number);
        }
    }

    private JobQueue queue(Order order, long... numbers) {
        LongSupplier source = LongStream.concat(LongStream.of(numbers), LongStream.of(-1)).iterator()::nextLong;
        return new JobQueue(source, () -> List.of(survey, trials, random, last), () -> order);
    }

    private static String nameOf(Job job) {
        return NAMES.get(job.id().planner()) + " " + job.id().number() + (job.isOwn() ? "" : " again");
    }

    /** Runs all jobs on one worker. */
    private List<String> drain(JobQueue jobs, boolean surveySucceeds) throws InterruptedException {
        List<String> order = new ArrayList<>();
        for (Optional<Job> next = jobs.take(); next.isPresent(); next = jobs.take()) {
            order.add(nameOf(next.get()));
            isSurveyed |= surveySucceeds && next.get().id().planner() == 0;
            jobs.finish(next.get(), next.get().priority() == Priority.RANDOM_EXECUTION ? 100 : 90);
        }
        return order;
    }

    @Test
    void withoutATimeLimitTheBatchesRunInTheirOrder() throws InterruptedException {
        assertEquals(List.of("survey 0", "trials 0", "random 0", "last 0", "trials 1", "random 1"),
                drain(queue(Order.BY_NUMBER, 0, 1), true));
    }

    @Test
    void underATimeLimitRandomExecutionsWaitForTheRequiredTrials() throws InterruptedException {
        assertEquals(
                List.of("survey 0", "trials 0", "trials 1", "random 0", "last 0", "random 1", "trials 2", "random 2"),
                drain(queue(Order.URGENT_FIRST, 0, 1, 2), true));
    }

    @Test
    void withReplicasRandomExecutionsStayAheadOfThePlannedSteps() throws InterruptedException {
        assertEquals(List.of("random 0", "survey 0", "random 1", "trials 0", "random 2", "trials 1", "random 3"),
                drain(queue(Order.HALF_RANDOM, 0, 1, 2, 3), true).subList(0, 7));
    }

    @Test
    void aShardRepeatsTheSurveyOnce() throws InterruptedException {
        assertEquals(List.of("survey 0 again", "trials 1", "random 1", "trials 3", "random 3"),
                drain(queue(Order.BY_NUMBER, 1, 3), true));
    }

    @Test
    void aBatchIsLeftOutIfItsInputIsCancelledAgain() throws InterruptedException {
        assertEquals(List.of("survey 0 again", "random 1"), drain(queue(Order.BY_NUMBER, 1), false));
    }

    @Test
    void otherWorkersNeitherWaitForTheSurveyNorRepeatIt() throws InterruptedException {
        JobQueue jobs = queue(Order.URGENT_FIRST, 0, 1, 2);
        Job running = jobs.take().orElseThrow();
        assertEquals("random 0", nameOf(jobs.take().orElseThrow()));
        assertEquals("random 1", nameOf(jobs.take().orElseThrow()));

        isSurveyed = true;
        jobs.finish(running.id());

        assertEquals("trials 0", nameOf(jobs.take().orElseThrow()));
    }

    @Test
    void otherWorkOvertakesARandomExecutionThatWaitsForEarlierOnes() throws InterruptedException {
        isSurveyed = true;
        randomWaitsBelow = 2;
        JobQueue jobs = queue(Order.BY_NUMBER, 1, 2);
        jobs.finish(jobs.take().orElseThrow().id());
        Job running = jobs.take().orElseThrow();
        assertEquals("trials 2", nameOf(jobs.take().orElseThrow()));

        jobs.finish(running.id());

        assertEquals("random 2", nameOf(jobs.take().orElseThrow()));
    }
}

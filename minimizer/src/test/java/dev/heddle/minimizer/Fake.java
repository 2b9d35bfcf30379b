package dev.heddle.minimizer;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/** An experiment that is a plain function from events to a violation, or null. */
public final class Fake implements Experiment {
    private final Function<List<Event>, Violation> violation;
    private final BiFunction<Header, Long, List<Event>> random;
    private int runs;

    public Fake(Function<List<Event>, Violation> violation) {
        this(violation, (header, number) -> List.of());
    }

    /** @param random returns the events of a random execution by its target and its number */
    public Fake(Function<List<Event>, Violation> violation, BiFunction<Header, Long, List<Event>> random) {
        this.violation = violation;
        this.random = random;
    }

    /** Returns a schedule that sends commands with the given numbers to n1. */
    public static Schedule commands(int... numbers) {
        return new Schedule(
                Header.of("fake", 1, 7), IntStream.of(numbers).mapToObj(Fake::command).toList());
    }

    public static Event command(int number) {
        return new Command("c1", "n1", "x" + number);
    }

    /** Returns the numbers of the commands among the events. */
    public static List<Integer> numbers(List<Event> events) {
        return events.stream().filter(Command.class::isInstance).map(event -> ((Command) event).text())
                .map(text -> Integer.valueOf(text.substring(1))).toList();
    }

    public static Violation violation(String id) {
        return Violation.of(id, List.of("n1"), "broken");
    }

    public int runs() {
        return runs;
    }

    @Override
    public Execution run(Candidate candidate) {
        runs++;
        Violation met = violation.apply(candidate.schedule().events());
        return met == null ? null : execution(candidate.schedule(), met);
    }

    @Override
    public Execution runRandom(Header header, long number) {
        return run(new Candidate(new Schedule(header, random.apply(header, number)), Matching.EQUAL));
    }

    public static Execution execution(Schedule schedule, Violation met) {
        return new Execution(
                IntStream.rangeClosed(1, schedule.header().nodes()).mapToObj(n -> "n" + n).toList(), schedule, met,
                schedule.events().stream().map(e -> new Step(null, -1, List.of())).toList(), List.of(),
                schedule.events().size());
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}

package dev.heddle.minimizer;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Minimizers of numbered commands, in which a predicate decides the violation. */
final class FakeMinimizers {
    static final Violation WANTED = Fake.violation("wanted");
    static final Violation OTHER = Fake.violation("other");
    static final long NO_TIME_LIMIT = Long.MAX_VALUE;

    static final Function<List<Event>, Violation> THREE_AND_SEVENTY =
            when(numbers -> numbers.contains(3) && numbers.contains(70));

    private FakeMinimizers() {}

    static Function<List<Event>, Violation> when(Function<List<Integer>, Boolean> bad) {
        return events -> bad.apply(Fake.numbers(events)) ? WANTED : null;
    }

    static Minimizer minimizer(Function<List<Event>, Violation> predicate) {
        return new Minimizer(() -> new Fake(predicate), MinimizerOptions.DEFAULT, MinimizerListener.NONE);
    }

    static Schedule first(int count) {
        return Fake.commands(IntStream.range(0, count).toArray());
    }
}

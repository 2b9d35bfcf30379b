package dev.heddle.system.command;

import dev.heddle.api.RandomSource;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.system.codec.CommandText;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The classes that a schedule's commands may name. Creating an object runs the code of its class, and a schedule
 * may come from an untrusted source, so only the classes of the scenario's own commands are allowed.
 *
 * <p>They are learned from samples that are the same in every JVM. A search is restricted to the same classes as a
 * replay, so that it cannot save a schedule that a replay would reject.
 */
final class CommandClasses {
    /** The sampling limits for each kind of command. */
    private static final int MAX_SAMPLES = 500;
    private static final int MAX_CHARACTERS = 200_000;

    private final Set<Class<?>> ofCommands = ConcurrentHashMap.newKeySet();
    /** The classes allowed in probes and queries, which a replay regenerates because schedules omit them. */
    private final Set<Class<?>> ofQueries = ConcurrentHashMap.newKeySet();

    /** Allows a class in commands, with its permitted subclasses. */
    void allow(Class<?> type) {
        boolean isNew = ofCommands.add(type);
        if (isNew && type.isSealed()) {
            List.of(type.getPermittedSubclasses()).forEach(this::allow);
        }
    }

    void allowInQueries(Class<?> type) {
        ofQueries.add(type);
    }

    /** Allows the classes in the commands that a function creates. */
    void sample(Function<RandomSource, Object> command, CommandText texts) {
        CommandText learning = texts.checking(this::allow);
        long characters = 0;
        for (int i = 0; i < MAX_SAMPLES && characters < MAX_CHARACTERS; i++) {
            try {
                Object sample = command.apply(new EdgeSource(new SeededSource(new Rng(i), i)));
                characters += learning.write(sample).length();
            } catch (RuntimeException | AssertionError unusable) {
                // Ignore the error: a search may never generate these values, and reports the error itself if it does.
            }
        }
    }

    /** @throws IllegalArgumentException if commands may not contain the class */
    void requireInCommands(Class<?> type) {
        if (!ofCommands.contains(type)) {
            throw new IllegalArgumentException(type.getName() + " is not one of the scenario's command classes;"
                    + " if clients may send it, add it with commandClasses");
        }
    }

    /** @throws IllegalArgumentException if neither commands nor queries may contain the class */
    void requireKnown(Class<?> type) {
        if (!ofQueries.contains(type)) {
            requireInCommands(type);
        }
    }

    /**
     * A random source that makes rare commands common: random yes-or-no choices have even odds, and the bounds of a
     * range are favored.
     */
    private record EdgeSource(RandomSource uniform) implements RandomSource {
        private static final double BOUND_PROBABILITY = 0.25;

        @Override
        public int between(int low, int high) {
            int inRange = uniform.between(low, high);
            return uniform.chance(BOUND_PROBABILITY) ? uniform.oneOf(low, high) : inRange;
        }

        @Override
        public boolean chance(double probability) {
            return uniform.chance(probability > 0 && probability < 1 ? 0.5 : probability);
        }

        @Override
        public int number() {
            return uniform.number();
        }
    }
}

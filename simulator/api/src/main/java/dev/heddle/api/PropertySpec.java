package dev.heddle.api;

import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The descriptions of properties. They are public only for Heddle itself; scenarios use {@link Property}. */
@Experimental
public final class PropertySpec {
    private PropertySpec() {}

    /** The properties without parameters. */
    public enum Simple implements Property {
        CLIENT_ASSERTIONS, REPLIES_TO_EACH_COMMAND, NO_DEAD_LETTERS, NO_UNHANDLED_MESSAGES, REPLIES_ARE_DURABLE,
        STATE_SURVIVES_RESTART
    }

    /**
     * A condition on the states of the nodes.
     *
     * @param monitor creates the monitor state of an execution; null if the condition has none
     */
    public record Condition(@Nullable Supplier<?> monitor, BiPredicate<Object, States> test) {
        Condition(Predicate<States> test) {
            this(null, (none, states) -> test.test(states));
        }

        @SuppressWarnings("unchecked")
        static <M> Condition of(Supplier<M> monitor, BiPredicate<M, States> test) {
            return new Condition(monitor, (BiPredicate<Object, States>) test);
        }
    }

    /** A property with a deadline, for which executions get a recovery phase. */
    public record Within(Duration deadline, Property property) implements Property {
        public Within {
            ScenarioSpec.deadline("within", deadline);
        }
    }

    public record Always(String id, Condition condition) implements Property {}

    public record Eventually(String id, Condition condition) implements Property {}

    public record Sometimes(String id, Predicate<States> situation) implements Property {}

    public record RepliesAgain(BiFunction<RandomSource, Client, ?> probe) implements Property {}

    /** @param serves null if every reply other than an error counts */
    public record Available(Duration limit, @Nullable Predicate<Object> serves) implements Property {}

    /** @param serves null if every reply counts that is no error and does not shed the request */
    public record RecoversUnderLoad(Duration deadline, Duration timeout,
            @Nullable Predicate<Object> serves) implements Property {
        public RecoversUnderLoad {
            ScenarioSpec.deadline("within", deadline);
            if (ScenarioSpec.deadline("timeout", timeout).isZero()) {
                throw new IllegalArgumentException("recoversUnderLoad: the timeout must be positive");
            }
        }
    }

    public record CommandsSurvive(ReadBack.Acknowledgements acknowledgements) implements Property {}

    /** @param reporter the service through which the adapter reports */
    public record OfRaft(Service<?> reporter, Duration catchUp) implements Property {}

    public record LeakLimit(int allowed) implements Property {}

    /** A sequential model with its options, which are null unless the scenario has set them. */
    public static final class Model<S> implements Property.Linearizable {
        public final S initial;
        public final SequentialModel<S> steps;
        public @Nullable Predicate<Object> refusal;
        public @Nullable Predicate<Object> unknown;
        public @Nullable Predicate<Object> reads;
        public @Nullable Integer bound;
        public boolean repetitions;

        Model(S initial, SequentialModel<S> steps) {
            this.initial = initial;
            this.steps = steps;
        }

        @Override
        public Linearizable replies(Predicate<Object> isRefusal, Predicate<Object> isUnknown) {
            refusal = isRefusal;
            unknown = isUnknown;
            return this;
        }

        @Override
        public Linearizable readOnly(Predicate<Object> isRead) {
            reads = isRead;
            return this;
        }

        @Override
        public Linearizable allowRepetitions() {
            repetitions = true;
            return this;
        }

        @Override
        public Linearizable maxSteps(int applications) {
            bound = applications;
            return this;
        }
    }
}

package dev.heddle.api.internal;

import dev.heddle.api.Property;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.invariants.linearizability.Answers;
import dev.heddle.invariants.linearizability.Linearizability;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The property of {@link Property#linearizable}. */
public record ModelProperty(Function<Definition, Linearizability<?>> invariant)
        implements Property.Linearizable, DefinedProperty {

    @Override
    public Invariant in(Definition scenario) {
        return invariant.apply(scenario);
    }

    @Override
    public Linearizable withAnswers(Predicate<Object> refusal, Predicate<Object> unknown) {
        return with(own -> own.withAnswers(reply -> refusal.test(KeptAnswer.in(reply)) ? Answers.Meaning.REFUSAL
                : unknown.test(KeptAnswer.in(reply)) ? Answers.Meaning.UNKNOWN : Answers.Meaning.RESULT));
    }

    @Override
    public Linearizable withReads(Predicate<Object> reads) {
        return new ModelProperty(scenario -> invariant.apply(scenario)
                .withReads(command -> reads.test(scenario.commands.command(command))));
    }

    @Override
    public Linearizable withRepetitions() {
        return with(Linearizability::withRepetitions);
    }

    @Override
    public Linearizable withBound(int steps) {
        return with(own -> own.withBound(steps));
    }

    private Linearizable with(UnaryOperator<Linearizability<?>> change) {
        return new ModelProperty(invariant.andThen(change));
    }
}

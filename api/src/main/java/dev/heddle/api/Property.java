package dev.heddle.api;

import dev.heddle.api.internal.AcknowledgedCommands;
import dev.heddle.api.internal.Availability;
import dev.heddle.api.internal.DefinedProperty;
import dev.heddle.api.internal.KeptAnswer;
import dev.heddle.api.internal.ModelProperty;
import dev.heddle.api.internal.ModelSpec;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.invariants.linearizability.Linearizability;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A ready-made property, to pass to {@link Scenario#check}. {@code Actors} has those of clusters. Only these factories
 * may implement this interface.
 *
 * <p>All times are virtual. A property with a time gives every execution a {@linkplain Scenario#settles fair end}, and
 * its factory throws an {@link IllegalArgumentException} if that time is negative or too long: 12 days are always
 * allowed. An answer is an <i>error</i> if it is an HTTP status from 500 on, an exception, or an actor library's
 * failure with an exception.
 */
public interface Property {
    /**
     * Returns {@code no-progress}: every command of a client is answered. It is checked in executions without faults.
     * An error counts as an answer, but if all answers are errors, the search reports the property as not checked.
     *
     * @param within the time that the last answer may take
     */
    static Property answersEachCommand(Duration within) {
        return DefinedProperty.within(within, scenario -> GeneralInvariants.eachCommandAnswered());
    }

    /**
     * Returns {@code no-progress}: after all faults have ended, a command is answered, and not with an error.
     *
     * @param within the time that the system needs to recover and to answer
     * @param command makes a command that a healthy system answers
     */
    static Property answersAgain(Duration within, Function<Draws, ?> command) {
        return answersAgain(within, (rng, client) -> command.apply(rng));
    }

    /** Like {@link #answersAgain(Duration, Function)}, for a command that contains a reply address. */
    static Property answersAgain(Duration within, BiFunction<Draws, Client, ?> command) {
        return DefinedProperty.within(within, scenario -> {
            scenario.clientCommands().probe(command);
            return GeneralInvariants.noProgress(answer -> true);
        });
    }

    /**
     * Returns {@code available}: after all faults have ended, each distinct command of the execution is sent again, and
     * must be answered, and not with an error. So every command must have an answer, and be harmless to repeat. A
     * cluster whose majority is healthy must also run its singletons.
     *
     * @param within the time that the system needs to recover from a fault, and that an answer may take
     */
    static Property staysAvailable(Duration within) {
        return DefinedProperty.within(
                within.multipliedBy(2), scenario -> new Availability(scenario, within, answer -> !answer.error()));
    }

    /**
     * Like {@link #staysAvailable(Duration)}, with your own choice of the answers that count.
     *
     * @param serves gets an answer, such as an {@link HttpAnswer}, and returns true if the command was served
     */
    static Property staysAvailable(Duration within, Predicate<Object> serves) {
        return DefinedProperty.within(within.multipliedBy(2), scenario -> new Availability(scenario, within,
                answer -> KeptAnswer.isAbsent(answer.reply()) ? !answer.error()
                        : serves.test(KeptAnswer.in(answer.reply()))));
    }

    /**
     * Returns {@code acknowledged-commands-survive}: after all faults have ended, clients can read back the effect of
     * every command that was acknowledged.
     *
     * @param within the time that the system needs to recover; the queries then get the same time again
     */
    static Property acknowledgedCommandsSurvive(Duration within, ReadBack.Acknowledgements acknowledgements) {
        return DefinedProperty.within(
                within.multipliedBy(2), scenario -> AcknowledgedCommands.in(scenario, acknowledgements));
    }

    /**
     * Returns {@code linearizability}: clients are answered as if there were one copy of the data, which handles one
     * command after the other.
     *
     * @param initial the state of the data before the first command, of an immutable type with {@code equals}
     */
    static <S> Linearizable linearizable(S initial, SequentialModel<S> model) {
        return new ModelProperty(scenario -> Linearizability.of(new ModelSpec<>(scenario, initial, model)));
    }

    /**
     * Returns {@code no-leaks}: commands leave no actors, threads, timers, connections or waiting messages behind.
     * Resources that existed before the first command do not count, and those that one step creates, such as the
     * threads of a pool, count as one.
     *
     * @param within the time in which the system cleans up, which must exceed its timeouts
     * @param allowed the number of resources that one node may keep from each place in the code, such as one actor for
     *     each customer of the scenario
     * @throws IllegalArgumentException if {@code allowed} is negative
     */
    static Property noLeaks(Duration within, int allowed) {
        if (allowed < 0) {
            throw new IllegalArgumentException("noLeaks: the allowed number must not be negative, was " + allowed);
        }
        return DefinedProperty.within(within, scenario -> GeneralInvariants.noLeaks(allowed));
    }

    /** Returns {@code no-dead-letters}: no message is sent to an actor that has stopped or never existed. */
    static Property noDeadLetters() {
        return DefinedProperty.of(GeneralInvariants.noDeadLetters());
    }

    /** Returns {@code no-unhandled-messages}: every actor handles the messages that it receives. */
    static Property noUnhandledMessages() {
        return DefinedProperty.of(GeneralInvariants.noUnhandledMessages());
    }

    /**
     * Returns {@code answers-are-durable}: if a handler persists events and answers a client, those events are not
     * lost.
     */
    static Property answersAreDurable() {
        return DefinedProperty.of(GeneralInvariants.answersAreDurable());
    }

    /**
     * Returns {@code state-survives-restart}: a node's persistent actor recovers the state that it had before a crash.
     * Needs nodes that are actors.
     */
    static Property stateSurvivesRestart() {
        return DefinedProperty.of(GeneralInvariants.stateSurvivesRestart());
    }

    /** The property {@code linearizability}. Its methods return changed copies. */
    interface Linearizable extends Property {
        /**
         * Declares the answers that are not the result of their command. The model does not get them.
         *
         * @param refusal accepts the answers which say that the command had no effect
         * @param unknown accepts the answers which leave its effect open, such as a timeout
         */
        Linearizable withAnswers(Predicate<Object> refusal, Predicate<Object> unknown);

        /** Declares the commands that change nothing, which makes the check faster. */
        Linearizable withReads(Predicate<Object> reads);

        /** Allows the system to carry out a repeated command twice. */
        Linearizable withRepetitions();

        /** Sets the number of applications of the model after which a check is left undecided; 100,000 by default. */
        Linearizable withBound(int steps);
    }
}

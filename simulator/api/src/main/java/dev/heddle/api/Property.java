package dev.heddle.api;

import dev.heddle.api.PropertySpec.Simple;
import dev.heddle.api.PropertySpec.Within;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A ready-made property, to pass to {@link Scenario#check}. {@code Actors} provides the cluster properties. Only these
 * factories may implement this interface.
 *
 * <p>All times are in simulated time. A property with a deadline gives every execution a {@linkplain
 * Scenario#recoversWithin recovery phase}, and its factory throws an {@link IllegalArgumentException} if the deadline
 * is negative or too long: up to 12 days is always allowed. A reply is an <i>error</i> if it is an HTTP status of 500
 * or above, an exception, or an actor library's failure message that wraps an exception.
 */
public interface Property extends ActorScenario.ActorProperty, ProcessScenario.ProcessProperty {
    /** The properties that are checked unless they are skipped. docs/reference/properties.md describes them. */
    enum BuiltIn {
        NO_UNCAUGHT_EXCEPTION, NO_DEADLOCK, NO_DATA_RACE, NO_CHANGED_MESSAGE, ONE_SINGLETON, ONE_ENTITY;

        /** Returns the command-line name, such as {@code no-deadlock}. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * Returns {@code no-progress}: every client command receives a reply, unless a fault may have lost or blocked it.
     * That is judged by node: the fault must hit the receiver, or a node in direct or indirect contact with it. In a
     * cluster, the five minutes after a disruption are excused too. A call that fails with an error is no excuse.
     * An error counts as a reply, but if all replies are errors, the search reports the property as not checked.
     *
     * @param within the time allowed for the last reply
     */
    static Property repliesToEachCommand(Duration within) {
        return new Within(within, Simple.REPLIES_TO_EACH_COMMAND);
    }

    /**
     * Returns {@code no-progress}: after all faults have ended, a command receives a non-error reply.
     *
     * @param within the time that the system needs to recover and reply
     * @param command creates a command that a healthy system answers
     */
    static Property repliesAgain(Duration within, Function<RandomSource, ?> command) {
        return repliesAgain(within, (rng, client) -> command.apply(rng));
    }

    /** Like {@link #repliesAgain(Duration, Function)}, for a command that contains a reply address. */
    static Property repliesAgain(Duration within, BiFunction<RandomSource, Client, ?> command) {
        return new Within(within, new PropertySpec.RepliesAgain(command));
    }

    /**
     * Returns {@code available}: after all faults have ended, each distinct command in the execution is sent again to
     * each ready node that may receive it, and must get a non-error reply. Every command must therefore produce a reply
     * and be safe to repeat. A {@linkplain Scenario#followersRefuseWith follower's refusal} counts if another node
     * serves the command. A cluster whose majority is healthy must also run its singletons.
     *
     * @param within the time that the system needs to recover from a fault, and the time allowed for a reply
     */
    static Property staysAvailable(Duration within) {
        return new Within(within.multipliedBy(2), new PropertySpec.Available(within, null));
    }

    /**
     * Like {@link #staysAvailable(Duration)}, but lets you choose which replies count.
     *
     * @param serves takes a reply, such as an {@link HttpReply}, and returns true if the command was served
     */
    static Property staysAvailable(Duration within, Predicate<Object> serves) {
        return new Within(within.multipliedBy(2), new PropertySpec.Available(within, serves));
    }

    /**
     * Returns {@code recovers-under-load}: after faults under the scenario's {@linkplain Scenario#load load}, the share
     * of timely, successful replies returns to where it was. Shedding load during a fault is correct. Every scenario
     * with a load has this property, by default with a deadline of two minutes and a timeout of five seconds.
     *
     * <p>A reply is successful unless it is an error, the HTTP status 408 or 429, or a kind of message that is
     * much more frequent than without faults, such as a {@code Busy} that never occurred before.
     *
     * @param within the time after the last fault by which the system must serve its load again
     * @param timeout the time after which a reply is of no use to its client
     */
    static Property recoversUnderLoad(Duration within, Duration timeout) {
        return new PropertySpec.RecoversUnderLoad(within, timeout, null);
    }

    /**
     * Like {@link #recoversUnderLoad(Duration, Duration)}, but lets you choose which replies count.
     *
     * @param serves takes a reply, such as an {@link HttpReply}, and returns true if the request was served
     */
    static Property recoversUnderLoad(Duration within, Duration timeout, Predicate<Object> serves) {
        return new PropertySpec.RecoversUnderLoad(within, timeout, serves);
    }

    /**
     * Returns {@code acknowledged-commands-survive}: after all faults have ended, clients can read back the effect of
     * every command that was acknowledged.
     *
     * @param within the time that the system needs to recover; the queries are then allowed the same amount of time
     */
    static Property acknowledgedCommandsSurvive(Duration within, ReadBack.Acknowledgements acknowledgements) {
        return new Within(within.multipliedBy(2), new PropertySpec.CommandsSurvive(acknowledgements));
    }

    /**
     * Returns {@code linearizability}: clients receive replies as if a single copy of the data handled one command at a
     * time.
     *
     * @param initial the state of the data before the first command; must be of an immutable type with {@code equals}
     */
    static <S> Linearizable linearizable(S initial, SequentialModel<S> model) {
        return new PropertySpec.Model<>(initial, model);
    }

    /**
     * Returns {@code no-leaks}: commands leave no actors, threads, timers, connections or pending messages behind.
     * Resources that existed before the first command do not count, and those created in a single step, such as a
     * pool's threads, count as one.
     *
     * @param within the time the system needs to clean up, which must exceed its timeouts
     * @param allowed the number of resources that one node may keep per source location, such as one actor per customer
     *     in the scenario
     * @throws IllegalArgumentException if {@code allowed} is negative
     */
    static Property noLeaks(Duration within, int allowed) {
        if (allowed < 0) {
            throw new IllegalArgumentException("noLeaks: the limit must not be negative, was " + allowed);
        }
        return new Within(within, new PropertySpec.LeakLimit(allowed));
    }

    /** Returns {@code no-dead-letters}: no message is sent to an actor that has stopped or never existed. */
    static Property noDeadLetters() {
        return Simple.NO_DEAD_LETTERS;
    }

    /** Returns {@code no-unhandled-messages}: every actor handles the messages that it receives. */
    static Property noUnhandledMessages() {
        return Simple.NO_UNHANDLED_MESSAGES;
    }

    /**
     * Returns {@code replies-are-durable}: if a handler persists events and replies to a client, those events are not
     * lost.
     */
    static Property repliesAreDurable() {
        return Simple.REPLIES_ARE_DURABLE;
    }

    /**
     * Returns {@code state-survives-restart}: a node's persistent actor recovers the state that it had before a crash.
     */
    static ActorScenario.ActorProperty stateSurvivesRestart() {
        return Simple.STATE_SURVIVES_RESTART;
    }

    /** The {@code linearizability} property. Each method changes this object and returns it. */
    interface Linearizable extends Property {
        /**
         * Declares the replies that do not carry a command's result. They are not passed to the model.
         *
         * @param refusal matches replies indicating that the command had no effect
         * @param unknown matches replies that leave the outcome unknown, such as a timeout
         */
        Linearizable replies(Predicate<Object> refusal, Predicate<Object> unknown);

        /** Declares the read-only commands, which makes the check faster. */
        Linearizable readOnly(Predicate<Object> reads);

        /** Allows the system to carry out a repeated command twice. */
        Linearizable allowRepetitions();

        /** Sets the number of model steps after which a check is left undecided; 100,000 by default. */
        Linearizable maxSteps(int steps);
    }
}

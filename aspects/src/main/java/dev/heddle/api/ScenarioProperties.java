package dev.heddle.api;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.invariants.FairEndMonitor;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.invariants.linearizability.Linearizability;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The methods of a {@link Scenario} that select the properties to check. Each returns the scenario. */
public abstract sealed class ScenarioProperties permits Scenario {
    final Definition definition;

    ScenarioProperties(Definition definition) {
        this.definition = definition;
    }

    private Scenario scenario() {
        return (Scenario) this;
    }

    /**
     * Adds a property that must hold after every step. It is not checked while code is preempted, or while a node that
     * it reads is down or waits in the middle of a handler.
     */
    public Scenario always(String id, Predicate<States> property) {
        return property(new StateProperty(id, definition, () -> property));
    }

    /**
     * Adds a property that must not hold after any step. It is checked at the same times as
     * {@link #always(String, Predicate)}.
     */
    public Scenario never(String id, Predicate<States> property) {
        return always(id, property.negate());
    }

    /**
     * Adds a situation that must occur in some execution, such as a retry or a hand-over. It is never violated, but
     * Heddle reports if it occurred in no execution, because the properties were then not tested in that situation.
     */
    public Scenario sometimes(String id, Predicate<States> situation) {
        return property(new Situation(id, definition, situation));
    }

    /**
     * Adds a property that must become true after faults stop. Every execution then has a fair end (see
     * {@link Scenario#settles}).
     *
     * @param within the virtual time that this may take, even if other properties have more time
     */
    public Scenario eventually(String id, Duration within, Predicate<States> property) {
        return eventually(id, within, () -> new FinalStateMonitor(id, definition, property, false));
    }

    /**
     * Adds a property that must hold in the end and depends on earlier steps.
     *
     * @param memory creates the memory of an execution, such as {@code HashSet<String>::new}
     * @param property may read and change the memory. It is also evaluated after each step to update the memory, but
     *     need not hold then.
     */
    public <M> Scenario eventually(String id, Duration within, Supplier<M> memory, BiPredicate<M, States> property) {
        return eventually(id, within, () -> {
            M ofExecution = memory.get();
            return new FinalStateMonitor(
                    id, definition, states -> property.test(states.memory(ofExecution), states), true);
        });
    }

    private Scenario eventually(String id, Duration within, Supplier<FairEndMonitor> monitor) {
        return property(liveness(within, GeneralInvariants.eventually(id, monitor)));
    }

    /** Returns the property with its deadline, for which executions get a fair end. */
    private Invariant liveness(Duration within, Invariant property) {
        Definition.checkFairEnd("within", within);
        return GeneralInvariants.within(within, property);
    }

    /** Like {@link #always(String, Predicate)}, with a mutable memory that is created for each execution. */
    public <M> Scenario always(String id, Supplier<M> memory, BiPredicate<M, States> property) {
        return property(new StateProperty(id, definition, () -> {
            M ofExecution = memory.get();
            return states -> property.test(states.memory(ofExecution), states);
        }));
    }

    private Scenario property(Invariant added) {
        if (added.id() == null) {
            throw new IllegalArgumentException(
                    "a property has no name; the first argument of always, never and eventually must not be null");
        } else if (definition.invariants.stream().anyMatch(other -> added.id().equals(other.id()))) {
            throw new IllegalArgumentException(
                    "two properties are named '" + added.id() + "'; give each its own name");
        }
        return check(added);
    }

    /**
     * Adds the invariant {@code no-progress}: every command of a client is answered. It is checked in executions
     * without faults, which then all have a fair end (see {@link Scenario#settles}).
     *
     * <p>An error counts as an answer. But if all answers are errors, the search reports that it has checked nothing.
     *
     * @param within the virtual time that the last answer may take
     */
    public Scenario answersEachCommand(Duration within) {
        return check(liveness(within, GeneralInvariants.eachCommandAnswered()));
    }

    /**
     * Adds the invariant {@code reunited}: every node of a cluster is up again, and reaches all others.
     *
     * @param within the virtual time that this may take once all faults have ended
     */
    public Scenario reunites(Duration within) {
        return check(liveness(within, ClusterInvariants.reunited()));
    }

    /**
     * Adds the invariant {@code available}: a cluster whose majority is healthy runs its singletons and answers its
     * clients. After all faults have ended, each distinct command of the execution is sent again, and must be answered.
     * So every command must have an answer, and must be harmless to repeat.
     *
     * <p>An error is no answer: an HTTP status from 500 on, a {@code Status.Failure}, an exception, or a
     * {@code StatusReply} with an exception.
     *
     * @param within the virtual time that the cluster needs to recover from a fault, and that an answer may take
     */
    public Scenario staysAvailable(Duration within) {
        return available(within, answer -> !answer.error());
    }

    /**
     * Like {@link #staysAvailable(Duration)}, with your own choice of the answers that count.
     *
     * @param serves gets an answer, such as an {@link HttpAnswer}, and returns true if the command was served
     */
    public Scenario staysAvailable(Duration within, Predicate<Object> serves) {
        return available(within, answer -> serves.test(definition.commands.answer(answer.text())));
    }

    private Scenario available(Duration within, Predicate<ClientEvent.Answered> serves) {
        return property(liveness(within.multipliedBy(2), new Availability(definition, within, serves)));
    }

    /**
     * Adds the invariant {@code no-progress}: after all faults have ended, a command is answered, and not with an
     * error (see {@link #staysAvailable(Duration)}).
     *
     * @param within the virtual time that the system needs to recover and to answer
     * @param command makes a command that a healthy system answers
     */
    public Scenario answersAgain(Duration within, Function<Draws, ?> command) {
        return answersAgain(within, (rng, client) -> command.apply(rng));
    }

    /**
     * Like {@link #answersAgain(Duration, Function)}, for a command that contains a reply address, as messages to typed
     * actors do: {@code (rng, client) -> new Ping(client.typedRef())}.
     */
    public Scenario answersAgain(Duration within, BiFunction<Draws, Client, ?> command) {
        definition.commands.probe(command);
        return check(liveness(within, GeneralInvariants.noProgress(answer -> true)));
    }

    /**
     * Adds the invariant {@code linearizability}: clients are answered as if there were one copy of the data, which
     * handles one command after the other.
     *
     * @param initial the state of the data before the first command, of an immutable type with {@code equals}
     */
    public <S> Scenario linearizable(S initial, SequentialModel<S> model) {
        return linearizable(initial, model, invariant -> invariant);
    }

    /**
     * Adds the invariant {@code linearizability} with further settings.
     *
     * @param settings changes the invariant, as in {@code Linearizability::withRepetitions}
     */
    public <S> Scenario linearizable(
            S initial, SequentialModel<S> model, UnaryOperator<Linearizability<S>> settings) {
        return check(settings.apply(Linearizability.of(new ModelSpec<>(definition, initial, model))));
    }

    /** Adds the invariant {@code no-dead-letters}: no message is sent to an actor that has stopped or never existed. */
    public Scenario noDeadLetters() {
        return check(GeneralInvariants.noDeadLetters());
    }

    /** Adds the invariant {@code no-unhandled-messages}: every actor handles the messages that it receives. */
    public Scenario noUnhandledMessages() {
        return check(GeneralInvariants.noUnhandledMessages());
    }

    /** Adds {@code answers-are-durable}: events are not lost if a client was answered in the same handler. */
    public Scenario answersAreDurable() {
        return check(GeneralInvariants.answersAreDurable());
    }

    /**
     * Adds the invariant {@code acknowledged-commands-survive}: after all faults have ended, clients can read back the
     * effect of every command that was acknowledged.
     *
     * @param within the virtual time that the system needs to recover; the queries then get the same time again
     */
    public Scenario acknowledgedCommandsSurvive(Duration within, ReadBack.Acknowledgements acknowledgements) {
        definition.readBacks = new AcknowledgedCommands(definition, acknowledgements);
        return property(liveness(within.multipliedBy(2), definition.readBacks));
    }

    /** Adds {@code state-survives-restart}: a node's persistent actor recovers the state that it had before a crash. */
    public Scenario stateSurvivesRestart() {
        return check(GeneralInvariants.stateSurvivesRestart());
    }

    /** Adds properties that are written as {@link Invariant}s. */
    public Scenario check(Invariant... properties) {
        definition.invariants.addAll(List.of(properties));
        return scenario();
    }

    /** Adds invariants that are checked only if the user selects them. */
    public Scenario checkOnRequest(Invariant... properties) {
        definition.optionalInvariants.addAll(List.of(properties));
        return scenario();
    }

    /** Switches invariants off by their ids, such as the built-in {@code no-changed-message}. */
    public Scenario skipInvariants(String... ids) {
        definition.skipped.addAll(List.of(ids));
        return scenario();
    }
}

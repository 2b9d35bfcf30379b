package dev.heddle.system.property;

import dev.heddle.api.Property;
import dev.heddle.api.PropertySpec;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.api.States;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.invariants.linearizability.Linearizability;
import dev.heddle.invariants.linearizability.Replies;
import dev.heddle.invariants.raft.ReportedInvariants;
import dev.heddle.system.command.KeptReply;
import dev.heddle.system.definition.Definition;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A compiler from a scenario's properties to engine invariants. */
public final class PropertyCompiler {
    private final Definition scenario;

    private PropertyCompiler(Definition scenario) {
        this.scenario = scenario;
    }

    /** Returns the definition of a scenario, with an invariant for each of its properties. */
    public static Definition define(ScenarioSpec spec, List<ListedRequest> ofFile) {
        Definition scenario = new Definition(spec, ofFile);
        PropertyCompiler compiler = new PropertyCompiler(scenario);
        scenario.workload.ifPresent(workload -> scenario.invariants.addAll(workload.invariants()));
        for (Property property : spec.properties) {
            // This property only sets the terms of a check that comes with the load.
            if (!(property instanceof PropertySpec.RecoversUnderLoad)) {
                scenario.invariants.addAll(compiler.invariants(property));
            }
        }
        spec.optional.forEach(property -> scenario.optional.addAll(compiler.invariants(property)));
        return scenario;
    }

    private List<Invariant> invariants(Property property) {
        if (property instanceof PropertySpec.OfRaft raft) {
            scenario.spec.services.add(raft.reporter());
            return ReportedInvariants.all(raft.catchUp());
        }
        return List.of(invariant(property));
    }

    private Invariant invariant(Property property) {
        if (property instanceof PropertySpec.Simple simple) {
            return invariant(simple);
        } else if (property instanceof PropertySpec.Within within) {
            return GeneralInvariants.within(within.deadline(), invariant(within.property()));
        } else if (property instanceof PropertySpec.Always always) {
            return new StateProperty(always.id(), scenario, () -> ReadStates.monitoring(always.condition()));
        } else if (property instanceof PropertySpec.Eventually goal) {
            return eventually(goal);
        } else if (property instanceof PropertySpec.Sometimes sometimes) {
            return new Situation(sometimes.id(), scenario, sometimes.situation());
        } else if (property instanceof PropertySpec.RepliesAgain again) {
            scenario.clientCommands().probe(again.probe());
            return GeneralInvariants.noProgress(reply -> true);
        } else if (property instanceof PropertySpec.Available available) {
            if (scenario.workload.isPresent()) {
                throw new IllegalArgumentException("staysAvailable would repeat all operations of the workload; use"
                        + " the workload's everyNodeServes() instead");
            }
            return new Availability(scenario, available.limit(), reply -> isServed(reply, available),
                    Optional.ofNullable(scenario.spec.followerRefusal)
                            .map(declared -> reply -> isRefusal(reply.reply(), declared)));
        } else if (property instanceof PropertySpec.CommandsSurvive survive) {
            // Availability has to wait for this invariant's queries.
            scenario.readBacks = new AcknowledgedCommands(scenario, survive.acknowledgements());
            return scenario.readBacks;
        } else if (property instanceof PropertySpec.LeakLimit limit) {
            return GeneralInvariants.noLeaks(limit.allowed());
        } else if (property instanceof PropertySpec.Model<?> model) {
            return linearizability(model);
        } else if (property instanceof DefinedProperty defined) {
            return defined.in(scenario);
        } else if (property instanceof PropertySpec.RecoversUnderLoad) {
            throw new IllegalArgumentException("recoversUnderLoad cannot be checked on request; pass it to check(…)");
        }
        throw new IllegalArgumentException("unknown property " + property.getClass().getName()
                + "; write your own properties with always, never or eventually");
    }

    private static Invariant invariant(PropertySpec.Simple property) {
        return switch (property) {
            case CLIENT_ASSERTIONS -> new ClientAssertions();
            case REPLIES_TO_EACH_COMMAND -> GeneralInvariants.repliesToEachCommand();
            case NO_DEAD_LETTERS -> GeneralInvariants.noDeadLetters();
            case NO_UNHANDLED_MESSAGES -> GeneralInvariants.noUnhandledMessages();
            case REPLIES_ARE_DURABLE -> GeneralInvariants.repliesAreDurable();
            case STATE_SURVIVES_RESTART -> GeneralInvariants.stateSurvivesRestart();
        };
    }

    private Invariant eventually(PropertySpec.Eventually goal) {
        boolean hasMonitorState = goal.condition().monitor() != null;
        Supplier<Predicate<States>> condition = () -> ReadStates.monitoring(goal.condition());
        return GeneralInvariants.eventually(
                goal.id(), () -> new FinalStateMonitor(goal.id(), scenario, condition, hasMonitorState));
    }

    private static boolean isServed(ClientEvent.Replied event, PropertySpec.Available available) {
        if (available.serves() == null || KeptReply.isAbsent(event.reply())) {
            return !event.error();
        }
        return available.serves().test(KeptReply.in(event.reply()));
    }

    private static boolean isRefusal(Reply reply, Predicate<Object> declared) {
        return (reply.error() || !KeptReply.isAbsent(reply)) && declared.test(KeptReply.in(reply));
    }

    private <S> Invariant linearizability(PropertySpec.Model<S> model) {
        Linearizability<S> check = Linearizability.of(new ModelSpec<>(scenario, model.initial, model.steps));
        if (model.refusal != null) {
            check = check.withReplies(reply -> meaningOf(reply, model));
        }
        if (model.reads != null) {
            check = check.withReads(command -> model.reads.test(scenario.clientCommands().command(command)));
        }
        if (model.repetitions) {
            check = check.withRepetitions();
        }
        if (model.bound != null) {
            check = check.withBound(model.bound);
        }
        return check;
    }

    private static Replies.Meaning meaningOf(Reply reply, PropertySpec.Model<?> model) {
        if (model.refusal.test(KeptReply.in(reply))) {
            return Replies.Meaning.REFUSAL;
        }
        return model.unknown.test(KeptReply.in(reply)) ? Replies.Meaning.UNKNOWN : Replies.Meaning.RESULT;
    }
}

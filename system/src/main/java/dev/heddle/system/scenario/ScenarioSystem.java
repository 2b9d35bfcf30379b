package dev.heddle.system.scenario;

import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.DeadlockDetector;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.StaticState;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.service.ServiceCalls;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A system under test with the commands that a scenario's clients send to it. */
public abstract class ScenarioSystem implements TargetSystem {
    protected final Definition definition;
    /** The scenario's commands, or null if it has none. */
    protected final Commands commands;
    protected final World world;
    protected final SimulatedJvm jvm;
    protected final ServiceCalls services;
    private final StaticState defined;

    protected ScenarioSystem(DefinedScenario scenario, World world) {
        this.world = world;
        definition = scenario.definition();
        defined = scenario.statics();
        commands = definition.commands();
        jvm = new SimulatedJvm(world, scenario.loader(), defined.restarted(world::seed, false));
        jvm.beginAt(definition.date);
        services = new ServiceCalls(jvm);
    }

    /** Returns the static state of a JVM that has just started; see {@link StaticState#restarted}. */
    protected final StaticState newStatics(LongSupplier seed, boolean byAllNodes) {
        return defined.restarted(seed, byAllNodes);
    }

    @Override
    public final void start(Node node) {
        observe(() -> definition.spec.services.forEach(services::start));
        startNode(node);
    }

    protected abstract void startNode(Node node);

    @Override
    public final void stop(Node node) {
        stopNode(node);
        jvm.tcp().crashed(node);
        services.crashed(node);
    }

    protected abstract void stopNode(Node node);

    @Override
    public final void abandon(Node node) {
        jvm.abandon(node);
    }

    @Override
    public final Optional<String> stuckHandler() {
        return jvm.stuckHandler();
    }

    @Override
    public final boolean isPreempted() {
        return jvm.isPreempted();
    }

    @Override
    public final UncontrolledBehavior diagnose(UncontrolledBehavior hang) {
        return DeadlockDetector.diagnose(hang);
    }

    @Override
    public final void observe(Runnable engine) {
        jvm.runEngine(engine);
    }

    @Override
    public final boolean accepts(Node node, String command) {
        return commands == null || Hooks.call("Commands.sends", () -> commands.sends(command, node.name()));
    }

    @Override
    public final String operation(String text) {
        return commands == null
                ? null
                : Hooks.call("Commands.operation(\"" + text + "\")", () -> commands.operation(text));
    }

    @Override
    public final Message command(Endpoint client, Node node, String text, int operation) {
        if (commands == null) {
            throw new IllegalArgumentException("unexpected command \"" + text + "\": the scenario has no commands");
        }
        return message(client, node, text, operation);
    }

    /** Returns the message for a client's command; see {@link #command}. */
    protected abstract Message message(Endpoint client, Node node, String text, int operation);

    /** Returns the contents of the message for a command's text. */
    protected final Object contents(String text, Client client) {
        return Hooks.required("Commands.message(\"" + text + "\")", () -> commands.message(text, client));
    }

    /** Returns the path of the actor that receives a command; see {@link Commands#receiver}. */
    protected final String receiver(String text) {
        return Hooks.required("Commands.receiver(\"" + text + "\")", () -> commands.receiver(text));
    }
}

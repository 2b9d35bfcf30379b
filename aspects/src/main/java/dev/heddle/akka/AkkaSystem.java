package dev.heddle.akka;

import akka.actor.Actor;
import akka.actor.ActorPath;
import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.dispatch.Envelope;
import com.typesafe.config.Config;
import dev.heddle.akka.persistence.Database;
import dev.heddle.akka.persistence.PersistentActors;
import dev.heddle.api.Commands;
import dev.heddle.api.Definition;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.schedule.ObjectText;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.PrintedText;
import dev.heddle.harness.world.World;
import java.util.HashMap;
import java.util.Map;

/** The actors under test, in an actor system that runs only on the engine's thread. */
final class AkkaSystem extends ScenarioSystem {
    private static final String NAME = "heddle";

    private final Map<String, ActorPath> clients = new HashMap<>();
    private SharedRegistry registry;
    private SystemController controller;
    private ActorSystemImpl system;

    AkkaSystem(Definition definition, Config config, ClassLoader loader, World world) {
        super(definition, config, loader, world);
        open();
    }

    private void open() {
        registry = new SharedRegistry(definition, world.port());
        controller = new SystemController(world.port(), registry, new Database(), loader);
        PrintedText.capture();
        world.port().log().source(controller::owner);
        clients.clear();
        StaticCounters.reset();
        system = newSystem();
        StaticCounters.reset();
        controller.system(system);
        controller.runStep(() -> DroppedMessages.report(controller, system));
        for (Node node : world.nodes()) {
            registry.add(new ActorSlot(this, node, system));
        }
    }

    private ActorSystemImpl newSystem() {
        return (ActorSystemImpl) runStartUp(controller, "the start of the actor system",
                () -> PersistentActors.prepare(ActorSystem.create(NAME, config, loader)));
    }

    @Override
    public void start(Node node) {
        registry.slot(node).start();
    }

    @Override
    public void stop(Node node) {
        ActorSlot slot = registry.slot(node);
        controller.stopStep(() -> registry.stopActors(slot));
        controller.database().crashed(node);
        slot.top(null);
    }

    @Override
    Message message(Endpoint client, Node node, String text, int operation) {
        ActorPath path = clients.computeIfAbsent(client.name(), this::pathOfClient);
        ClientRef ref = new ClientRef(controller, system.provider(), path, client, operation);
        Envelope envelope = Envelope.apply(contents(text, ref), ref, system);
        return new AkkaMessage.Command(client, receiver(registry.slot(node), text), envelope, controller.texts(), text);
    }

    private Receiver receiver(ActorSlot slot, String text) {
        String path = Hooks.required("Commands.receiver(\"" + text + "\")", () -> commands.receiver(text));
        return path.isEmpty() ? slot : new ChildReceiver(controller, slot, path);
    }

    private ActorPath pathOfClient(String name) {
        return system.provider().rootPath().child(NodeRegistry.CLIENTS.replace("/", "")).child(name);
    }

    @Override
    public NodeView view(Node node) {
        return registry.slot(node).view();
    }

    @Override
    public long revision(Node node) {
        Actor actor = registry.slot(node).actor();
        return actor == null ? -1 : PersistentActors.revision(actor, TypedActors.behavior(actor));
    }

    @Override
    public String text(Object value) {
        return controller.texts().normalise(ObjectText.of(value));
    }

    @Override
    public boolean terminated(Node node) {
        CellState top = registry.slot(node).top();
        return top == null || top.cell.isTerminated();
    }

    @Override
    public void reset() {
        controller.stopStep(controller.asks()::abandon);
        for (Node node : world.nodes()) {
            registry.slot(node).reset();
        }
        definition.resetStandIns();
        registry.reset();
        controller.reset();
        if (controller.infrastructure().isTouched()
                || StaticCounters.usedByStreams()
                || system.guardian().underlying().getChildren().iterator().hasNext()) {
            // An actor did not stop, or Akka's system actors (journals, streams) hold leftover state.
            close();
            open();
        } else {
            StaticCounters.reset();
        }
    }

    @Override
    public void close() {
        // After an interrupted step a node still counts as running, but this work belongs to no node.
        controller.services().reset();
        controller.infrastructure().begin();
        controller.runStep(system::terminate);
        controller.infrastructure().end();
        if (!system.whenTerminated().isCompleted()) {
            throw new IllegalStateException("the actor system did not terminate");
        }
    }

    SystemController controller() {
        return controller;
    }

    /** Returns the node with this name, or null. */
    ActorSlot slot(String name) {
        return registry.slot(name);
    }
}

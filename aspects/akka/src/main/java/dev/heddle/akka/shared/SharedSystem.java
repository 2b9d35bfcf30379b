package dev.heddle.akka.shared;

import akka.actor.Actor;
import akka.actor.ActorPath;
import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.dispatch.Envelope;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.ActorClient;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.ActorIdentity;
import dev.heddle.akka.actor.AkkaMessage;
import dev.heddle.akka.actor.ClientRef;
import dev.heddle.akka.actor.DroppedMessages;
import dev.heddle.akka.actor.Receiver;
import dev.heddle.akka.actor.TypedActors;
import dev.heddle.akka.internal.Payloads;
import dev.heddle.akka.internal.PersistentActors;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.property.ActorView;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.scenario.DefinedScenario;
import dev.heddle.system.scenario.ScenarioSystem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The nodes of a scenario, in one actor system. Executions reuse that system if they leave no state behind. */
public final class SharedSystem extends ScenarioSystem {
    private static final String NAME = "heddle";
    private static final List<Replacement> NEEDED = List.of(Replacement.SCHEDULER, Replacement.LEASE,
            Replacement.JOURNAL, Replacement.SNAPSHOT_STORE, Replacement.STATE_STORE);

    private final Config config;
    private final ClassLoader loader;
    private final Map<String, ActorPath> clients = new HashMap<>();
    private final List<ActorNode> nodes = new ArrayList<>();
    private SharedHost host;
    /** The static state of the current execution. */
    private StaticState statics;
    private Runnable resetCounters;

    public SharedSystem(DefinedScenario scenario, Config config, World world) {
        super(scenario, world);
        requireReplacements(world.port());
        this.config = config;
        loader = scenario.loader();
        open();
        renewStatics();
    }

    /** Rejects the real parts whose threads and actors would belong to no node, and outlive an execution. */
    private static void requireReplacements(Port port) {
        for (Replacement needed : NEEDED) {
            if (!port.replaces(needed)) {
                throw HookError.wrong("the scenario", "shares one actor system among its nodes, in which "
                        + needed.part() + " must be replaced; remove --real " + needed.id()
                        + ", or use Scenario.processes");
            }
        }
    }

    private void open() {
        host = new SharedHost(jvm, definition, world.nodes(), services);
        clients.clear();
        nodes.clear();
        jvm.reset(newStatics(() -> 0));
        jvm.runObserving(() -> {
            host.started(newSystem());
            jvm.background().run(null, () -> DroppedMessages.report(host, host.system()));
            world.nodes().forEach(node -> nodes.add(new ActorNode(host, definition, node, world)));
            resetCounters = jvm.background().call(null, () -> ActorHost.counters().snapshot());
        });
    }

    private ActorSystemImpl newSystem() {
        String what = "actor system startup";
        try {
            return (ActorSystemImpl) jvm.background().call(null,
                    () -> Hooks.call(what, () -> PersistentActors.prepare(ActorSystem.create(NAME, config, loader))));
        } catch (ProcessEnded refused) {
            throw new UncontrolledException(world.uncontrolled());
        }
    }

    private void renewStatics() {
        statics = newSharedStatics(world::seed);
        jvm.reset(statics);
        resetCounters.run();
    }

    @Override
    protected void startNode(Node node) {
        nodes.get(node.index()).start(jvm.start(node, statics));
    }

    @Override
    protected void stopNode(Node node) {
        host.crashed(host.slot(node));
    }

    @Override
    protected Message message(Endpoint client, Node node, String text, int operation) {
        ActorSystemImpl system = host.system();
        ActorPath path = clients.computeIfAbsent(
                client.name(), name -> system.provider().rootPath().child(ClientRef.PARENT).child(name));
        ClientRef ref = new ClientRef(host, system.provider(), path, client, operation);
        Envelope envelope = Envelope.apply(contents(text, new ActorClient(ref)), ref, system);
        return new AkkaMessage.ClientCommand(client, receiver(node, text), envelope, host.texts(), text);
    }

    private Receiver receiver(Node node, String text) {
        String path = receiver(text);
        return path.isEmpty()
                ? host.slot(node).receiver()
                : host.slot(node).receiver(world.port().endpoint(node, node.name() + "/" + path), path);
    }

    @Override
    public NodeView view(Node node) {
        return nodes.get(node.index()).view();
    }

    @Override
    public boolean isInHandler(Node node, Object state) {
        ActorIdentity top = host.slot(node).top;
        if (top != null && top.isInHandler()) {
            return true;
        }
        // A view shows only the top-level actor.
        if (state instanceof NodeView) {
            return false;
        }
        return host.actors(node)
                .anyMatch(actor -> actor.isInHandler() && TypedActors.instance(actor.cell().actor()) == state);
    }

    @Override
    public List<Object> otherActors(Node node) {
        Object shown = view(node) instanceof ActorView view ? view.state() : null;
        return host.actors(node).map(actor -> TypedActors.instance(actor.cell().actor()))
                .filter(state -> state != shown).toList();
    }

    @Override
    public long revision(Node node) {
        Actor actor = nodes.get(node.index()).actor();
        return actor == null ? -1 : PersistentActors.revision(actor, TypedActors.behavior(actor));
    }

    @Override
    public String text(Object value) {
        return host.texts().normalize(ObjectText.of(value));
    }

    @Override
    public boolean terminated(Node node) {
        ActorIdentity top = host.slot(node).top;
        return top == null || top.cell().isTerminated();
    }

    @Override
    public Database journal() {
        return host.database().database();
    }

    @Override
    public Optional<Object> deserialize(StoredObject.Serialized stored) {
        return jvm.observe(() -> Payloads.tryRead(host.system(), stored));
    }

    @Override
    protected void resetNodes() {
        if (!host.reset()) {
            open();
        }
        renewStatics();
    }

    /** Ends the last execution. The actor system has no threads or other resources, so it is simply abandoned. */
    @Override
    public void close() {
        services.reset();
        jvm.reset(statics);
    }
}

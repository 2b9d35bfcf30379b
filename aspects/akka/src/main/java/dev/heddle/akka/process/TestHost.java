package dev.heddle.akka.process;

import akka.actor.ActorCell;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.actor.Cell;
import akka.actor.StopChild;
import akka.dispatch.Dispatcher;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Terminate;
import dev.heddle.akka.actor.ActorIdentity;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.ComputingCost;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.cluster.NodeAddresses;
import dev.heddle.system.suite.TestProgram;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The actor systems of one test process. They keep their own configuration, loggers and plugins. */
public final class TestHost extends RemotingHost {
    private static final String USER = "/user/";
    private static final String PROBE = "/system/test";

    /** The path prefix that is omitted from actor names. */
    private static final Pattern DIRECTORIES = Pattern.compile("/(user/|system/(Materializers/[^/]+/)?)?");

    private final TestProgram program;
    /** The addresses of the actor systems in all JVMs of the execution. */
    private final NodeAddresses addresses;

    /** The actor systems that have not terminated. */
    private final List<NamedSystem> systems = new ArrayList<>();

    private final List<ActorSystem> onRealArtery = new ArrayList<>();

    /** The names of anonymous actors, by path. */
    private final Map<String, String> names = new HashMap<>();

    /**
     * An actor system created by a test.
     *
     * @param prefix the prefix for the system's actor names; empty if it is the only system
     */
    private record NamedSystem(ActorSystem system, String prefix) {}

    public TestHost(SimulatedProcess process, TestProgram program) {
        super(process, null, message -> List.of());
        SimulatedJvm jvm = process.jvm();
        List<Node> nodes = jvm.world().nodes();
        addresses =
                jvm.process(nodes.get(0)).singleton(NodeAddresses.class,
                        () -> new NodeAddresses(nodes, false, jvm.tcp()));
        wire = new NodeWire(process, addresses, texts(), node -> wire);
        this.program = program;
    }

    @Override
    public boolean runsTests() {
        return true;
    }

    @Override
    void created(ActorSystemImpl own) {
        super.created(own);
        process.computes(ComputingCost.ACTOR_SYSTEM, 1);
        if (process.hasPeers() && own.provider().getDefaultAddress().hasGlobalScope()) {
            addresses.bind(process.node(), Conversions.shared(own.provider().getDefaultAddress()));
        }
    }

    /** Returns null if the system keeps its real transport, which then runs on the simulated TCP. */
    @Override
    Object connect(Object system, Object provider) {
        ActorSystem starting = (ActorSystem) system;
        RemotingSettings settings = new RemotingSettings(starting.settings().config());
        if (!settings.isArtery()) {
            // The simulated transport behaves like Artery, from which classic remoting differs if a connection fails.
            return null;
        }
        // The conductor of a multi-JVM spec cuts and throttles links within Artery.
        if (process.hasPeers() || needsRealArtery(settings)) {
            onRealArtery.add(starting);
            return null;
        }
        return super.connect(system, provider);
    }

    /**
     * Returns true if a system uses Artery's test mode, whose effects depend on handshakes and retransmissions. The
     * real and the simulated transport cannot talk to each other, so a system follows those that are running.
     */
    private boolean needsRealArtery(RemotingSettings settings) {
        if (settings.usesAeron() || wire.hasOpenSystem()) {
            return false;
        }
        return settings.isTestMode() || onRealArtery.stream().anyMatch(other -> !other.whenTerminated().isCompleted());
    }

    @Override
    protected ActorIdentity identify(ActorCell cell) {
        return new ActorIdentity(cell, endpoint(name(cell)), pathOf(cell).startsWith(USER));
    }

    private Endpoint endpoint(String name) {
        return port.endpoint(process.node(), process.node().name() + "/" + name);
    }

    /** Returns the name of an actor. An anonymous classic actor is named after its class, as in {@code Rooms$a}. */
    private String name(Cell cell) {
        String prefix = prefix(cell.system());
        String path = pathOf(cell);
        int slash = path.lastIndexOf('/');
        if (slash >= USER.length() && path.startsWith(USER) && cell.parent() instanceof ActorRefWithCell parent) {
            // A router's children start before the router is named.
            name(parent.underlying());
        }
        if (path.startsWith(USER) && path.startsWith("$", slash + 1)) {
            String type = cell.props().actorClass().getName();
            String label = type.startsWith("akka.") ? "actor" : type.replaceAll("(\\$+(anon|[0-9]+))+$", "")
                    .replaceFirst(".*[.$]", "");
            names.put(path, (slash < USER.length() ? "" : name(path.substring(0, slash)) + "/") + label
                    + path.substring(slash + 1));
        }
        return prefix + name(path);
    }

    private String name(String path) {
        int slash = path.lastIndexOf('/');
        if (names.containsKey(path)) {
            return names.get(path);
        } else if (slash >= USER.length() && path.startsWith(USER)) {
            return name(path.substring(0, slash)) + path.substring(slash);
        }
        return path.equals("/") ? "root" : DIRECTORIES.matcher(path).replaceFirst("");
    }

    /** Returns the prefix that distinguishes a system's actors from those of other running systems. */
    private String prefix(ActorSystem system) {
        for (NamedSystem known : systems) {
            if (known.system == system) {
                return known.prefix;
            }
        }
        systems.removeIf(known -> known.system.whenTerminated().isCompleted());
        String prefix = "";
        for (int number = 1; isTaken(prefix); number++) {
            prefix = system.name() + (number == 1 ? "" : "-" + number) + ":";
        }
        systems.add(new NamedSystem(system, prefix));
        return prefix;
    }

    private boolean isTaken(String prefix) {
        return systems.stream().anyMatch(known -> known.prefix.equals(prefix));
    }

    @Override
    public String nameOf(String address, String path) {
        String inJvm = path.startsWith("/temp/") ? "ask" : name(path);
        if (!process.hasPeers() || !address.contains("@")) {
            return inJvm;
        }
        return addresses.nameAt(address) + (path.length() > 1 ? "/" + inJvm : "");
    }

    @Override
    protected Reply reply(Object message, boolean error) {
        throw new IllegalStateException("simulated clients are not available in existing tests");
    }

    /** Returns a snapshot only if the execution is recorded. Taking the snapshot must not affect the tests. */
    @Override
    protected Object snapshot(Object message) {
        if (!port.log().recording()) {
            return null;
        }
        return message instanceof String text
                ? '"' + text + '"'
                : Carrier.withoutEffect(() -> texts().state(message));
    }

    /** Records the sends that the engine does not see: messages to probes or unstarted actors, and stop requests. */
    @Override
    protected void sends(Cell receiver, Object message) {
        StepNotes notes = port.log().notes();
        if (!notes.areWanted()) {
            return;
        }
        if (message instanceof StopChild stop && stop.child() instanceof ActorRefWithCell child) {
            sends(child.underlying(), new Terminate());
        } else if (message instanceof Terminate && !program.location(new Throwable().getStackTrace()).isEmpty()) {
            notes.add(Note.Kind.ACTION, Clause.of(Clause.Type.STOP, "stops %s", name(receiver)), name(receiver));
        } else if (!(message instanceof SystemMessage)
                && !(receiver instanceof ActorCell cell && cell.dispatcher() instanceof Dispatcher)
                && (pathOf(receiver).startsWith(USER) || pathOf(receiver).startsWith(PROBE))) {
            String text = Carrier.withoutEffect(() -> texts().text(snapshot(message)));
            notes.add(Note.Kind.ACTION, Clause.send(text, name(receiver)), name(receiver));
        }
    }
}

package dev.heddle.system;

import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.delivery.Stall;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.property.PropertyCompiler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A cluster whose states, links, clock and client history a test sets by hand. */
public final class ScriptedCluster implements Cluster {
    public final Definition scenario;
    public final List<Remark> remarks = new ArrayList<>();
    public final List<Violation> questions = new ArrayList<>();
    private final NodeView[] views;
    private final List<ClientEvent> events = new ArrayList<>();
    private final Set<List<Integer>> cutLinks = new HashSet<>();
    private final Set<Integer> unready = new HashSet<>();
    private boolean faultFree = true;
    private boolean inRecoveryPhase;
    private Stall pause = new Stall(0, 0);
    private long nowNanos;
    private int operations;

    /** Creates the nodes of a scenario. They are down until they get a view. */
    public ScriptedCluster(Scenario declared) {
        scenario = PropertyCompiler.define(ScenarioSpec.of(declared), List.of());
        scenario.clientCommands().complete(getClass().getClassLoader(), Addresses.NONE);
        views = new NodeView[scenario.nodes().size()];
    }

    /** Returns a new monitor for one of the scenario's properties. */
    public Monitor monitor(String id) {
        return scenario.invariants.stream().filter(invariant -> invariant.id().equals(id)).findFirst().orElseThrow()
                .newMonitor();
    }

    public void show(int node, NodeView view) {
        views[node] = view;
    }

    public void crash(int node) {
        faultFree = false;
        views[node] = null;
    }

    /** Makes a node fail its readiness probe. */
    public void withdraw(int node) {
        unready.add(node);
    }

    /** Makes a node pass its readiness probe again. */
    public void admit(int node) {
        unready.remove(node);
    }

    /** Lets time pass while a node is paused. */
    public void pause(Duration time) {
        pause = new Stall(nowNanos, nowNanos + time.toNanos());
        advance(time);
    }

    @Override
    public long stalledNanosSince(long nanos) {
        return pause.nanosBetween(nanos, nowNanos);
    }

    /** Cuts the link between two nodes in both directions. */
    public void cut(int a, int b) {
        faultFree = false;
        cutLinks.add(List.of(a, b));
        cutLinks.add(List.of(b, a));
    }

    public void heal() {
        cutLinks.clear();
    }

    public void beginRecoveryPhase() {
        inRecoveryPhase = true;
    }

    public void advance(Duration time) {
        nowNanos += time.toNanos();
    }

    public ClientEvent send(int node, String command) {
        return begin("c1", node, command, ClientEvent.Role.COMMAND);
    }

    /** Sends a monitor's query to its preferred node. */
    public ClientEvent send(Query query) {
        int node = scenario.nodes().indexOf(query.nodes().get(0));
        return begin(query.client(), node, query.text(), ClientEvent.Role.COMMAND);
    }

    public ClientEvent begin(String client, int node, String text, ClientEvent.Role role) {
        ClientEvent event = new ClientEvent.Invoked(operations, client, node, text, role);
        operations++;
        events.add(event);
        return event;
    }

    public void reply(ClientEvent command, Object value) {
        receive(command, scenario.clientCommands().reply(value, false));
    }

    public void replyWithError(ClientEvent command, Object value) {
        receive(command, scenario.clientCommands().reply(value, true));
    }

    /** Lets the network deliver a command for a second time. */
    public void duplicate(ClientEvent command) {
        events.add(command);
    }

    public void receive(ClientEvent command, Reply reply) {
        events.add(new ClientEvent.Replied(command.operation(), command.client(), command.node(), reply));
    }

    @Override
    public void question(Violation violation) {
        questions.add(violation);
    }

    @Override
    public int size() {
        return views.length;
    }

    @Override
    public String name(int node) {
        return scenario.nodes().get(node);
    }

    @Override
    public NodeView view(int node) {
        return views[node];
    }

    @Override
    public List<ClientEvent> clients() {
        return events;
    }

    @Override
    public boolean connected(int from, int to) {
        return !cutLinks.contains(List.of(from, to));
    }

    @Override
    public boolean isReady(int node) {
        return !unready.contains(node);
    }

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public boolean faultFree() {
        return faultFree;
    }

    @Override
    public boolean isInRecoveryPhase() {
        return inRecoveryPhase;
    }

    @Override
    public Failure failure() {
        return null;
    }

    @Override
    public void remark(Remark remark) {
        remarks.add(remark);
    }
}

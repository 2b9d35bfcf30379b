package dev.heddle.akka.service;

import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.persistence.DatabaseAccess;
import dev.heddle.akka.persistence.Queries;
import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.delivery.EnvironmentTimer;
import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.world.Port;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.jvm.SimulatedThread;
import dev.heddle.system.journal.Database;
import dev.heddle.system.service.ServiceExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The requests of persistent actors to the simulated database. */
public final class DatabaseCalls implements DatabaseAccess {
    /** The suffix of the endpoint from which the database answers an actor, as in {@code cart/journal}. */
    private static final String JOURNAL = "/journal";

    private final ActorHost host;
    private final Port port;
    private final Database database;
    private final Map<Object, Queries> readJournals = new IdentityHashMap<>();
    /** The changes that are on their way to the database. */
    private final List<Write> pending = new ArrayList<>();

    public DatabaseCalls(ActorHost host, Database database) {
        this.host = host;
        port = host.jvm().port();
        this.database = database;
    }

    private record Write(Endpoint actor, String text, Runnable arrives, Activity.Handler handler) {}

    @Override
    public Database database() {
        return database;
    }

    @Override
    public String node() {
        return SimulatedThread.currentOwner() == null ? "" : SimulatedThread.currentOwner().node().name();
    }

    @Override
    public long nowNanos() {
        return port.nowNanos();
    }

    @Override
    public void request(String text, Runnable arrives, Consumer<Throwable> fails) {
        Endpoint actor = SimulatedThread.currentOwner();
        if (actor == null) {
            arrives.run();
            return;
        }
        // Use a separate endpoint, so that answers can overtake messages that the actor sends to itself.
        Endpoint journal = port.endpoint(actor.node(), actor.name() + JOURNAL);
        port.submit(new ServiceExchange(host.process(actor.node()), journal, host.texts().normalize(text), () -> {
            Activity.current().beginHandler();
            arrives.run();
        }, fails));
    }

    @Override
    public void persist(String text, Runnable arrives, Consumer<Throwable> fails) {
        Endpoint actor = SimulatedThread.currentOwner();
        if (actor == null) {
            arrives.run();
            return;
        }
        Write write = new Write(actor, text, arrives, Activity.current().handler());
        pending.add(write);
        port.persists();
        request(text, () -> complete(write), cause -> {
            if (pending.remove(write)) {
                reportLost(write);
                fails.accept(cause);
            }
        });
    }

    private void complete(Write write) {
        if (pending.remove(write)) {
            write.arrives().run();
        }
    }

    @Override
    public void completeWrites() {
        Endpoint actor = SimulatedThread.currentOwner();
        List.copyOf(pending).stream().filter(write -> write.actor() == actor).forEach(this::complete);
    }

    @Override
    public void afterNextEvent(Duration interval, Runnable poll) {
        Endpoint actor = SimulatedThread.currentOwner();
        SimulatedProcess process = host.process(actor.node());
        long period = Math.max(1, interval.toNanos());
        database.onNextEvent(() -> {
            if (process.isAlive()) {
                port.arm(new EnvironmentTimer(actor.node(), "journal-poll", (nowNanos() / period + 1) * period,
                        () -> process.run(actor, poll)));
            }
        });
    }

    @Override
    public Map<Object, Queries> readJournals() {
        return readJournals;
    }

    /** Removes the changes that a crashed node has not stored. */
    public void crashed(Node node) {
        database.crashed(node.name(), nowNanos());
        List<Write> lost = pending.stream().filter(write -> write.actor().node() == node).toList();
        pending.removeAll(lost);
        lost.forEach(this::reportLost);
    }

    private void reportLost(Write write) {
        Endpoint client = write.handler().client();
        if (client != null) {
            port.lost(new LostMessage(write.actor().node().name(), client.name(), write.text(),
                    LostMessage.Reason.ANSWERED_EARLY));
        }
    }

    /** Clears the state of the last execution. */
    public void reset() {
        database.clear();
        pending.clear();
    }
}

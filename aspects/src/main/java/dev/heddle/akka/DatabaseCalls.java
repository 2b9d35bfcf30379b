package dev.heddle.akka;

import dev.heddle.akka.persistence.Database;
import dev.heddle.akka.persistence.DatabaseAccess;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The requests of persistent actors to the simulated database. */
final class DatabaseCalls implements DatabaseAccess {
    /** The suffix of the endpoint from which the database answers an actor, as in {@code cart/journal}. */
    private static final String JOURNAL = "/journal";

    private final SystemController controller;
    private final Database database;
    /** The changes that are on their way to the database. */
    private final List<Write> pending = new ArrayList<>();
    private Handler handler = new Handler();

    DatabaseCalls(SystemController controller, Database database) {
        this.controller = controller;
        this.database = database;
    }

    /** One run of a handler, a task or a timer. */
    static final class Handler {
        /** The client that the handler answered, or null. */
        private Endpoint client;
    }

    private record Write(Endpoint actor, String text, Runnable arrives, Handler handler) {}

    @Override
    public Database database() {
        return database;
    }

    @Override
    public String node() {
        NodeSlot slot = controller.slot();
        return slot == null ? "" : slot.name();
    }

    @Override
    public long nowNanos() {
        return controller.port().nowNanos();
    }

    @Override
    public void request(String text, Runnable arrives, Consumer<Throwable> fails) {
        Endpoint actor = controller.owner();
        if (actor == null) {
            arrives.run();
            return;
        }
        // Use a separate endpoint, so that answers can overtake messages that the actor sends to itself.
        Endpoint journal = controller.port().endpoint(actor.node(), actor.name() + JOURNAL);
        controller.port().submit(
                new ServiceExchange(controller, journal, controller.texts().normalise(text), arrives, fails));
    }

    @Override
    public void persist(String text, Runnable arrives, Consumer<Throwable> fails) {
        Endpoint actor = controller.owner();
        if (actor == null) {
            arrives.run();
            return;
        }
        Write write = new Write(actor, text, arrives, handler);
        pending.add(write);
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
        Endpoint actor = controller.owner();
        List.copyOf(pending).stream().filter(write -> write.actor() == actor).forEach(this::complete);
    }

    Handler handler() {
        return handler;
    }

    /** Resumes a handler that was waiting. */
    void handler(Handler resumed) {
        handler = resumed;
    }

    /** Called before a handler, a task or a timer runs. */
    void handlerBegins() {
        handler = new Handler();
    }

    /** Called when the running handler answers a client. */
    void answered(Endpoint client) {
        handler.client = client;
    }

    /** Removes the changes that a crashed node has not stored. */
    void crashed(Node node) {
        database.crashed(node.name(), nowNanos());
        List<Write> lost = pending.stream().filter(write -> write.actor().node() == node).toList();
        pending.removeAll(lost);
        lost.forEach(this::reportLost);
    }

    private void reportLost(Write write) {
        Endpoint client = write.handler().client;
        if (client != null) {
            controller.port().lost(new LostMessage(write.actor().node().name(), client.name(), write.text(),
                    LostMessage.Reason.ANSWERED_EARLY));
        }
    }

    /** Clears the state of the last execution. */
    void reset() {
        database.clear();
        pending.clear();
        handlerBegins();
    }
}

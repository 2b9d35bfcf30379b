package dev.heddle.akka.persistence;

import com.typesafe.config.Config;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.StoreErrors;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.StoredEvent;
import dev.heddle.system.service.ServiceExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The requests from persistent actors and leases to the simulated database. */
public final class DatabaseCalls {
    /** The suffix of the endpoint from which the database replies to an actor, as in {@code cart/journal}. */
    private static final String JOURNAL = "/journal";

    private final ActorHost host;
    private final Port port;
    private final Database database;
    private final IdentityHashMap<Object, Queries> readJournals = new IdentityHashMap<>();
    /** The changes that are in flight to the database. */
    private final List<Exchange> writes = new ArrayList<>();
    /** The circuit breakers, by node and then by plugin. */
    private final Map<String, Map<String, SimulatedBreaker>> breakers = new HashMap<>();

    public DatabaseCalls(ActorHost host, Database database) {
        this.host = host;
        port = host.jvm().port();
        this.database = database;
    }

    /** The fate of a request whose caller has stopped waiting. */
    private enum AfterTimeout {
        /** It has no effect anyway. */
        NOTHING,
        /** It has been carried out, and only the reply is late. */
        DONE,
        /** It is carried out when it arrives, unless it is lost. */
        COMMITS_LATE
    }

    private enum Stage {
        AWAITED, TIMED_OUT, ENDED
    }

    /** A request on its way. Its caller gets exactly one outcome: the result, a failure, or a timeout. */
    private final class Exchange {
        private final Endpoint actor = SimulatedThread.currentOwner();
        private final Activity.Handler handler = Activity.current().handler();
        private final DatabaseRequest request;
        private final SimulatedBreaker breaker;
        private final Optional<Throwable> refusal;
        private final AfterTimeout afterTimeout;
        private Optional<PluginTimer> timeout = Optional.empty();
        private Stage stage = Stage.AWAITED;

        Exchange(DatabaseRequest request, SimulatedBreaker breaker, AfterTimeout afterTimeout) {
            this.afterTimeout = afterTimeout;
            this.request = request;
            this.breaker = breaker;
            refusal = begin(breaker);
        }

        void send() {
            Endpoint journal = replyingEndpoint();
            SimulatedProcess process = host.process(actor.node());
            ServiceExchange step = new ServiceExchange(process, journal, host.texts().normalize(request.text()), () -> {
                Activity.current().beginHandler();
                arrive();
            }, this::fail);
            if (refusal.isPresent()) {
                port.submit(step);
                return;
            }
            step.delayedBy(Optional.of(request.peer())).submit(
                    sent -> port.calls().add(actor.node(), null, CallPurpose.of(request.text())).requestedBy(sent));
            if (isTimeSimulated() && breaker.callTimeoutNanos() != SimulatedBreaker.NO_TIMEOUT) {
                long deadlineNanos = nowNanos() + breaker.callTimeoutNanos();
                timeout = Optional.of(new PluginTimer(PluginTimer.Kind.TIMEOUT, journal, deadlineNanos,
                        () -> process.run(journal, this::timeOut)));
                timeout.ifPresent(port::arm);
            }
        }

        /** Returns a separate endpoint, so that replies can overtake messages that the actor sends to itself. */
        private Endpoint replyingEndpoint() {
            // A lease sends its renewals from that endpoint, whose name must not grow with each of them.
            boolean isSeparate = request.peer().equals(LeaseServer.PEER) && actor.name().endsWith(JOURNAL);
            return isSeparate ? actor : port.endpoint(actor.node(), actor.name() + JOURNAL);
        }

        void arrive() {
            if (refusal.isPresent()) {
                fail(refusal.get());
            } else if (stage == Stage.AWAITED) {
                end();
                breaker.succeeded();
                request.work().get().run();
            } else if (stage == Stage.TIMED_OUT) {
                end();
                StepNotes.note(Note.Kind.LOSS, () -> Clause.of("reaches the database after it has timed out"));
                Object unusedReply = request.work().get();
            }
        }

        private void fail(Throwable cause) {
            boolean isAwaited = stage == Stage.AWAITED;
            if (writes.contains(this)) {
                reportLost();
            }
            end();
            if (!isAwaited) {
                return;
            }
            if (refusal.isPresent()) {
                StepNotes.note(Note.Kind.LOSS, () -> Clause.of("fails, because the circuit breaker is open"));
            } else {
                breaker.failed(nowNanos());
            }
            pass(cause);
        }

        private void pass(Throwable failure) {
            StoreErrors.of(host.process(actor.node())).add(failure);
            request.fails().accept(failure);
        }

        private void timeOut() {
            breaker.failed(nowNanos());
            if (afterTimeout == AfterTimeout.COMMITS_LATE) {
                stage = Stage.TIMED_OUT;
            } else {
                end();
            }
            if (afterTimeout == AfterTimeout.DONE) {
                Object unusedReply = request.work().get();
            }
            String sentence = switch (afterTimeout) {
                case NOTHING -> "gives up on %s";
                case DONE -> "gives up on %s, which takes effect all the same";
                case COMMITS_LATE -> "gives up on %s, which is still on its way";
            };
            StepNotes.note(Note.Kind.LOSS, () -> Clause.of(sentence, host.texts().normalize(request.text())));
            pass(new TimeoutException("Circuit Breaker Timed out."));
        }

        private void end() {
            stage = Stage.ENDED;
            writes.remove(this);
            timeout.ifPresent(port::cancel);
        }

        void reportLost() {
            Endpoint client = handler.client();
            if (client != null) {
                port.lost(new LostMessage(actor.node().name(), client.name(), request.text(),
                        LostMessage.Reason.REPLIED_EARLY, false));
            }
        }
    }

    /** Returns the database of the current execution. */
    public Database database() {
        return database;
    }

    /** Returns the name of the node whose code is running. */
    String node() {
        return SimulatedThread.currentOwner() == null ? "" : SimulatedThread.currentOwner().node().name();
    }

    /** Returns the simulated time. */
    long nowNanos() {
        return port.nowNanos();
    }

    /** Returns the process of the node whose code is running. */
    SimulatedProcess process() {
        Endpoint running = SimulatedThread.currentOwner();
        return running == null ? SimulatedProcess.current() : host.process(running.node());
    }

    boolean isTimeSimulated() {
        return port.isTimeSimulated();
    }

    /** Records that a replacement is used. A plugin outlives an execution, so its creation would not show that. */
    void uses(Remark replacement) {
        port.remark(replacement);
    }

    /** Records that a lost lease stops its owner, such as a shard, with the requests that the owner is handling. */
    void ownerMustStop() {
        port.excuses().libraryStopsActorOn(process().node());
    }

    /** Returns the running node's circuit breaker for a journal or a snapshot store. */
    SimulatedBreaker breaker(String plugin, Config settings) {
        return breakers.computeIfAbsent(node(), node -> new HashMap<>())
                .computeIfAbsent(plugin, name -> SimulatedBreaker.of(settings));
    }

    /** Lets a breaker judge a call. In asynchronous time it refuses nothing, as its timeouts have no meaning there. */
    private Optional<Throwable> begin(SimulatedBreaker breaker) {
        return isTimeSimulated() ? breaker.begin(nowNanos()) : Optional.empty();
    }

    /** Passes a read, which takes no time, through a breaker. Returns the exception if the breaker refuses it. */
    Optional<Throwable> read(SimulatedBreaker breaker) {
        Optional<Throwable> refusal = begin(breaker);
        if (refusal.isEmpty()) {
            breaker.succeeded();
        } else {
            StoreErrors.of(process()).add(refusal.get());
        }
        return refusal;
    }

    /**
     * Reads the events of a recovering actor. That takes a step of its own only if a fault would hit it. Otherwise
     * properties would see half-recovered actors, and each start of an entity would cost several steps.
     */
    void recover(DatabaseRequest request, SimulatedBreaker breaker) {
        Endpoint actor = SimulatedThread.currentOwner();
        if (actor != null && (actor.node().isNextCallHit() || port.slowPeers().isSlow(request.peer()))) {
            new Exchange(request, breaker, AfterTimeout.NOTHING).send();
            return;
        }
        read(breaker).ifPresentOrElse(request.fails(), () -> request.work().get().run());
    }

    /** Sends a request without a time limit; see {@link #request(DatabaseRequest, SimulatedBreaker)}. */
    void request(String text, Runnable arrives, Consumer<Throwable> fails) {
        request(new DatabaseRequest(text, () -> arrives, fails),
                SimulatedBreaker.neverOpen(SimulatedBreaker.NO_TIMEOUT));
    }

    /**
     * Sends a request from the running actor to the database. It arrives as a separate event, and is lost if the node
     * crashes first.
     */
    void request(DatabaseRequest request, SimulatedBreaker breaker) {
        if (SimulatedThread.currentOwner() == null) {
            request.work().get().run();
            return;
        }
        new Exchange(request, breaker, AfterTimeout.DONE).send();
    }

    /**
     * Sends a request that stores a change. If the change is lost after the running handler has replied to a client,
     * {@code replies-are-durable} is violated. A change that times out is stored when it arrives.
     */
    void persist(DatabaseRequest request, SimulatedBreaker breaker) {
        if (SimulatedThread.currentOwner() == null) {
            request.work().get().run();
            return;
        }
        Exchange write = new Exchange(request, breaker, AfterTimeout.COMMITS_LATE);
        writes.add(write);
        port.persists();
        write.send();
    }

    /** Completes the writes that the running actor sent before it restarted, except those that have timed out. */
    void completeWrites() {
        Endpoint actor = SimulatedThread.currentOwner();
        List.copyOf(writes).stream().filter(write -> write.actor == actor && write.stage == Stage.AWAITED)
                .forEach(Exchange::arrive);
    }

    /** Runs code on the running endpoint after an interval. Asynchronous time has no heartbeats. */
    void afterHeartbeatInterval(long intervalNanos, Runnable heartbeat) {
        Endpoint running = SimulatedThread.currentOwner();
        if (running == null || !isTimeSimulated()) {
            return;
        }
        SimulatedProcess process = process();
        port.arm(new PluginTimer(PluginTimer.Kind.HEARTBEAT, running, nowNanos() + intervalNanos,
                () -> process.run(running, heartbeat)));
    }

    /** Runs code on the running endpoint once a request has had no answer for some time. */
    void afterTimeout(long timeoutNanos, Runnable code) {
        Endpoint running = SimulatedThread.currentOwner();
        if (running == null) {
            code.run();
            return;
        }
        SimulatedProcess process = process();
        port.arm(new PluginTimer(PluginTimer.Kind.TIMEOUT, running, nowNanos() + timeoutNanos,
                () -> process.run(running, code)));
    }

    /** Runs code as the running actor, at the first multiple of an interval after the next event is stored. */
    void afterNextEvent(Duration interval, Runnable poll) {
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

    /** Returns the simulated queries for each read journal that was handed to the application. */
    Map<Object, Queries> readJournals() {
        return readJournals;
    }

    /** Returns the key of an actor's data. File-based plugins store data per node; other plugins share it. */
    String key(Config plugin, String persistenceId) {
        boolean files = plugin.getString("class").matches(".*\\.(LeveldbJournal|LocalSnapshotStore)");
        return files ? node() + " " + persistenceId : persistenceId;
    }

    /** Returns false for an event stored in another node's files. */
    boolean sees(StoredEvent event) {
        String persistenceId = event.header().persistenceId();
        return event.key().equals(persistenceId) || event.key().equals(node() + " " + persistenceId);
    }

    /** Reports a request that the simulated database does not support, and returns the error that aborts the caller. */
    static Error unknown(String plugin, String request) {
        return SimulatedThread.current().refuse("sent the simulated " + plugin + " an unsupported request: "
                + request, "use only the standard Akka Persistence requests and queries");
    }

    /** Removes the changes that a crashed node has not stored. */
    public void crashed(Node node) {
        breakers.remove(node.name());
        List<Exchange> lost = writes.stream().filter(write -> write.actor.node() == node).toList();
        writes.removeAll(lost);
        lost.forEach(Exchange::reportLost);
    }

    /** Clears the state of the last execution. */
    public void reset() {
        database.clear();
        writes.clear();
        breakers.clear();
    }
}

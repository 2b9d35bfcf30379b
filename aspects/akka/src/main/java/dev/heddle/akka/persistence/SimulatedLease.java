package dev.heddle.akka.persistence;

import akka.actor.ActorSystem;
import akka.coordination.lease.LeaseException;
import akka.coordination.lease.LeaseSettings;
import akka.coordination.lease.LeaseTimeoutException;
import akka.coordination.lease.TimeoutSettings;
import akka.coordination.lease.scaladsl.Lease;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.machine.ClockCalls;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.journal.Leases;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import scala.Function1;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.concurrent.Promise$;
import scala.runtime.BoxedUnit;

/**
 * A lease in the simulated database that follows the protocol of Akka's Kubernetes lease. Its owner renews it after
 * each {@code heartbeat-interval}, and loses it if a renewal fails, times out or finds another owner. A lost lease is
 * not released: other owners must wait until it expires, which gives the former owner time to stop its work.
 */
final class SimulatedLease extends Lease {
    /** The name by which a fault slows the server of all leases down. */
    static final String PEER = "lease";

    private static final String CLASS = "lease-class";
    private static final Remark USED = Remark.ofUsed(Replacement.LEASE);
    private static final Function1<Option<Throwable>, BoxedUnit> NO_CALLBACK = reason -> BoxedUnit.UNIT;

    private final DatabaseCalls database;
    private final ActorSystem system;
    private final TimeoutSettings timeouts;
    private final SimulatedBreaker breaker;
    /** False if the settings name another implementation, which need only keep the general contract of a lease. */
    private final boolean isKubernetes;
    /** The operations that have not ended. Only the first has begun, so that none overtakes another. */
    private final Deque<Runnable> operations = new ArrayDeque<>();
    private Function1<Option<Throwable>, BoxedUnit> onLost = NO_CALLBACK;
    private SimulatedProcess process;
    private boolean held;
    /** The number of times that the lease was granted. A heartbeat is valid for only one of them. */
    private int grants;

    SimulatedLease(DatabaseCalls database, ActorSystem system, LeaseSettings settings) {
        super(settings);
        this.database = database;
        this.system = system;
        process = database.process();
        timeouts = settings.timeoutSettings();
        breaker = SimulatedBreaker.neverOpen(timeouts.operationTimeout().toNanos());
        String implementation = settings.leaseConfig().hasPath(CLASS) ? settings.leaseConfig().getString(CLASS) : "";
        isKubernetes = implementation.isEmpty() || implementation.contains("Kubernetes");
    }

    @Override
    public Future<Object> acquire() {
        return acquire(NO_CALLBACK);
    }

    @Override
    public Future<Object> acquire(Function1<Option<Throwable>, BoxedUnit> lost) {
        database.uses(USED);
        forgetCrashedOwner();
        Promise<Object> result = Promise$.MODULE$.apply();
        enqueue(() -> {
            if (held) {
                onLost = lost;
                end(() -> result.success(true));
                return;
            }
            call("acquire", this::tryAcquire, acquired -> {
                if (acquired) {
                    hold(lost);
                }
                result.success(acquired);
            }, result::failure);
        });
        return result.future();
    }

    @Override
    public Future<Object> release() {
        forgetCrashedOwner();
        Promise<Object> result = Promise$.MODULE$.apply();
        enqueue(() -> {
            if (!held && isKubernetes) {
                end(() -> result.failure(new LeaseException("cannot release " + name() + ": it is not acquired")));
                return;
            }
            if (!held) {
                end(() -> result.success(false));
                return;
            }
            held = false;
            call("release", () -> {
                leases().release(name(), settings().ownerName());
                return true;
            }, result::success, result::failure);
        });
        return result.future();
    }

    @Override
    public boolean checkLease() {
        return held && process.isAlive();
    }

    /** Resets the state after a crash, because a shared actor system hands the same object to the restarted node. */
    private void forgetCrashedOwner() {
        if (!process.isAlive()) {
            process = database.process();
            operations.clear();
            held = false;
        }
    }

    private void hold(Function1<Option<Throwable>, BoxedUnit> lost) {
        held = true;
        onLost = lost;
        grants++;
        awaitHeartbeat(grants);
    }

    private void awaitHeartbeat(int grant) {
        database.afterHeartbeatInterval(timeouts.heartbeatInterval().toNanos(), () -> enqueue(() -> renew(grant)));
    }

    private void renew(int grant) {
        boolean isCurrent = held && grant == grants;
        if (!isCurrent || system.whenTerminated().isCompleted()) {
            end(() -> {});
            return;
        }
        call("renew", () -> leases().tryRenew(name(), newGrant()), renewed -> {
            if (renewed) {
                awaitHeartbeat(grant);
            } else {
                lose(Option.empty());
            }
        }, cause -> lose(Option.apply(cause)));
    }

    private void lose(Option<Throwable> reason) {
        held = false;
        StepNotes.note(Note.Kind.LOSS, () -> Clause.of("loses the lease %s", name()));
        // Akka stops a shard or a singleton, with its requests. The application must answer for its own callback.
        if (onLost.getClass().getName().startsWith("akka.cluster.")) {
            database.ownerMustStop();
        }
        try {
            onLost.apply(reason);
        } catch (Exception e) {
            // The Kubernetes lease also survives its callback.
            system.log().warning("The callback for a lost lease threw {}", e);
        }
    }

    /** Returns the record that the owner writes. That of the Kubernetes lease expires two intervals early. */
    private Leases.Grant newGrant() {
        long marginNanos = isKubernetes ? 2 * timeouts.heartbeatInterval().toNanos() : 0;
        Duration valid = Duration.ofNanos(timeouts.heartbeatTimeout().toNanos() - marginNanos);
        SimulatedProcess owner = process;
        return new Leases.Grant(settings().ownerName(), ClockCalls.currentTimeMillis() + valid.toMillis(),
                database.nowNanos() + valid.toNanos(), () -> held && owner.isAlive());
    }

    private boolean tryAcquire() {
        // Asynchronous time has no heartbeats, because they could take any time. A living owner keeps the lease.
        if (!database.isTimeSimulated() && leases().isHeld(name())) {
            return false;
        }
        return leases().tryAcquire(name(), newGrant(), ClockCalls.currentTimeMillis());
    }

    /** Sends the running operation's request, whose outcome ends the operation. */
    private void call(String verb, BooleanSupplier work, Consumer<Boolean> succeeds, Consumer<Throwable> fails) {
        String text = verb + " lease " + name();
        database.request(new DatabaseRequest(PEER, text, () -> {
            boolean result = work.getAsBoolean();
            return () -> end(() -> succeeds.accept(result));
        }, cause -> end(() -> fails.accept(asLeaseFailure(cause, text)))), breaker);
    }

    private static Throwable asLeaseFailure(Throwable cause, String request) {
        if (!(cause instanceof TimeoutException)) {
            return cause;
        }
        // Only a fault makes the server slow, so this is no more the application's failure than a lost call is.
        return new LeaseTimeoutException("timed out trying to " + request).initCause(InjectedException.ofLostCall());
    }

    private void enqueue(Runnable operation) {
        operations.add(operation);
        if (operations.size() == 1) {
            operation.run();
        }
    }

    /** Reports the outcome of the running operation, and begins the next one. */
    private void end(Runnable report) {
        report.run();
        operations.remove();
        if (!operations.isEmpty()) {
            operations.element().run();
        }
    }

    private Leases leases() {
        return database.database().leases();
    }

    private String name() {
        return settings().leaseName();
    }
}

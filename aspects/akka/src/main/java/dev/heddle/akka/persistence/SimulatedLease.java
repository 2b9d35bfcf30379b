package dev.heddle.akka.persistence;

import akka.actor.ActorSystem;
import akka.coordination.lease.LeaseException;
import akka.coordination.lease.LeaseSettings;
import akka.coordination.lease.LeaseTimeoutException;
import akka.coordination.lease.TimeoutSettings;
import akka.coordination.lease.scaladsl.Lease;
import dev.heddle.jvm.machine.ClockCalls;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.journal.Leases;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import scala.Function1;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.concurrent.Promise$;
import scala.runtime.BoxedUnit;

/**
 * A lease in the simulated database, for programs whose own lease cannot run; see {@link LeaseAdvice}. It follows the
 * protocol of the Kubernetes lease. Its owner renews it after each {@code heartbeat-interval}, and loses it if the
 * renewal finds another owner, or fails too often. A lost lease is not released: other owners must wait until it
 * expires, which gives the former owner time to stop its work.
 */
final class SimulatedLease extends Lease {
    private static final Function1<Option<Throwable>, BoxedUnit> NO_CALLBACK = reason -> BoxedUnit.UNIT;

    private final DatabaseCalls database;
    private final ActorSystem system;
    private final TimeoutSettings timeouts;
    private final LeaseRules rules;
    private final LeaseServer server;
    /** The operations that have not ended. Only the first has begun, so that none overtakes another. */
    private final Deque<Runnable> operations = new ArrayDeque<>();
    private Function1<Option<Throwable>, BoxedUnit> onLost = NO_CALLBACK;
    private SimulatedProcess process;
    private boolean held;
    /** True while a request to acquire or release the lease is in flight. */
    private boolean changing;
    /** The number of times that the lease was granted. A heartbeat is valid for only one of them. */
    private int grants;

    SimulatedLease(DatabaseCalls database, ActorSystem system, LeaseSettings settings) {
        super(settings);
        this.database = database;
        this.system = system;
        process = database.process();
        timeouts = settings.timeoutSettings();
        rules = new LeaseRules(settings);
        server = new LeaseServer(database, timeouts.operationTimeout().toNanos());
    }

    @Override
    public Future<Object> acquire() {
        return acquire(NO_CALLBACK);
    }

    @Override
    public Future<Object> acquire(Function1<Option<Throwable>, BoxedUnit> lost) {
        forgetCrashedOwner();
        Promise<Object> result = Promise$.MODULE$.apply();
        if (isChanging()) {
            // The lease's actor does not answer this request.
            database.afterTimeout(timeouts.operationTimeout().toNanos(), () -> result.failure(new LeaseTimeoutException(
                    "timed out trying to acquire lease " + name() + ", which was being acquired or released")));
            return result.future();
        }
        enqueue(() -> {
            if (held) {
                onLost = lost;
                end(() -> result.success(true));
                return;
            }
            changing = true;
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
        if (isChanging()) {
            return result.failure(notAcquired()).future();
        }
        enqueue(() -> {
            if (!held && rules.isKubernetes()) {
                end(() -> result.failure(notAcquired()));
                return;
            }
            if (!held) {
                end(() -> result.success(false));
                return;
            }
            held = false;
            changing = true;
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

    /** Returns true while a Kubernetes lease waits for its server in order to be acquired or released. */
    private boolean isChanging() {
        return rules.isKubernetes() && changing;
    }

    private LeaseException notAcquired() {
        return new LeaseException("cannot release " + name() + ": it is not acquired");
    }

    /** Resets the state after a crash, because a shared actor system hands the same object to the restarted node. */
    private void forgetCrashedOwner() {
        if (!process.isAlive()) {
            process = database.process();
            operations.clear();
            changing = false;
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
        database.afterHeartbeatInterval(timeouts.heartbeatInterval().toNanos(), () -> enqueue(() -> renew(grant, 0)));
    }

    /** Repeats a failed renewal, or gives the lease up. All repetitions fit into one heartbeat interval. */
    private void retry(int grant, int retries, Throwable cause) {
        int maxRetries = rules.maxRetries();
        if (retries >= maxRetries) {
            lose(Option.apply(cause));
            return;
        }
        database.afterHeartbeatInterval(timeouts.heartbeatInterval().toNanos() / (maxRetries + 1),
                () -> enqueue(() -> renew(grant, retries + 1)));
    }

    private void renew(int grant, int retries) {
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
        }, cause -> retry(grant, retries, cause));
    }

    private void lose(Option<Throwable> reason) {
        held = false;
        LeaseServer.recordLoss(database, name(), onLost);
        try {
            onLost.apply(reason);
        } catch (Exception e) {
            // The Kubernetes lease also survives its callback.
            system.log().warning("The callback for a lost lease threw {}", e);
        }
    }

    /** Returns the record that the owner writes. */
    private Leases.Grant newGrant() {
        Duration valid = rules.validity();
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
    private void call(String verb, Supplier<Boolean> work, Consumer<Boolean> succeeds, Consumer<Throwable> fails) {
        server.call(verb + " lease " + name(), work, result -> end(() -> succeeds.accept(result)),
                cause -> end(() -> fails.accept(cause)));
    }

    private void enqueue(Runnable operation) {
        operations.add(operation);
        if (operations.size() == 1) {
            operation.run();
        }
    }

    /** Reports the outcome of the running operation, and begins the next one. */
    private void end(Runnable report) {
        changing = false;
        report.run();
        operations.remove();
        if (!operations.isEmpty()) {
            operations.element().run();
        }
    }

    private Leases leases() {
        return server.leases();
    }

    private String name() {
        return settings().leaseName();
    }
}

package dev.heddle.akka.persistence;

import akka.coordination.lease.LeaseSettings;
import akka.coordination.lease.scaladsl.Lease;
import dev.heddle.system.journal.Database.Holder;
import java.util.function.Supplier;
import scala.Function1;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.concurrent.Promise$;
import scala.runtime.BoxedUnit;

/**
 * A lease in the simulated database. Like Akka's Kubernetes lease, it is held until released. If the owner crashes,
 * others can acquire it after {@code heartbeat-timeout}. Requests have no timeout: {@code lease-operation-timeout} is
 * ignored.
 */
final class SimulatedLease extends Lease {
    private final DatabaseCalls database;
    private final Holder self;
    private boolean held;

    SimulatedLease(DatabaseCalls database, LeaseSettings settings) {
        super(settings);
        this.database = database;
        self = new Holder(settings.ownerName(), database.node(),
                settings.timeoutSettings().heartbeatTimeout().toNanos());
    }

    @Override
    public Future<Object> acquire() {
        return ask("acquire", () -> {
            held = database.database().acquire(settings().leaseName(), self, database.nowNanos());
            return held;
        });
    }

    /**
     * Acquires the lease and ignores the callback. The simulated database is always reachable, so the lease is never
     * lost.
     */
    @Override
    public Future<Object> acquire(Function1<Option<Throwable>, BoxedUnit> lost) {
        return acquire();
    }

    @Override
    public Future<Object> release() {
        return ask("release", () -> {
            held = false;
            return database.database().release(settings().leaseName(), self);
        });
    }

    private Future<Object> ask(String verb, Supplier<Boolean> answer) {
        Promise<Object> promise = Promise$.MODULE$.apply();
        database.request(verb + " lease " + settings().leaseName(),
                () -> promise.success(answer.get()), promise::failure);
        return promise.future();
    }

    @Override
    public boolean checkLease() {
        return held;
    }
}

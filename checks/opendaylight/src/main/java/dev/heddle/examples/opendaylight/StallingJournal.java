package dev.heddle.examples.opendaylight;

import akka.dispatch.Futures;
import akka.persistence.AtomicWrite;
import akka.persistence.journal.inmem.InmemJournal;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/** Akka's in-memory journal, extended so that a server's writes can stall until that server crashes. */
final class StallingJournal extends InmemJournal {
    private static final Map<String, Promise<Seq<Try<BoxedUnit>>>> STALLED = new ConcurrentHashMap<>();

    /** Leaves a server's subsequent writes unfinished. Akka replies in order, so later replies wait too. */
    static void stall(String server) {
        STALLED.put(server, Futures.promise());
    }

    /** Discards the unfinished writes of a server. */
    static void crashed(String server) {
        var unfinished = STALLED.remove(server);
        if (unfinished != null) {
            unfinished.failure(new IOException(server + " has crashed"));
        }
    }

    @Override
    public Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> writes) {
        var unfinished = STALLED.get(writes.head().persistenceId());
        return unfinished == null ? super.asyncWriteMessages(writes) : unfinished.future();
    }
}

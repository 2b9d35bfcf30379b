package dev.heddle.examples.register;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import dev.heddle.examples.register.RegisterMessage.Holding;
import dev.heddle.examples.register.RegisterMessage.Query;
import dev.heddle.examples.register.RegisterMessage.Sealed;
import dev.heddle.examples.register.RegisterMessage.Stored;
import dev.heddle.examples.register.Request.Read;
import dev.heddle.examples.register.Request.Write;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A replica that serves each request by reading the newest copy from a majority and storing the result at a majority.
 * This works because any two majorities overlap (Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing
 * Systems", J. ACM 42(1), 1995; for multiple writers, Lynch and Shvartsman, FTCS 1997).
 *
 * <p>A node handles one request at a time and retransmits to nodes that have not replied.
 */
final class MajorityRegister extends AbstractActorWithTimers implements Replica {
    private static final String AGAIN = "again";
    private static final Duration PATIENCE = Duration.ofMillis(100);

    /** A client's request. */
    private record Job(ActorRef client, Request request) {}

    private final String name;
    private final List<ActorRef> replicas;
    private final RegisterStorage storage;
    private final boolean checksums;
    private final Deque<Job> jobs = new ArrayDeque<>();
    private final Set<ActorRef> answered = new HashSet<>();
    private Copy copy;
    /** The {@code Query} or {@code Store} awaiting replies from a majority, or null if this node is idle. */
    private RegisterMessage question;
    /** The newest copy seen while serving the current request. */
    private Copy newest;
    private int number;

    /**
     * @param replicas all nodes, including this one
     * @param checksums true if messages carry a checksum
     */
    MajorityRegister(String name, List<ActorRef> replicas, RegisterStorage storage, boolean checksums) {
        this.name = name;
        this.replicas = replicas;
        this.storage = storage;
        this.checksums = checksums;
        copy = storage.load();
    }

    @Override
    public Copy copy() {
        return copy;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Request.class, request -> {
                    jobs.add(new Job(getSender(), request));
                    if (question == null) {
                        begin();
                    }
                })
                .match(RegisterMessage.class, this::take)
                .match(Sealed.class, sealed -> {
                    if (sealed.intact()) {
                        take(sealed.content());
                    }
                })
                .matchEquals(AGAIN, again -> ask())
                .build();
    }

    // ---- as the coordinator of a client's request ----

    private void begin() {
        if (jobs.isEmpty()) {
            question = null;
            getTimers().cancel(AGAIN);
        } else {
            newest = copy;
            put(new Query(storage.starts(), ++number));
        }
    }

    private void put(RegisterMessage next) {
        question = next;
        answered.clear();
        ask();
    }

    private void ask() {
        replicas.stream().filter(r -> !answered.contains(r)).forEach(r -> send(r, question));
        getTimers().startSingleTimer(AGAIN, AGAIN, PATIENCE);
    }

    private void holding(Holding answer) {
        Copy theirs = new Copy(answer.counter(), answer.writer(), answer.value());
        newest = theirs.newerThan(newest) ? theirs : newest;
        if (!majority()) {
            return;
        }
        if (jobs.peek().request() instanceof Write write) {
            // The copy is stored before it is sent, so that this counter is never used for another value.
            newest = new Copy(Math.max(newest.counter(), copy.counter()) + 1, name, write.value());
            keep(newest);
        }
        put(new RegisterMessage.Store(storage.starts(), ++number, newest.counter(), newest.writer(), newest.value()));
    }

    private void stored() {
        if (majority()) {
            done(jobs.peek().request() instanceof Read ? newest.value() : Request.DONE);
        }
    }

    private boolean majority() {
        answered.add(getSender());
        return answered.size() > replicas.size() / 2;
    }

    private void done(String answer) {
        jobs.remove().client().tell(answer, getSelf());
        begin();
    }

    // ---- as a replica ----

    private void take(RegisterMessage message) {
        if (message instanceof Query query) {
            send(getSender(), new Holding(query.start(), query.number(), copy.counter(), copy.writer(), copy.value()));
        } else if (message instanceof RegisterMessage.Store wanted) {
            keep(new Copy(wanted.counter(), wanted.writer(), wanted.value()));
            send(getSender(), new Stored(wanted.start(), wanted.number()));
        } else if (message instanceof Holding holding) {
            if (question instanceof Query asked && asked.equals(new Query(holding.start(), holding.number()))) {
                holding(holding);
            }
        } else if (message instanceof Stored done && question instanceof RegisterMessage.Store asked
                && asked.start() == done.start() && asked.number() == done.number()) {
            stored();
        }
    }

    private void keep(Copy other) {
        if (other.newerThan(copy)) {
            storage.keep(other);
            copy = other;
        }
    }

    private void send(ActorRef to, RegisterMessage message) {
        to.tell(checksums ? Sealed.of(message) : message, getSelf());
    }
}

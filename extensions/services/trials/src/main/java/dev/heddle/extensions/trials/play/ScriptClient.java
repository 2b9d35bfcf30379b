package dev.heddle.extensions.trials.play;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.outcome.StartingState;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.run.routine.RoutineClock;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The client of a script. It sends one request at a time, or two, and reads the outcome. */
public final class ScriptClient {
    /** The clients that send the first and the second request of a pair. The others are sent by {@link #OTHER}. */
    public static final List<String> OF_PAIR = List.of("c1", "c2");
    static final String OTHER = "c3";

    /** The time in which a message without a reply address is answered, if at all. */
    private static final Duration ONE_WAY_TIME = Duration.ofSeconds(1);

    /** The age from which a login is repeated before a perturbation, unless logins are known to last longer. */
    private static final Duration MAX_LOGIN_AGE = Duration.ofSeconds(20);

    private final World world;
    private final RequestList list;
    private final RequestCatalog catalog;
    private final RoutineClock clock;
    private final ListSession session;

    /** The requests whose calls and points are being recorded. */
    private final List<SentRequest> followed = new ArrayList<>();

    /** The requests that have led to the current state. */
    private List<ListedSend> history = new ArrayList<>();

    /** The time of each login that is in use. */
    private Map<String, Long> loginNanos = new HashMap<>();
    private Duration maxLoginAge = MAX_LOGIN_AGE;
    private Duration provenLoginAge = Duration.ZERO;

    private int maxReads = Integer.MAX_VALUE;
    private List<String> unread = List.of();
    /** The data of the last observation. */
    private List<Fact> observed = List.of();

    ScriptClient(World world, Workload workload, RoutineClock clock) {
        this.world = world;
        this.clock = clock;
        list = workload.requestList();
        catalog = workload.catalog();
        session = world.attachment(ListSession.Source.class).orElseThrow().session();
        world.port().calls().listen(call -> followed.forEach(request -> request.see(call)), false);
        world.port().calls().countRandomChoices();
    }

    /** One request on its way. It is not sent if it needs a value that no reply has supplied. */
    final class Attempt {
        private final Slot slot;
        private final String client;
        private final long valueSeed;
        private Optional<SentRequest> sent = Optional.empty();

        private Attempt(Slot slot, String client, long earlier) {
            this.slot = slot;
            this.client = client;
            valueSeed = Mix64.mix(Mix64.mix(slot.send().name().hashCode(), earlier), slot.valueSet());
        }

        Optional<SentRequest> sent() {
            return sent;
        }

        ListedSend listedSend() {
            return slot.send();
        }

        /** Returns a routine that sends the request, and does not wait. */
        Routine send() {
            return Routine.later(() -> session.canSend(slot.send().command())
                    ? Routine.of(clock.perform(this::command), Routine.run(this::follow))
                    : Routine.NOTHING);
        }

        private Command command() {
            session.prepare(valueSeed);
            return new Command(client, slot.send().node(), slot.send().command());
        }

        private void follow() {
            sent.ifPresent(followed::remove);
            sent = Optional.of(new SentRequest(world, slot.send(), request(slot.send())));
            followed.add(sent.get());
        }

        Routine awaitReply() {
            return Routine.later(() -> sent
                    .map(request -> clock.await(request::hasReply,
                            request.expectsReply() ? TrialDurations.REPLY_TIMEOUT : ONE_WAY_TIME))
                    .orElse(Routine.NOTHING));
        }

        /** Returns a routine that sends the request and waits for its reply. If its login has expired, it logs in. */
        Routine complete() {
            return Routine.of(send(), awaitReply(), Routine.later(() -> lacksLogin()
                    ? Routine.of(logIn(request(slot.send()).links().logins()), send(), awaitReply())
                    : Routine.NOTHING));
        }

        private boolean lacksLogin() {
            ListedRequest request = request(slot.send());
            int status = sent.flatMap(SentRequest::reply).map(Reply::status).orElse(Reply.NO_STATUS);
            boolean denied =
                    status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
            return denied && !request.links().logins().isEmpty()
                    && !catalog.declares(request.kind(), status);
        }

        /** Lets later requests use the reply. */
        void capture() {
            sent.filter(request -> slot.captured() && request.hasReply())
                    .ifPresent(request -> session.capture(request.operation()));
        }

        /** Stops following the request, and returns its record. */
        Exchange finish() {
            sent.ifPresent(followed::remove);
            return sent.map(request -> request.exchange(session)).orElse(
                    new Exchange(slot.send(), Exchange.Fate.NOT_SENT, Reply.NO_STATUS, "", Exchange.Details.NONE));
        }
    }

    /** Returns an attempt with new unique values, which depend only on how often the request has been sent. */
    Attempt attempt(Slot slot, String client) {
        return new Attempt(slot, client, timesSent(slot.send().name()));
    }

    /** Returns an attempt with the unique values that the request had when it was last sent. */
    Attempt repetition(ListedSend send, String client) {
        return new Attempt(Slot.of(send), client, Math.max(0, timesSent(send.name()) - 1));
    }

    private long timesSent(String name) {
        return history.stream().filter(earlier -> earlier.name().equals(name)).count();
    }

    /** Returns a routine that sends a request of the setup, and then waits for the given time. */
    public Routine send(ListedSend send, Duration pace, Consumer<Exchange> result) {
        return Routine.later(() -> {
            Attempt attempt = attempt(Slot.of(send), OTHER);
            return Routine.of(attempt.complete(), clock.pause(pace), Routine.run(() -> {
                attempt.capture();
                remember(send);
                Exchange exchange = attempt.finish();
                noteLoginAge(exchange, pace);
                result.accept(exchange);
            }));
        });
    }

    /** Only a write shows that its login is valid, since a read may be open to all. */
    private void noteLoginAge(Exchange exchange, Duration sinceReply) {
        ListedRequest request = request(exchange.send());
        if (exchange.succeeded() && !request.isRead()) {
            request.links().logins().stream().map(loginNanos::get).filter(Objects::nonNull)
                    .map(nanos -> Duration.ofNanos(clock.nowNanos() - nanos).minus(sinceReply))
                    .min(Comparator.naturalOrder()).filter(age -> age.compareTo(provenLoginAge) > 0)
                    .ifPresent(age -> provenLoginAge = age);
        }
    }

    /** Returns the age of the oldest login with which a write has succeeded. */
    public Duration provenLoginAge() {
        return provenLoginAge;
    }

    /** Lets logins grow older before they are repeated. Checking a password is slow on purpose. */
    public void trustLoginsFor(Duration age) {
        maxLoginAge = Collections.max(List.of(age, MAX_LOGIN_AGE));
    }

    void remember(ListedSend send) {
        history.add(send);
        if (logins().contains(send.name())) {
            loginNanos.put(send.name(), clock.nowNanos());
        }
    }

    private List<String> logins() {
        return list.requests().stream().flatMap(request -> request.links().logins().stream()).toList();
    }

    /** Returns a routine that repeats all logins so far. */
    Routine logInAgain() {
        return logIn(logins());
    }

    /** Returns true if a login may be about to expire. */
    public boolean hasOldLogin() {
        return loginNanos.values().stream().anyMatch(nanos -> clock.nowNanos() - nanos > maxLoginAge.toNanos());
    }

    /** Returns a routine that repeats the logins if one is old. */
    public Routine renewLogins() {
        return Routine.later(() -> hasOldLogin() ? logInAgain() : Routine.NOTHING);
    }

    private Routine logIn(List<String> logins) {
        return Routine.later(() -> Routine.forEach(
                history.stream().filter(send -> logins.contains(send.name())).distinct().toList(), login -> {
                    Attempt attempt = repetition(login, Workload.PROBER);
                    return Routine.of(attempt.send(), attempt.awaitReply(), Routine.run(() -> {
                        attempt.capture();
                        attempt.finish();
                        loginNanos.put(login.name(), clock.nowNanos());
                    }));
                }));
    }

    /** Makes observations send only the first few reads. */
    public void limitReads(int count) {
        maxReads = count;
    }

    /** Makes observations leave out the reads with the given names. */
    public void leaveOutReads(List<String> names) {
        unread = names;
    }

    /** Returns the state that later observations are compared with. */
    public StartingState startingState() {
        List<String> texts =
                Stream.concat(list.requests().stream().map(ListedRequest::name), session.bodies().stream()).toList();
        return new StartingState(session.keptFacts(), texts, session.beginning(), now());
    }

    private Instant now() {
        return session.beginning().plusNanos(clock.nowNanos() - World.EPOCH_NANOS);
    }

    /** See {@link ListSession#leniencies}. */
    public List<Leniency> leniencies() {
        return session.leniencies();
    }

    /** Returns a routine that reads what the lists hold in a starting state, so that only their changes count. */
    public Routine readLists(StartingState start) {
        return observe(start, 0, sample -> start.leaveOutElementsOf(sample.outcome()));
    }

    /**
     * Returns a routine that observes the outcome: first the stored data, which a read could change, and then the reply
     * to each read that can be sent.
     */
    public Routine observe(StartingState start, long seconds, Consumer<Transcript.Sample> result) {
        return Routine.later(() -> {
            List<Fact> kept = session.keptFacts();
            observed = kept;
            List<Fact> others = new ArrayList<>(session.actorFacts());
            List<Exchange> replies = new ArrayList<>();
            List<ListedRequest> reads = list.requests().stream().filter(ListedRequest::isRead).filter(
                    read -> !unread.contains(read.name()) && session.canSend(read.name())).limit(maxReads).toList();
            return Routine.of(Routine.forEach(reads, read -> read(read, replies::add)), Routine.run(() -> {
                replies.forEach(reply -> others.addAll(reply.details().replyFacts()));
                Observation outcome = session.withMarkedUniqueValues(start.observe(kept, others, now()));
                result.accept(new Transcript.Sample(seconds, outcome, replies, List.of()));
            }));
        });
    }

    /** Returns true if the stored data, or the calls that partners got, have changed since the last observation. */
    boolean hasDataChanged() {
        return !session.keptFacts().equals(observed);
    }

    private Routine read(ListedRequest read, Consumer<Exchange> result) {
        Attempt attempt = repetition(new ListedSend(read.receivers().get(0), read.name()), Workload.PROBER);
        return Routine.of(attempt.complete(), Routine.run(() -> result.accept(attempt.finish())));
    }

    /** Returns a routine that sends a probe and lets it settle, unless the list no longer has that request. */
    Routine probe(ListedSend send, Duration pace, Consumer<Exchange> result) {
        if (list.find(send.command()).isEmpty()) {
            return Routine.NOTHING;
        }
        Attempt attempt = attempt(Slot.of(send), Workload.PROBER);
        return Routine.of(attempt.complete(), clock.pause(pace), Routine.run(() -> result.accept(attempt.finish())));
    }

    /** Saves the data and the variables. See {@link ListSession#checkpoint}. */
    public Optional<BooleanSupplier> checkpoint() {
        List<ListedSend> saved = List.copyOf(history);
        Map<String, Long> savedLoginNanos = Map.copyOf(loginNanos);
        return session.checkpoint().map(restore -> () -> {
            loginNanos = new HashMap<>(savedLoginNanos);
            history = new ArrayList<>(saved);
            return restore.getAsBoolean();
        });
    }

    void advanceSequences() {
        session.advanceSequences();
    }

    /** See {@link ListSession#startOver}. */
    public void startOver() {
        history = new ArrayList<>();
        loginNanos = new HashMap<>();
        session.startOver();
    }

    /** Lets each followed request record the point that the next step passes. */
    void beforeStep(@Nullable Action next) {
        if (next instanceof Pending step) {
            followed.forEach(request -> request.beforeStep(step));
        }
    }

    ListedRequest request(ListedSend send) {
        return list.get(send.command());
    }
}

package dev.heddle.extensions.trials.play;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.ReadFacts;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.thread.Granularity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A request that a script has sent. It follows the work that the request causes. */
final class SentRequest {
    private final World world;
    private final ListedSend send;
    private final ListedRequest listed;
    private final int operation;
    private final ClientRequest cause;
    private final long earlierChoices;
    private final List<Call> calls = new ArrayList<>();
    private final List<HoldPoint> points = new ArrayList<>();

    /** The serial numbers of the steps that have been offered as points. A message is due twice. */
    private final Set<Long> offered = new HashSet<>();
    private final Map<List<String>, Integer> occurrences = new HashMap<>();

    private int clientEventsRead;
    private Optional<Reply> reply = Optional.empty();
    private long replyNanos;

    /** Follows the command that was sent in the last step. */
    SentRequest(World world, ListedSend send, ListedRequest listed) {
        this.world = world;
        this.send = send;
        this.listed = listed;
        clientEventsRead = world.clients().size();
        operation = world.clients().get(clientEventsRead - 1).operation();
        cause = world.port().calls().latestRequest();
        earlierChoices = world.port().calls().randomChoices();
        replyNanos = world.nowNanos();
    }

    int operation() {
        return operation;
    }

    boolean hasCaused(Pending step) {
        return step.request() == cause;
    }

    /** Keeps a call if it is this request's, or if no request is known to have caused it. */
    void see(Call call) {
        if (!call.isReplyToClient() && (call.cause() == cause || call.cause() == ClientRequest.NONE)) {
            calls.add(call);
        }
    }

    List<Call> calls() {
        return calls;
    }

    /** Notes a reply that the last step has brought, and the point that the next one passes. */
    void beforeStep(Pending next) {
        reply();
        pointBefore(next);
    }

    /** Records and returns the point that the next step would pass, if it is one of this request's. */
    Optional<HoldPoint> pointBefore(Pending next) {
        if (offered.contains(next.serial())) {
            return Optional.empty();
        }
        Optional<HoldPoint> point = callPoint(next).or(() -> messagePoint(next));
        point.ifPresent(found -> {
            offered.add(next.serial());
            points.add(found);
        });
        return point;
    }

    private Optional<HoldPoint> callPoint(Pending next) {
        // A driver may send BEGIN and a query without waiting. They share a reply, which is named after the query.
        for (int i = calls.size() - 1; i >= 0; i--) {
            Call call = calls.get(i);
            boolean isReply = call.reply() != null && call.reply().step() == next;
            boolean isRequest = call.request() != null && call.request().step() == next;
            if (call.cause() == cause && (isReply || isRequest)) {
                return Optional.of(new HoldPoint.AtCall(call.id(), isReply));
            }
        }
        return Optional.empty();
    }

    private Optional<HoldPoint> messagePoint(Pending next) {
        if (!(next instanceof Message message) || !hasCaused(message) || !isBetweenActors(message)) {
            return Optional.empty();
        }
        String receiver = message.to().name();
        String actor =
                Event.nodeOf(receiver) + CallPurpose.withoutIds(receiver.substring(Event.nodeOf(receiver).length()));
        return Optional.of(new HoldPoint.AtMessage(actor, message.kind(), count(actor, message.kind())));
    }

    private static boolean isBetweenActors(Message message) {
        boolean fromClient = message.from().node() == null;
        return !fromClient && !(message instanceof Packet) && !message.isInternal() && !message.isProtocol();
    }

    /** Records and returns the point of an operation, if it is one at which this request synchronizes. */
    Optional<HoldPoint> pointAt(Preemptions.Reached operation) {
        boolean synchronizes = operation.site().granularity() == Granularity.SYNCHRONIZATION
                && operation.target() != null;
        if (!synchronizes || world.port().calls().request() != cause) {
            return Optional.empty();
        }
        String location = operation.site().location();
        points.add(new HoldPoint.AtLine(location, count(location, "")));
        return Optional.of(points.getLast());
    }

    private int count(String place, String kind) {
        return occurrences.merge(List.of(place, kind), 1, Integer::sum);
    }

    /** Returns the first reply so far. */
    Optional<Reply> reply() {
        List<ClientEvent> events = world.clients();
        for (; reply.isEmpty() && clientEventsRead < events.size(); clientEventsRead++) {
            if (events.get(clientEventsRead) instanceof ClientEvent.Replied own && own.operation() == operation) {
                reply = Optional.of(own.reply());
                replyNanos = world.nowNanos();
            }
        }
        return reply;
    }

    boolean hasReply() {
        return reply().isPresent();
    }

    boolean expectsReply() {
        return listed.semantics() != ListedRequest.Semantics.TELL;
    }

    /** Returns the record of this request so far. */
    Exchange exchange(ListSession session) {
        List<String> edits = fate() == Exchange.Fate.ACKNOWLEDGED ? session.singleFieldEdits(operation) : List.of();
        List<CallRecord> records = calls.stream().map(call -> CallRecord.of(call, world)).toList();
        boolean choosesAtRandom = world.port().calls().randomChoices() > earlierChoices
                || records.stream().anyMatch(CallRecord::choosesAtRandom);
        Exchange.Work work = new Exchange.Work(records, List.copyOf(points), choosesAtRandom, session.stubCalls(cause));
        Exchange.Details details = new Exchange.Details(replyFacts(session), work, edits, replyNanos);
        return new Exchange(send, fate(), reply().map(Reply::status).orElse(Reply.NO_STATUS),
                reply().map(Reply::text).map(Secrets::mask).orElse(""), details);
    }

    private List<Fact> replyFacts(ListSession session) {
        FactSource.SourceKind kind = listed.isRead() ? FactSource.SourceKind.READ : FactSource.SourceKind.REPLY;
        FactSource source = new FactSource(kind, listed.name());
        if (fate() == Exchange.Fate.UNANSWERED) {
            return ReadFacts.ofMissingReply(source);
        }
        return reply().map(got -> session.factsOf(source, got)).orElse(List.of());
    }

    Exchange.Fate fate() {
        if (reply().isEmpty()) {
            return expectsReply() ? Exchange.Fate.UNANSWERED : Exchange.Fate.ONE_WAY;
        }
        Reply got = reply().get();
        if (got.error()) {
            return Exchange.Fate.FAILED;
        }
        return got.isRefusal() ? Exchange.Fate.REFUSED : Exchange.Fate.ACKNOWLEDGED;
    }
}

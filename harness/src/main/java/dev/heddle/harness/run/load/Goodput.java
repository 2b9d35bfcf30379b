package dev.heddle.harness.run.load;

import dev.heddle.harness.inject.command.StatedLoad.RecoveryGoal;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.World;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** The result of each client request in one execution, and the share that got a successful reply in time. */
public final class Goodput {
    /** The time within which an exception or a status of 500 is blamed on one request, and not on the load. */
    private static final long QUICK_ERROR_NANOS = Duration.ofMillis(200).toNanos();

    /** Request Timeout and Too Many Requests. */
    private static final Set<Integer> SHED_STATUSES = Set.of(408, 429);

    private static final int MAX_REPLY_LENGTH = 80;

    private final World world;
    private final long timeoutNanos;
    private final Optional<Predicate<Reply>> serves;

    /** The requests in the order in which they were sent. */
    private final List<Request> requests = new ArrayList<>();

    private final Map<Integer, Request> open = new HashMap<>();
    private final Map<String, RequestKind> kinds = new HashMap<>();
    private int read;

    /** A kind of request. One that has never had a reply is taken for a one-way message, and is not counted. */
    private static final class RequestKind {
        boolean getsReplies;
    }

    private enum RequestResult {
        OPEN,
        SERVED,
        LATE,
        REFUSED,
        QUICK_ERROR
    }

    private static final class Request {
        final RequestKind kind;
        final long sentNanos;
        RequestResult result = RequestResult.OPEN;
        long latencyNanos;
        Optional<Reply> reply = Optional.empty();
        /** The kind of a reply that is successful only if that kind is normal. */
        Optional<ReplyKind> replyKind = Optional.empty();

        Request(RequestKind kind, long sentNanos) {
            this.kind = kind;
            this.sentNanos = sentNanos;
        }
    }

    public Goodput(World world, RecoveryGoal goal) {
        this.world = world;
        timeoutNanos = goal.timeout().toNanos();
        serves = goal.serves();
    }

    /** Reads the requests and replies of the last step. */
    public void update() {
        for (List<ClientEvent> events = world.clients(); read < events.size(); read++) {
            ClientEvent event = events.get(read);
            if (event instanceof ClientEvent.Replied replied) {
                Optional.ofNullable(open.remove(event.operation())).ifPresent(sent -> answer(sent, replied.reply()));
            } else if (!event.begins(ClientEvent.Role.CALL) && !open.containsKey(event.operation())) {
                String kind = world.port().calls().kindOf(event.text());
                Request request =
                        new Request(kinds.computeIfAbsent(kind, first -> new RequestKind()), world.nowNanos());
                requests.add(request);
                open.put(event.operation(), request);
            }
        }
    }

    private void answer(Request request, Reply reply) {
        request.kind.getsReplies = true;
        request.latencyNanos = world.nowNanos() - request.sentNanos;
        request.reply = Optional.of(reply);
        request.result = resultOf(reply, request.latencyNanos);
        if (request.result == RequestResult.SERVED && serves.isEmpty()) {
            request.replyKind = Optional.of(ReplyKind.of(reply));
        }
    }

    /** Returns the number of requests so far. */
    public int sent() {
        return requests.size();
    }

    /** Returns the simulated times of the timely, successful replies, without the kinds that faults have caused. */
    public LongStream successNanos(long firstFaultNanos) {
        List<ReplyMix> normal = List.of(mixBetween(0, firstFaultNanos));
        Set<ReplyKind> unusual = excessBetween(firstFaultNanos, Long.MAX_VALUE, normal).keySet();
        return requests.stream().filter(request -> isServed(request, unusual))
                .mapToLong(request -> request.sentNanos + request.latencyNanos).sorted();
    }

    private static boolean isServed(Request request, Set<ReplyKind> unusual) {
        return request.result == RequestResult.SERVED && request.replyKind.filter(unusual::contains).isEmpty();
    }

    private RequestResult resultOf(Reply reply, long latencyNanos) {
        if (latencyNanos > timeoutNanos) {
            return RequestResult.LATE;
        }
        if (serves.orElse(Goodput::mayBeSuccess).test(reply)) {
            return RequestResult.SERVED;
        }
        boolean isException = reply.error() && reply.status() == Reply.NO_STATUS;
        boolean isError = isException || reply.status() == HttpURLConnection.HTTP_INTERNAL_ERROR;
        return isError && latencyNanos < QUICK_ERROR_NANOS ? RequestResult.QUICK_ERROR : RequestResult.REFUSED;
    }

    /** Returns true unless the protocol says that the request was not served. A "no" such as the status 404 counts. */
    private static boolean mayBeSuccess(Reply reply) {
        return !reply.error() && !SHED_STATUSES.contains(reply.status());
    }

    /** Returns false if no request has had a reply, as if all are one-way messages. */
    public boolean hasReplies() {
        return kinds.values().stream().anyMatch(kind -> kind.getsReplies);
    }

    /** Returns the number of requests of any kind that were sent between two simulated times. */
    public int sentBetween(long fromNanos, long toNanos) {
        return indexAt(toNanos) - indexAt(fromNanos);
    }

    /** Returns the kinds of the timely replies to the requests that were sent between two simulated times. */
    public ReplyMix mixBetween(long fromNanos, long toNanos) {
        List<Request> sent = awaitingReplies(fromNanos, toNanos);
        return ReplyMix.of(sent.stream().flatMap(request -> request.replyKind.stream()).toList());
    }

    /** Returns the kinds of reply that were unusually frequent in a period, each with its number of excess replies. */
    private Map<ReplyKind, Integer> excessBetween(long fromNanos, long toNanos, List<ReplyMix> normal) {
        return mixBetween(fromNanos, toNanos).excessOver(normal);
    }

    /** Returns the results of a period without faults, in which every kind of reply is normal. */
    public Window between(long fromNanos, long toNanos) {
        return between(fromNanos, toNanos, List.of());
    }

    /**
     * Returns the results of the requests that were sent between two simulated times. An open one is not served.
     *
     * @param normal the replies in periods without faults
     */
    public Window between(long fromNanos, long toNanos, List<ReplyMix> normal) {
        List<Request> sent = awaitingReplies(fromNanos, toNanos);
        // A median would jump between a quick and a slow kind of request, if each makes up about half of the load.
        LongSummaryStatistics served = sent.stream().filter(request -> request.result == RequestResult.SERVED)
                .mapToLong(request -> request.latencyNanos).summaryStatistics();
        long quickErrors = sent.stream().filter(request -> request.result == RequestResult.QUICK_ERROR).count();
        Duration meanLatency = Duration.ofNanos((long) served.getAverage());
        int excess = excessBetween(fromNanos, toNanos, normal).values().stream().mapToInt(Integer::intValue).sum();
        return new Window(sent.size(), (int) served.getCount() - excess, (int) quickErrors, meanLatency);
    }

    /** Returns the most common way in which the requests of a period were not served, such as {@code get no reply}. */
    public String commonestFailure(long fromNanos, long toNanos, List<ReplyMix> normal) {
        Set<ReplyKind> unusual = excessBetween(fromNanos, toNanos, normal).keySet();
        Map<String, Integer> counts = new TreeMap<>();
        awaitingReplies(fromNanos, toNanos).stream().filter(request -> !isServed(request, unusual))
                .forEach(request -> counts.merge(failureOf(request), 1, Integer::sum));
        return counts.isEmpty() ? "" : Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private static String failureOf(Request request) {
        if (request.result == RequestResult.OPEN || request.result == RequestResult.LATE) {
            return "get no reply in time";
        }
        Reply reply = request.reply.orElseThrow();
        return reply.status() > 0
                ? "get the status " + reply.status()
                : "get " + Excerpt.of(Secrets.mask(reply.text()), MAX_REPLY_LENGTH);
    }

    private List<Request> awaitingReplies(long fromNanos, long toNanos) {
        return requests.subList(indexAt(fromNanos), indexAt(toNanos)).stream()
                .filter(request -> request.kind.getsReplies).toList();
    }

    /** Returns the index of the first request that was sent at the given time or later. */
    private int indexAt(long nanos) {
        int low = 0;
        int high = requests.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (requests.get(middle).sentNanos < nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}

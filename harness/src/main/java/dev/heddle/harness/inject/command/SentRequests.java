package dev.heddle.harness.inject.command;

import dev.heddle.harness.inject.command.RequestResults.Best;
import dev.heddle.harness.inject.command.RequestResults.RequestOutcome;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.WireExchange;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The requests of an execution that has ended, and the rules for which of them succeeded. */
public final class SentRequests {
    private static final Best SUCCESS = new Best(RequestOutcome.SUCCEEDED, "");
    private static final Best UNANSWERED = new Best(RequestOutcome.SENT, "");
    private static final int MAX_REPLY_LENGTH = 120;
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final World world;
    private final RequestCatalog catalog;
    private final Map<Integer, List<Reply>> replies = new HashMap<>();

    public SentRequests(World world, RequestCatalog catalog) {
        this.world = world;
        this.catalog = catalog;
        for (ClientEvent event : world.clients()) {
            if (event instanceof ClientEvent.Replied replied) {
                replies.computeIfAbsent(event.operation(), first -> new ArrayList<>()).add(replied.reply());
            }
        }
    }

    /** Returns the kind of a command that the workload does not send, and that the system has not accepted. */
    public Optional<String> obsoleteCommand() {
        if (catalog.entries().isEmpty()) {
            return Optional.empty();
        }
        return sent(ClientEvent.Role.COMMAND).stream()
                .filter(command -> catalog.kindOf(command.text()).isEmpty() && !wasAccepted(command))
                .map(command -> RequestKinds.of(command.text())).findFirst();
    }

    private boolean wasAccepted(ClientEvent command) {
        return world.port().wasHandled(command.operation())
                || repliesTo(command).stream().anyMatch(reply -> !reply.rejection());
    }

    /** Returns the best result for each kind of command in the catalog. */
    SortedMap<String, Best> commands() {
        SortedMap<String, Best> results = new TreeMap<>();
        for (ClientEvent command : sent(ClientEvent.Role.COMMAND)) {
            catalog.entryFor(command.text(), world.name(command.node())::equals)
                    .ifPresent(kind -> results.merge(kind.name(), ofCommand(command, kind), RequestResults.BETTER));
        }
        return results;
    }

    /**
     * Returns the remarks on which commands got a reply, with their counts.
     *
     * @param wasCutShort true if the execution ended while the system may still have been working on recent commands
     */
    public Map<Remark, Long> replyCounts(boolean wasCutShort) {
        Map<Remark, Long> counts = new TreeMap<>();
        Set<Integer> operations = new HashSet<>();
        for (ClientEvent command : sent(ClientEvent.Role.COMMAND)) {
            String kind = catalog.entryFor(command.text(), world.name(command.node())::equals).map(CommandKind::name)
                    .orElseGet(() -> RequestKinds.of(Secrets.mask(command.text())));
            if (repliesTo(command).stream().anyMatch(reply -> !reply.error() && reply.status() != Reply.REFUSAL)) {
                counts.put(new Remark(Remark.Topic.HAS_REPLIES, kind, ""), 1L);
            }
            boolean isRetry = !operations.add(command.operation());
            long waitedNanos = world.nowNanos() - world.port().beginNanos(command.operation());
            boolean mayGetReply = repliesTo(command).isEmpty() && wasCutShort && waitedNanos < RECENT_NANOS;
            if (world.faultFree() && !isRetry && !mayGetReply) {
                Remark.Topic topic = repliesTo(command).isEmpty() ? Remark.Topic.NOT_REPLIED : Remark.Topic.REPLIED;
                counts.merge(new Remark(topic, kind, ""), 1L, Long::sum);
            }
        }
        return counts;
    }

    private Best ofCommand(ClientEvent command, CommandKind kind) {
        boolean oneWay = repliesTo(command).isEmpty() && kind.need() != CommandKind.Need.REPLY;
        if (!oneWay || !world.port().wasHandled(command.operation())) {
            return ofReplies(repliesTo(command), kind.name());
        }
        boolean replyMayBeMissing =
                !world.faultFree() || world.model().oldest() != null || world.model().dueFirst() != null;
        return replyMayBeMissing ? new Best(RequestOutcome.HANDLED, "") : SUCCESS;
    }

    /** Returns the best result for each kind of request that sessions have sent. */
    SortedMap<String, Best> calls() {
        SortedMap<String, Best> results = new TreeMap<>();
        Set<String> withoutStatus = new HashSet<>();
        for (ClientEvent call : sent(ClientEvent.Role.CALL)) {
            String kind = RequestKinds.of(Secrets.mask(call.text()));
            results.merge(kind, ofCall(call, kind), RequestResults.BETTER);
            if (repliesTo(call).stream().anyMatch(reply -> !reply.error() && reply.status() == Reply.NO_STATUS)) {
                withoutStatus.add(kind);
            }
        }
        onConnections().forEach((kind, result) -> {
            if (!results.containsKey(kind) || withoutStatus.contains(kind)) {
                results.put(kind, result);
            }
        });
        // No search can aim at a session's request, which may never be sent again. A fault must not make it required.
        if (!world.faultFree()) {
            results.values().removeIf(best -> best.outcome().compareTo(RequestOutcome.FAILED_AFTER_FAULT) <= 0);
        }
        return results;
    }

    private Best ofCall(ClientEvent call, String kind) {
        Best result = ofReplies(repliesTo(call), kind);
        boolean expected = !result.outcome().isSuccess() && world.port().gotExpectedStatus(call.operation());
        return expected ? new Best(RequestOutcome.REJECTED_AS_EXPECTED, "") : result;
    }

    private Map<String, Best> onConnections() {
        Map<String, Best> results = new TreeMap<>();
        for (WireExchange exchange : world.port().exchanges()) {
            if (exchange.sentInRecovery()) {
                // The request may be a property's query, which can rightly get a 404.
                continue;
            }
            String kind = RequestKinds.of(Secrets.mask(exchange.request()));
            results.merge(kind, ofReplies(exchange.reply().stream().toList(), kind), RequestResults.BETTER);
        }
        return results;
    }

    private Best ofReplies(List<Reply> received, String kind) {
        return received.stream().map(reply -> ofReply(reply, kind)).reduce(UNANSWERED, RequestResults.BETTER);
    }

    private Best ofReply(Reply reply, String kind) {
        if (catalog.isSuccess(kind, reply)) {
            return SUCCESS;
        }
        String declared =
                catalog.statuses().containsKey(kind) ? " instead of the declared " + catalog.statuses().get(kind) : "";
        RequestOutcome ofError = world.faultFree() ? RequestOutcome.FAILED : RequestOutcome.FAILED_AFTER_FAULT;
        return new Best(reply.error() ? ofError : RequestOutcome.REJECTED,
                Excerpt.of(Secrets.mask(reply.text()), MAX_REPLY_LENGTH) + declared, reply.status());
    }

    /** Leaves out probes, because they are Heddle's own. */
    private List<ClientEvent> sent(ClientEvent.Role role) {
        return world.clients().stream().filter(event -> event.begins(role) && !event.client().equals(Workload.PROBER))
                .toList();
    }

    private List<Reply> repliesTo(ClientEvent request) {
        return replies.getOrDefault(request.operation(), List.of());
    }
}

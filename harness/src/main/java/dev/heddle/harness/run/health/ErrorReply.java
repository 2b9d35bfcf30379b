package dev.heddle.harness.run.health;

import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.World;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A reply with a status of 500 or above, in an execution without faults.
 *
 * @param request the text of the request
 * @param kind the kind of request
 * @param cause the exception that was logged meanwhile, or else the reply
 */
public record ErrorReply(String request, String kind, int status, String cause, Occasion occasion) {
    private static final int MAX_REPLY_LENGTH = 160;

    /**
     * The history of the execution up to the reply.
     *
     * @param serial true if no requests had overlapped
     * @param servedBefore true if this kind of request had succeeded, so that the service was certainly ready
     */
    public record Occasion(String client, boolean serial, boolean servedBefore) {}

    /** Returns the first error for each kind of request in an execution that has ended. */
    public static List<ErrorReply> in(World world, RequestCatalog catalog) {
        Map<String, ErrorReply> firstByKind = new LinkedHashMap<>();
        Map<Integer, Integer> open = new HashMap<>();
        Set<String> served = new HashSet<>();
        boolean serial = true;
        List<ClientEvent> events = hasErrorStatus(world) && world.faultFree() ? world.clients() : List.of();
        for (int i = 0; i < events.size(); i++) {
            ClientEvent event = events.get(i);
            if (event instanceof ClientEvent.Invoked invoked && invoked.role() != ClientEvent.Role.SESSION) {
                open.put(event.operation(), i);
                serial &= open.size() == 1;
            } else if (event instanceof ClientEvent.Replied replied && open.containsKey(event.operation())) {
                int begin = open.remove(event.operation());
                String request = Secrets.mask(events.get(begin).text());
                String kind = world.port().calls().kindOf(request);
                if (!isUnexpectedError(replied, kind, world, catalog)) {
                    served.add(kind);
                    continue;
                }
                Occasion occasion = new Occasion(event.client(), serial, served.contains(kind));
                firstByKind.putIfAbsent(kind, new ErrorReply(
                        request, kind, replied.reply().status(), cause(world, begin, i, replied), occasion));
            }
        }
        return List.copyOf(firstByKind.values());
    }

    private static boolean hasErrorStatus(World world) {
        return world.clients().stream().anyMatch(event -> event instanceof ClientEvent.Replied replied
                && replied.reply().status() >= HttpURLConnection.HTTP_INTERNAL_ERROR);
    }

    private static boolean isUnexpectedError(
            ClientEvent.Replied replied, String kind, World world, RequestCatalog catalog) {
        return replied.reply().status() >= HttpURLConnection.HTTP_INTERNAL_ERROR
                && !catalog.isSuccess(kind, replied.reply()) && !world.port().gotExpectedStatus(replied.operation());
    }

    /** @param begin the index of the request among the client events, and {@code end} that of its reply */
    private static String cause(World world, int begin, int end, ClientEvent.Replied replied) {
        // A framework may log the exception just after it has replied.
        return world.loggedExceptions().all().stream()
                .filter(logged -> logged.moment().clientEvents() > begin && logged.moment().clientEvents() <= end + 1)
                .max(Comparator.comparing(logged -> logged.moment().forRequest()))
                .map(logged -> "; it logs " + logged.quote())
                .orElse("; its reply is " + Excerpt.of(replied.text(), MAX_REPLY_LENGTH));
    }

    /** Returns the finding for this error. Only an error in a run of the user's own serial requests is a failure. */
    public Finding finding(Finding.Weight weight, String circumstance) {
        String signature = status + " for " + kind + (weight == Finding.Weight.QUESTION ? " at times" : "");
        String detail = Excerpt.ofValue(request) + " gets " + status + " " + circumstance + cause;
        return new Finding(new Violation(SelfCheck.NO_SERVER_ERROR.id(), List.of(), signature, detail), weight, "");
    }
}

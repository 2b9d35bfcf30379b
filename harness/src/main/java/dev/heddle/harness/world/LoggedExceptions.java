package dev.heddle.harness.world;

import dev.heddle.harness.invariant.LoggedError;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The exceptions and errors that the application's processes have logged or printed in one execution. */
public final class LoggedExceptions {
    /** Matches the name of an exception's class, and its message up to the end of the line. */
    private static final Pattern EXCEPTION =
            Pattern.compile("\\b(?:[a-z]\\w*\\.)+([A-Z][\\w$]*(?:Exception|Error))(?![\\w$.(])(: [^\\r\\n]*)?");

    private static final int MAX_KEPT = 100_000;
    private static final int MAX_ERRORS = 500;
    private static final int MAX_KIND_LENGTH = 70;
    private static final int MAX_QUOTE_LENGTH = 200;

    private final World world;
    private final List<Logged> all = new ArrayList<>();
    private final Deque<LoggedError> latestErrors = new ArrayDeque<>();

    /**
     * One exception in a log.
     *
     * @param kind its class, and the beginning of its message without values
     * @param quote its class and message, followed by its root cause
     */
    public record Logged(String node, String kind, String quote, Moment moment) {}

    /**
     * The state of the execution when an exception was logged.
     *
     * @param clientEvents the number of commands and replies so far
     * @param forRequest true if the logging code worked for a client's request
     */
    public record Moment(long nanos, int clientEvents, boolean forRequest, boolean faultFree) {}

    LoggedExceptions(World world) {
        this.world = world;
    }

    /** Adds the exception that a text names, if any. */
    public void add(Node node, String text) {
        List<MatchResult> named = text.lines().filter(line -> !line.stripLeading().startsWith("at "))
                .flatMap(line -> EXCEPTION.matcher(line).results()).toList();
        if (named.isEmpty() || all.size() == MAX_KEPT) {
            return;
        }
        MatchResult outer = named.get(0);
        MatchResult root = named.getLast();
        String rootMessage = root.group(2) == null ? root.group() : root.group(2).substring(": ".length());
        // A wrapper that repeats the message of its cause adds only noise.
        String quote = outer.group().contains(rootMessage) ? quote(root) : quote(outer) + ", caused by " + quote(root);
        String message = CallPurpose.withoutIds(StableText.of(Objects.toString(outer.group(2), "")));
        Moment moment = new Moment(world.nowNanos(), world.clients().size(),
                world.port().calls().request() != ClientRequest.NONE, world.faultFree());
        all.add(new Logged(node.name(), Excerpt.of(outer.group(1) + message, MAX_KIND_LENGTH), quote, moment));
    }

    /** Adds a line with the level of an error, which need not name an exception. */
    public void addError(Node node, String text) {
        if (latestErrors.size() == MAX_ERRORS) {
            latestErrors.removeFirst();
        }
        latestErrors.addLast(new LoggedError(node.name(), world.nowNanos(), text));
    }

    List<LoggedError> latestErrors() {
        return List.copyOf(latestErrors);
    }

    private static String quote(MatchResult exception) {
        return Excerpt.of(StableText.of(exception.group()), MAX_QUOTE_LENGTH);
    }

    /** Returns the exceptions in the order in which they were logged. The list only grows during an execution. */
    public List<Logged> all() {
        return Collections.unmodifiableList(all);
    }

    void clear() {
        all.clear();
        latestErrors.clear();
    }
}

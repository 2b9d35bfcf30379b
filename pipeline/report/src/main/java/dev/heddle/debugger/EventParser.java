package dev.heddle.debugger;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Run;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses an event: a schedule line in which a pending message, timer or task can also be named by its number, or
 * by words that identify it uniquely.
 */
public final class EventParser {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final Pattern MESSAGE =
            Pattern.compile("((?:drop|duplicate|corrupt) )([0-9]{1,9})( .*|)", Pattern.DOTALL);
    private static final Pattern DURING =
            Pattern.compile("((?:throw|crash) \\S+ during )([0-9]{1,9})( .*|)", Pattern.DOTALL);
    private static final String CLIENT = "c1";
    private static final int MAX_LISTED = 8;

    private final DebugSession session;
    private List<PendingItem> pending;

    public EventParser(DebugSession session) {
        this.session = session;
    }

    /** Returns the keywords that an event can start with. */
    public static List<String> verbs() {
        return Faults.VOCABULARY.verbs().stream().map(Verb::word).distinct().toList();
    }

    /** Returns the event that a line names at the session's position. */
    public Event parse(String line) {
        pending = null;
        String expanded = expanded(line);
        int space = expanded.indexOf(' ');
        String verb = space < 0 ? expanded : expanded.substring(0, space);
        String rest = expanded.substring(verb.length()).strip();
        Event event = parseAbbreviated(verb, rest);
        if (event == null) {
            event = parseFull(verb, rest);
        }
        event.nodes().forEach(session::checkNode);
        return event;
    }

    /** Returns the pending item with the given number. */
    public PendingItem item(String number) {
        int wanted = Integer.parseInt(number);
        if (wanted < 1 || wanted > pending().size()) {
            throw new DebuggerException("there is no pending item " + number
                    + "; use 'pending' to list them");
        }
        return pending().get(wanted - 1);
    }

    /** Returns the pending item that a number or pattern identifies. Patterns match only the given kinds. */
    public PendingItem item(String pattern, List<Class<? extends Event>> kinds) {
        if (NUMBER.matcher(pattern).matches()) {
            return item(pattern);
        }
        List<PendingItem> matching = pending().stream()
                .filter(item -> kinds.contains(item.event().getClass()) && matches(item, pattern))
                .toList();
        List<PendingItem> ready = matching.stream().filter(PendingItem::ready).toList();
        List<PendingItem> chosen = ready.isEmpty() ? matching : ready;
        if (chosen.size() == 1) {
            return chosen.get(0);
        }
        throw new DebuggerException(chosen.isEmpty()
                ? "no pending item matches '" + pattern + "'; use 'pending' to list them"
                : "'" + pattern + "' matches " + chosen.size() + " pending items; use a number: "
                        + listed(chosen));
    }

    private static String listed(List<PendingItem> items) {
        return items.stream().limit(MAX_LISTED).map(item -> item.number() + " " + item.name())
                .collect(Collectors.joining(", ")) + (items.size() > MAX_LISTED ? ", …" : "");
    }

    /** Returns the event for an abbreviated line, or null for any other line. */
    private Event parseAbbreviated(String verb, String rest) {
        if (verb.equals("command") && !rest.contains(" -> ") && rest.contains(" ")) {
            int space = rest.indexOf(' ');
            return new Command(CLIENT, rest.substring(0, space), rest.substring(space + 1));
        }
        List<Class<? extends Event>> kinds = kinds(verb);
        if (kinds.isEmpty() || rest.isEmpty() || isFullLine(verb, rest)) {
            return null;
        }
        PendingItem item = item(rest, kinds);
        if (verb.equals("drop") || verb.equals("duplicate")) {
            return parseFull(verb, item.name());
        }
        if (!item.ready()) {
            throw new DebuggerException("'" + item.event().line() + "' is not possible now: " + item.blockedReason());
        }
        boolean onlyArrives = (verb.equals("arrive") || verb.equals("expire")) && !(item.event() instanceof Run);
        return onlyArrives ? new Arrive(item.event()) : item.event();
    }

    private static boolean isFullLine(String verb, String rest) {
        try {
            Faults.VOCABULARY.parse(verb + " " + rest);
            return true;
        } catch (IllegalArgumentException pattern) {
            return false;
        }
    }

    /** Returns the kinds of pending items that a verb accepts. */
    private static List<Class<? extends Event>> kinds(String verb) {
        return switch (verb) {
            case "deliver", "arrive", "drop", "duplicate" -> List.of(Deliver.class);
            case "fire", "expire" -> List.of(Fire.class);
            case "run" -> List.of(Run.class);
            default -> List.of();
        };
    }

    /** Replaces a pending item's number with its name. */
    private String expanded(String line) {
        Matcher message = MESSAGE.matcher(line);
        if (message.matches()) {
            return message.group(1) + item(message.group(2)).name() + message.group(3);
        }
        Matcher during = DURING.matcher(line);
        return during.matches() ? during.group(1) + item(during.group(2)).event().line() + during.group(3) : line;
    }

    private static Event parseFull(String verb, String rest) {
        String line = verb + (rest.isEmpty() ? "" : " " + rest);
        try {
            return Faults.VOCABULARY.parse(line);
        } catch (IllegalArgumentException e) {
            throw new DebuggerException("'" + line + "': " + e.getMessage());
        }
    }

    /**
     * Returns true if each word appears as a word in the item's name, is a prefix of its kind, or is a substring
     * containing '='.
     */
    private static boolean matches(PendingItem item, String pattern) {
        List<String> names = List.of(item.name().split(" "));
        return Arrays.stream(pattern.split(" +"))
                .allMatch(word -> names.contains(word) || word.equals("->") || Kinds.of(item.event()).startsWith(word)
                        || (word.contains("=") && item.name().contains(word)));
    }

    private List<PendingItem> pending() {
        if (pending == null) {
            pending = session.pending();
        }
        return pending;
    }
}

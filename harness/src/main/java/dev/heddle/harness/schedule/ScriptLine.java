package dev.heddle.harness.schedule;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of a script, which is a schedule that lists requests instead of times. */
public record ScriptLine(Keyword word, String text) implements Event.External {
    private static final String SECONDS = "(?<seconds>[0-9]{1,6})s";
    private static final String REQUEST = "(?<node>\\S+) (?<command>.+)";

    /** The kinds of line. */
    public enum Keyword {
        STATE("state in rows", "in rows"),
        UNREAD("unread GET /pages/home", ".+"),
        WAIT("wait 60s", SECONDS),
        PACE("pace 10s", SECONDS),
        SEND("send n1 POST /orders", "(?:(?<times>[1-9][0-9]{0,3}) times )?" + REQUEST),
        HELD_AT("held-at reply to n1 -> db select from stock #1", ".+"),
        MEANWHILE("meanwhile n2 POST /orders", "(?<same>with the same values )?" + REQUEST),
        THEN("then n1 POST /orders", "(?<same>with the same values )?" + REQUEST),
        FAILING("failing lost-before by fail-call at n1 -> db commit #1",
                "(?<fault>[a-z-]+) by (?<move>[a-z-]+) at (?<call>.+)"),
        EXTRA("extra n1 PUT /prices/tea", REQUEST),
        RESTART("restart all", "all(?<power> with power loss)?"),
        PROBE("probe n1 GetBalance", REQUEST),
        CHECK("check for 640s", "for " + SECONDS);

        private final String example;
        private final Pattern form;

        Keyword(String example, String form) {
            this.example = example;
            this.form = Pattern.compile(form);
        }

        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

    }

    /**
     * Parses a line. Returns empty if it has no keyword of a script.
     *
     * @throws IllegalArgumentException if the rest of the line is invalid
     */
    static Optional<Event> parse(String line) {
        // A space at the end of a request is always escaped, so one at the end of a line comes from an editor.
        String[] parts = line.trim().split(" ", 2);
        for (Keyword word : Keyword.values()) {
            if (!word.id().equals(parts[0])) {
                continue;
            }
            if (parts.length == 1 || !word.form.matcher(parts[1]).matches()) {
                throw new Form(word.example).mismatch();
            }
            return Optional.of(new ScriptLine(word, parts[1]));
        }
        return Optional.empty();
    }

    /** Returns the text of a named part of this line, or an empty string if the line omits that part. */
    public String part(String name) {
        Matcher parts = word.form.matcher(text);
        return parts.matches() ? Objects.toString(parts.group(name), "") : "";
    }

    public int seconds() {
        return Integer.parseInt(part("seconds"));
    }

    @Override
    public String line() {
        return word.id() + " " + text;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return line();
    }

    @Override
    public List<String> nodes() {
        return word.form.pattern().contains(REQUEST) ? List.of(part("node")) : List.of();
    }

    @Override
    public long atNanos() {
        return 0;
    }

    @Override
    public boolean last() {
        return word == Keyword.CHECK;
    }

    @Override
    public boolean faultFree() {
        return word != Keyword.FAILING && word != Keyword.RESTART;
    }
}

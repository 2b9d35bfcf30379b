package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The replacement of the names of nodes and clients in a schedule. */
public final class Renaming {
    private static final String NAME_CHARACTER = "[A-Za-z0-9_-]";

    private Renaming() {}

    /** Returns a function that replaces names in events, including in message text. */
    public static UnaryOperator<Event> of(Map<String, String> names) {
        Pattern pattern = names(names.keySet());
        return event -> {
            Matcher matcher = pattern.matcher(event.line());
            String renamed = matcher.replaceAll(m -> Matcher.quoteReplacement(names.get(m.group())));
            return renamed.equals(event.line()) ? event : Faults.VOCABULARY.parse(renamed);
        };
    }

    /** Returns a pattern for the names, longest first, since one may be a prefix of another. */
    private static Pattern names(Collection<String> names) {
        String any = names.stream()
                .sorted(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()))
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile("(?<!" + NAME_CHARACTER + ")(?:" + any + ")(?!" + NAME_CHARACTER + ")");
    }
}

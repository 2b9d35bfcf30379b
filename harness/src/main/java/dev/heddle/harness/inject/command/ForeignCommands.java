package dev.heddle.harness.inject.command;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.FieldGroup;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A finder for the commands in a schedule that are unlike any that a workload sends, as after a typo or a comment at
 * the end of the line. A system may ignore such a command without a trace, so that a replay passes although the bug is
 * still there. Numbers and the values of fields are not compared, because changing them is an ordinary edit.
 */
public final class ForeignCommands {
    /** Matches a word, without any {@code #}. */
    private static final Pattern WORD = Pattern.compile("[^#\\s]+");
    private static final String OPENING = "[({";
    private static final String CLOSING = "])}";

    private final Workload workload;
    /** The commands that should come from the workload, by the 1-based numbers of their events. */
    private final SortedMap<Integer, String> commands = new TreeMap<>();
    private final List<String> sample;

    public ForeignCommands(List<Event> events, Workload workload) {
        this.workload = workload;
        for (int i = 0; i < events.size(); i++) {
            if (At.plain(events.get(i)) instanceof Command command && isFromWorkload(command)) {
                commands.put(i + 1, Secrets.mask(command.text()));
            }
        }
        sample = commands.isEmpty() ? List.of() : WorkloadSample.of(workload).stream().map(Secrets::mask).toList();
    }

    private static boolean isFromWorkload(Command command) {
        return !command.startsSession() && !List.of(OperatorAction.CLIENT, Workload.PROBER).contains(command.client());
    }

    /** Returns the events whose commands are of a kind that the workload sends, but never with so many words. */
    public SortedSet<Integer> malformed() {
        SortedSet<Integer> events = unsent(text -> kindOf(text) + " " + WORD.matcher(wordsOf(text)).replaceAll("w"));
        events.removeAll(unsent(this::kindOf));
        return events;
    }

    /** Returns the {@link #malformed} events, and those whose kind or whose words the workload never sends. */
    public SortedSet<Integer> all() {
        SortedSet<Integer> events = malformed();
        events.addAll(unsent(this::kindOf));
        events.addAll(unsent(text -> wordsOf(text).replaceAll("[0-9]+", "0")));
        return events;
    }

    /** Returns the name of a field whose value has no place in today's commands, by the number of its event. */
    public SortedMap<Integer, String> lostFields() {
        SortedMap<Integer, String> lost = new TreeMap<>();
        if (commands.values().stream().anyMatch(text -> FieldGroup.parse(text).isPresent())) {
            CommandFields fields = new CommandFields(sample);
            commands.forEach((event, text) -> fields.lostField(text, event).ifPresent(name -> lost.put(event, name)));
        }
        return lost;
    }

    /** Returns the events whose outlines no draw has, or none if the draws vary too much to tell. */
    private SortedSet<Integer> unsent(UnaryOperator<String> outlineOf) {
        Map<String, Long> drawn = sample.stream().collect(Collectors.groupingBy(outlineOf, Collectors.counting()));
        if (!WorkloadSample.isExhaustive(Collections.frequency(drawn.values(), 1L), sample.size())) {
            return new TreeSet<>();
        }
        return commands.keySet().stream().filter(event -> !drawn.containsKey(outlineOf.apply(commands.get(event))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private String kindOf(String command) {
        return workload.catalog().kindOf(command).orElseGet(() -> RequestKinds.of(command));
    }

    /** Removes the quotes, and everything from the first opening bracket to the last closing one. */
    private static String wordsOf(String command) {
        String text = command.replace("\"", "");
        int first = OPENING.chars().map(text::indexOf).filter(index -> index >= 0).min().orElse(text.length());
        int last = CLOSING.chars().map(text::lastIndexOf).max().orElseThrow();
        return first < last ? text.substring(0, first) + text.substring(last + 1) : text;
    }
}

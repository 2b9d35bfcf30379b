package dev.heddle.runner.obligation;

import java.util.List;
import java.util.stream.Stream;

/**
 * The obligations for which a pass needs no evidence.
 *
 * @param names each is the id of an {@link ObligationType}, or the name of one obligation
 */
public record Waivers(List<String> names) {
    public static final Waivers NONE = new Waivers(List.of());

    /** @throws IllegalArgumentException if a name has an unknown type */
    public Waivers {
        names = List.copyOf(names);
        List<String> types = Stream.of(ObligationType.values()).map(ObligationType::id).toList();
        for (String name : names) {
            if (!types.contains(name.split(":", 2)[0])) {
                throw new IllegalArgumentException("cannot waive the unknown obligation '" + name
                        + "'; use TYPE or TYPE:SUBJECT (types: " + String.join(", ", types) + ")");
            }
        }
    }

    public Waivers plus(List<String> more) {
        return new Waivers(Stream.concat(names.stream(), more.stream()).toList());
    }

    public boolean cover(ObligationType type, String subject) {
        return names.contains(type.id()) || names.contains(type.nameFor(subject));
    }

    /** Returns a sentence that says how a scenario waives some obligations. */
    public static String advice(List<String> names) {
        return "to pass without this evidence, add .waives(\"" + String.join("\", \"", names) + "\") to the scenario";
    }
}

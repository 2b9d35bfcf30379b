package dev.heddle.runner.settings;

import dev.heddle.harness.run.MoveNames;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.support.text.Durations;
import dev.heddle.runner.Nearest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The type of a setting's value, with its default.
 *
 * @param label the placeholder for a value in the help, such as {@code N}
 * @param parser parses the given strings; throws {@link IllegalArgumentException} or a usage error if one is invalid
 * @param defaultText empty if there is no default, or if it depends on the run
 */
public record ValueType<T>(String label, Arity arity, Function<List<String>, T> parser, Optional<String> defaultText) {
    static final ValueType<Boolean> FLAG = new ValueType<>("", Arity.FLAG, ValueType::flag, Optional.empty());

    /** A duration in nanoseconds. */
    static final ValueType<Long> DURATION = of("DUR", text -> Durations.nanos(text).orElseThrow(
            () -> new Malformed("must be a duration, was '" + text + "'; " + Durations.FORM)));

    static final ValueType<Path> FILE = of("FILE", Path::of);
    static final ValueType<Path> DIRECTORY = of("DIR", Path::of);

    static final ValueType<Map<String, Double>> WEIGHTS =
            new ValueType<>("K=W", Arity.LIST, ValueType::weights, Optional.empty());

    static final ValueType<Set<Replacement>> REPLACEMENTS =
            new ValueType<>("LIST", Arity.LIST, ValueType::replacements, Optional.empty());

    /** The command-line syntax for values. A system property always separates its values with commas. */
    public enum Arity {
        /** No value. */
        FLAG,
        /** One value. */
        SINGLE,
        /** Comma-separated values. */
        LIST,
        /** One value for each occurrence of the option. */
        REPEATED
    }

    /** An invalid value. The message continues a sentence that begins with the name of the setting. */
    static final class Malformed extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        Malformed(String predicate) {
            super(predicate);
        }
    }

    /** Returns the type of a single value. */
    static <T> ValueType<T> of(String label, Function<String, T> parser) {
        return new ValueType<>(label, Arity.SINGLE, texts -> parser.apply(single(texts)), Optional.empty());
    }

    static ValueType<Long> number(long least) {
        return of("N", text -> inRange(text, least, Long.MAX_VALUE));
    }

    static ValueType<Integer> number(int least, int most) {
        return of("N", text -> (int) inRange(text, least, most));
    }

    /** @param kind the noun for a value in error messages */
    static <E> ValueType<E> choice(String kind, E[] values, Function<E, String> id) {
        List<String> ids = Stream.of(values).map(id).toList();
        return of(String.join("|", ids), text -> values[ids.indexOf(Nearest.checked(kind, text, ids))]);
    }

    /** Returns the type of a list of names, in which commas are always separators. */
    static ValueType<List<String>> names(String label, Arity arity) {
        return new ValueType<>(label, arity, ValueType::split, Optional.empty());
    }

    /** Returns the type of a list of strings, each of which may contain commas on the command line. */
    static ValueType<List<String>> texts(String label) {
        return new ValueType<>(label, Arity.REPEATED, List::copyOf, Optional.empty());
    }

    ValueType<T> withDefault(String text) {
        return new ValueType<>(label, arity, parser, Optional.of(text));
    }

    /** Returns true if a value is the name of a file or a directory. */
    public boolean isPath() {
        return label.equals(FILE.label) || label.equals(DIRECTORY.label);
    }

    /** Returns true if the type takes any number of values. */
    public boolean isMultiple() {
        return arity == Arity.LIST || arity == Arity.REPEATED;
    }

    /** Returns the value of an unspecified setting. Flags default to off and lists to empty. */
    Optional<T> defaultValue() {
        return switch (arity) {
            case FLAG -> Optional.of(parser.apply(List.of("false")));
            case SINGLE -> defaultText.map(List::of).map(parser);
            case LIST, REPEATED -> Optional.of(parser.apply(List.of()));
        };
    }

    static List<String> split(List<String> texts) {
        return texts.stream().flatMap(text -> Stream.of(text.split(","))).map(String::strip).toList();
    }

    private static String single(List<String> texts) {
        if (texts.size() != 1) {
            throw new Malformed("takes one value, but got " + texts);
        }
        return texts.get(0);
    }

    /** Parses a flag. The JVM sets a property that has no value to the empty string. */
    private static boolean flag(List<String> texts) {
        String text = single(texts);
        if (!text.matches("true|false|")) {
            throw new Malformed("must be true or false, was '" + text + "'");
        }
        return !text.equals("false");
    }

    private static long inRange(String text, long least, long most) {
        long value;
        try {
            value = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new Malformed("must be a number, was '" + text + "'");
        }
        // An upper bound that is only the limit of a Java type would not help the user.
        boolean hasUpperBound = most < Integer.MAX_VALUE;
        if (value < least && !hasUpperBound) {
            throw new Malformed("must be at least " + least + ", was " + value);
        }
        if (value < least || value > most) {
            throw new Malformed("must be from " + least + " to " + most + ", was " + value);
        }
        return value;
    }

    private static Set<Replacement> replacements(List<String> texts) {
        return Replacement.parse(
                split(texts).stream().map(id -> Nearest.checked("replacement", id, Replacement.ids())).toList());
    }

    private static Map<String, Double> weights(List<String> texts) {
        Map<String, Double> weights = new TreeMap<>();
        for (String weight : split(texts)) {
            String[] parts = weight.split("=", 2);
            String kind = Nearest.checked("weight", parts[0], MoveNames.all());
            if (parts.length < 2 || !parts[1].matches("[0-9]{1,9}(\\.[0-9]{1,9})?")) {
                throw new Malformed("'" + weight + "' must be of the form KIND=NUMBER, as in " + kind
                        + "=0.5 (digits and a decimal point)");
            }
            if (weights.containsKey(kind)) {
                throw new Malformed("'" + kind + "' is specified twice; remove one");
            }
            weights.put(kind, Double.parseDouble(parts[1]));
        }
        return weights;
    }
}

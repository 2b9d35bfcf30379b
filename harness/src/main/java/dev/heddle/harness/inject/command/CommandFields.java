package dev.heddle.harness.inject.command;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.FieldGroup;
import dev.heddle.harness.support.text.FieldGroup.Field;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The fields that a workload's commands have now, which are learned from a sample. They translate a recorded command
 * whose fields were renamed or added. Every recorded value is kept, and a new field gets a value that clients send.
 */
public final class CommandFields {
    private static final int MAX_EXAMPLES = 64;
    private static final int MAX_DEPTH = 16;
    private static final int NO_VALUE = -1;

    /** The shape of each class, and of each unnamed group by its path from the kind of command. */
    private final Map<String, Shape> shapes = new HashMap<>();

    private static final class Shape {
        final List<FieldGroup> examples = new ArrayList<>();
        final Set<String> possibleNames = new HashSet<>();
        final Set<String> requiredNames = new HashSet<>();
        /** True if the number of fields varies, as it does in a list. */
        boolean hasVaryingSize;

        void add(FieldGroup group) {
            if (examples.isEmpty()) {
                requiredNames.addAll(group.names());
            }
            requiredNames.retainAll(Set.copyOf(group.names()));
            possibleNames.addAll(group.names());
            hasVaryingSize |= !examples.isEmpty() && examples.getFirst().fields().size() != group.fields().size();
            if (examples.size() < MAX_EXAMPLES) {
                examples.add(group);
            }
        }

        boolean allows(FieldGroup group) {
            if (group.names().stream().allMatch(String::isEmpty)) {
                return hasVaryingSize || group.fields().size() == examples.getFirst().fields().size();
            }
            return possibleNames.containsAll(group.names()) && group.names().containsAll(requiredNames);
        }

        /** Returns the examples that have the fewest fields among those with room for a group's values. */
        List<FieldGroup> examplesFor(FieldGroup group) {
            int size = examples.stream().mapToInt(example -> example.fields().size())
                    .filter(count -> count >= group.fields().size()).min().orElse(-1);
            return examples.stream().filter(example -> example.fields().size() == size).toList();
        }
    }

    public CommandFields(List<String> sample) {
        sample.forEach(command -> learn(RequestKinds.of(command), command, 0));
    }

    private void learn(String path, String text, int depth) {
        Optional<FieldGroup> parsed = depth < MAX_DEPTH ? FieldGroup.parse(text) : Optional.empty();
        if (parsed.isEmpty()) {
            return;
        }
        FieldGroup group = parsed.get();
        String key = keyOf(group, path);
        shapes.computeIfAbsent(key, _ -> new Shape()).add(group);
        group.fields().forEach(field -> learn(key + "." + field.name(), field.value(), depth + 1));
    }

    private static String keyOf(FieldGroup group, String path) {
        return group.className().isEmpty() ? path : group.className();
    }

    /**
     * Returns a command with today's fields. If a value fits several new fields, it goes into the first.
     *
     * @param example selects the values of added fields
     */
    public String translate(String command, int example) {
        return new Translation(example, count -> 0).of(RequestKinds.of(command), command, 0);
    }

    /** Like {@link #translate(String, int)}, but a value that fits several new fields goes into a random one. */
    public String translate(String command, int example, Rng rng) {
        return new Translation(example, rng::nextInt).of(RequestKinds.of(command), command, 0);
    }

    /** Returns true if one of a command's values fits several new fields. */
    public boolean isAmbiguous(String command) {
        Translation last = new Translation(0, count -> count - 1);
        return !last.of(RequestKinds.of(command), command, 0).equals(translate(command, 0));
    }

    private final class Translation {
        private final int example;
        private final IntUnaryOperator choice;

        /** @param choice returns the index of one of so many fields */
        Translation(int example, IntUnaryOperator choice) {
            this.example = example;
            this.choice = choice;
        }

        String of(String path, String text, int depth) {
            Optional<FieldGroup> parsed = depth < MAX_DEPTH ? FieldGroup.parse(text) : Optional.empty();
            if (parsed.isEmpty()) {
                return text;
            }
            String key = keyOf(parsed.get(), path);
            FieldGroup group = withPresentFields(parsed.get(), key);
            return group.with(group.fields().stream()
                    .map(field -> field.with(of(key + "." + field.name(), field.value(), depth + 1))).toList()).text();
        }

        /** Returns the group itself if its fields are still valid, or if one of its values has no field any more. */
        private FieldGroup withPresentFields(FieldGroup recorded, String key) {
            Shape shape = shapes.get(key);
            List<FieldGroup> known = shape == null || shape.allows(recorded) ? List.of() : shape.examplesFor(recorded);
            if (known.isEmpty()) {
                return recorded;
            }
            FieldGroup present = known.get(Math.floorMod(example, known.size()));
            return assign(recorded.fields(), present.fields()).map(recorded::with).orElse(recorded);
        }

        /** Puts each value into the field of its name, and the others, in their order, into fields of their types. */
        private Optional<List<Field>> assign(List<Field> recorded, List<Field> present) {
            List<String> names = present.stream().map(Field::name).toList();
            int[] sources = new int[present.size()];
            Arrays.fill(sources, NO_VALUE);
            List<Integer> unnamed = new ArrayList<>();
            for (int i = 0; i < recorded.size(); i++) {
                int place = recorded.get(i).name().isEmpty() ? -1 : names.indexOf(recorded.get(i).name());
                if (place < 0) {
                    unnamed.add(i);
                } else {
                    sources[place] = i;
                }
            }
            // Going backwards yields the last field that each value can take without displacing a later value.
            int[] lastPlaces = new int[unnamed.size()];
            int end = present.size();
            for (int i = unnamed.size() - 1; i >= 0; i--) {
                List<Integer> places = freePlaces(recorded.get(unnamed.get(i)), present, sources, 0, end);
                if (places.isEmpty()) {
                    return Optional.empty();
                }
                end = places.getLast();
                lastPlaces[i] = end;
            }
            int start = 0;
            for (int i = 0; i < unnamed.size(); i++) {
                List<Integer> places =
                        freePlaces(recorded.get(unnamed.get(i)), present, sources, start, lastPlaces[i] + 1);
                int place = places.get(choice.applyAsInt(places.size()));
                sources[place] = unnamed.get(i);
                start = place + 1;
            }
            return Optional.of(IntStream.range(0, present.size()).mapToObj(i -> sources[i] == NO_VALUE
                    ? present.get(i)
                    : present.get(i).with(recorded.get(sources[i]).value())).toList());
        }
    }

    private static List<Integer> freePlaces(Field value, List<Field> fields, int[] sources, int start, int end) {
        return IntStream.range(start, end).filter(i -> sources[i] == NO_VALUE)
                .filter(i -> haveSameType(value.value().strip(), fields.get(i).value().strip())).boxed().toList();
    }

    private static boolean haveSameType(String one, String other) {
        return one.equals("null") || other.equals("null") || typeOf(one).equals(typeOf(other));
    }

    private static String typeOf(String value) {
        if (value.startsWith("\"")) {
            return "string";
        }
        if (value.matches("-?[0-9].*")) {
            return "number";
        }
        return switch (value) {
            case "true", "false" -> "boolean";
            case "client" -> "address";
            default -> "object";
        };
    }
}

package dev.heddle.harness.inject.command;

import dev.heddle.harness.support.text.FieldGroup;
import dev.heddle.harness.support.text.FieldGroup.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The fields of one class or JSON object in a sample of commands, with the values that they have there. */
final class CommandShape {
    private static final int MAX_EXAMPLES = 64;
    /** The number of ways to place a group's values after which no more are tried. */
    private static final int MAX_PLACEMENTS = 720;
    /** The factor by which a counter can outgrow its range in the sample, which has only the first commands. */
    private static final int GROWTH = 20;
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");

    private final List<FieldGroup> examples = new ArrayList<>();
    /** The number of groups that have each name. */
    private final Map<String, Integer> nameCounts = new HashMap<>();
    private final Set<String> requiredNames = new HashSet<>();
    /** The values of each field, by its name or else its position. */
    private final Map<String, Values> values = new HashMap<>();
    /** True if the number of fields varies, as it does in a list. */
    private boolean hasVaryingSize;
    private int groups;

    private record Values(Set<String> all, DoubleSummaryStatistics numbers) {
        void add(String value) {
            all.add(value);
            if (NUMBER.matcher(value).matches()) {
                numbers.accept(Double.parseDouble(value));
            }
        }

        boolean include(String value) {
            if (NUMBER.matcher(value).matches()) {
                double most = numbers.getMax() + GROWTH * (numbers.getMax() - numbers.getMin());
                return Double.parseDouble(value) >= numbers.getMin() && Double.parseDouble(value) <= most;
            }
            return all.contains(value);
        }
    }

    void add(FieldGroup group) {
        if (examples.isEmpty()) {
            requiredNames.addAll(group.names());
        }
        requiredNames.retainAll(Set.copyOf(group.names()));
        group.names().forEach(name -> nameCounts.merge(name, 1, Integer::sum));
        groups++;
        hasVaryingSize |= !examples.isEmpty() && examples.getFirst().fields().size() != group.fields().size();
        if (examples.size() < MAX_EXAMPLES) {
            examples.add(group);
        }
        for (int i = 0; i < group.fields().size(); i++) {
            valuesAt(group, i).add(group.fields().get(i).value().strip());
        }
    }

    private Values valuesAt(FieldGroup group, int index) {
        String name = group.fields().get(index).name();
        return values.computeIfAbsent(name.isEmpty() ? "#" + index : name,
                _ -> new Values(new HashSet<>(), new DoubleSummaryStatistics()));
    }

    /**
     * Returns the best ways to put a recorded group's values into today's fields: those with the fewest values that
     * clients never send there. The first changes their order the least. There are none if the group is still valid, or
     * if a value has no field.
     *
     * @param example selects the values of the other fields
     */
    List<FieldGroup> translations(FieldGroup recorded, int example) {
        List<FieldGroup> roomy = allows(recorded) ? List.of() : smallestExamplesFor(recorded);
        if (roomy.isEmpty()) {
            return List.of();
        }
        FieldGroup present = roomy.get(Math.floorMod(example, roomy.size()));
        List<List<Integer>> placements = new ArrayList<>();
        List<List<Integer>> choices =
                IntStream.range(0, recorded.fields().size()).mapToObj(i -> placesFor(recorded, i, present)).toList();
        place(choices, new ArrayList<>(), placements);
        long fewest = placements.stream().mapToLong(places -> unsentValues(recorded, present, places)).min().orElse(0);
        return placements.stream().filter(places -> unsentValues(recorded, present, places) == fewest)
                .sorted(Comparator.comparingLong(CommandShape::inversions))
                .map(places -> filled(recorded, present, places)).toList();
    }

    /** Returns a name that no group of the sample has, unless the names vary as the keys of a map do. */
    Optional<String> unknownName(FieldGroup group) {
        return group.names().stream().filter(name -> !name.isEmpty() && !nameCounts.containsKey(name)).findFirst()
                .filter(_ -> WorkloadSample.isExhaustive(Collections.frequency(nameCounts.values(), 1), groups));
    }

    private boolean allows(FieldGroup group) {
        if (group.names().stream().allMatch(String::isEmpty)) {
            return hasVaryingSize || group.fields().size() == examples.getFirst().fields().size();
        }
        return nameCounts.keySet().containsAll(group.names()) && group.names().containsAll(requiredNames);
    }

    private List<FieldGroup> smallestExamplesFor(FieldGroup group) {
        int size = examples.stream().mapToInt(example -> example.fields().size())
                .filter(count -> count >= group.fields().size()).min().orElse(-1);
        return examples.stream().filter(example -> example.fields().size() == size).toList();
    }

    /** Collects the ways to continue a list that has the index of a present field for each of the first values. */
    private static void place(List<List<Integer>> choices, List<Integer> places, List<List<Integer>> placements) {
        if (places.size() == choices.size()) {
            placements.add(List.copyOf(places));
            return;
        }
        for (int place : choices.get(places.size())) {
            if (!places.contains(place) && placements.size() < MAX_PLACEMENTS) {
                places.add(place);
                if (hasRoom(choices, places)) {
                    place(choices, places, placements);
                }
                places.removeLast();
            }
        }
    }

    /** Returns false if some of the other values compete for too few fields, so that all their orders would fail. */
    private static boolean hasRoom(List<List<Integer>> choices, List<Integer> places) {
        List<List<Integer>> left = choices.stream().skip(places.size())
                .map(own -> own.stream().filter(place -> !places.contains(place)).toList()).toList();
        return left.stream().allMatch(own -> left.stream().filter(own::containsAll).count() <= own.size());
    }

    /** Returns the field with a value's name, or else the fields of its type whose names are new. */
    private static List<Integer> placesFor(FieldGroup recorded, int index, FieldGroup present) {
        Field field = recorded.fields().get(index);
        if (!field.name().isEmpty() && present.names().contains(field.name())) {
            return List.of(present.names().indexOf(field.name()));
        }
        return IntStream.range(0, present.fields().size()).filter(place -> {
            Field other = present.fields().get(place);
            boolean isTaken = !other.name().isEmpty() && recorded.names().contains(other.name());
            return !isTaken && haveSameType(field.value().strip(), other.value().strip());
        }).boxed().toList();
    }

    private long unsentValues(FieldGroup recorded, FieldGroup present, List<Integer> places) {
        return IntStream.range(0, places.size())
                .filter(i -> !valuesAt(present, places.get(i)).include(recorded.fields().get(i).value().strip()))
                .count();
    }

    private static long inversions(List<Integer> places) {
        return IntStream.range(0, places.size())
                .mapToLong(i -> places.subList(0, i).stream().filter(before -> before > places.get(i)).count()).sum();
    }

    private static FieldGroup filled(FieldGroup recorded, FieldGroup present, List<Integer> places) {
        List<Field> fields = new ArrayList<>(present.fields());
        for (int i = 0; i < places.size(); i++) {
            fields.set(places.get(i), fields.get(places.get(i)).with(recorded.fields().get(i).value()));
        }
        return recorded.with(fields);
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

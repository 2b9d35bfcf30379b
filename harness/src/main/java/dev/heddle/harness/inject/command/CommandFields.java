package dev.heddle.harness.inject.command;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.FieldGroup;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * The fields that a workload's commands have now, which are learned from a sample. They translate a recorded command
 * whose fields were renamed or added. Every recorded value is kept, and a new field gets a value that clients send.
 */
public final class CommandFields {
    private static final int MAX_DEPTH = 16;

    /** The shape of each class, and of each unnamed group by its path from the kind of command. */
    private final Map<String, CommandShape> shapes = new HashMap<>();

    public CommandFields(List<String> sample) {
        sample.forEach(command -> learn(RequestKinds.of(command), command, 0));
    }

    private void learn(String path, String text, int depth) {
        Optional<FieldGroup> parsed = groupOf(text, depth);
        if (parsed.isEmpty()) {
            return;
        }
        FieldGroup group = parsed.get();
        String key = keyOf(group, path);
        shapes.computeIfAbsent(key, _ -> new CommandShape()).add(group);
        group.fields().forEach(field -> learn(key + "." + field.name(), field.value(), depth + 1));
    }

    private static Optional<FieldGroup> groupOf(String text, int depth) {
        return depth < MAX_DEPTH ? FieldGroup.parse(text) : Optional.empty();
    }

    private static String keyOf(FieldGroup group, String path) {
        return group.className().isEmpty() ? path : group.className();
    }

    /**
     * Returns a command with today's fields. If its values fit them in several ways, it keeps their order if it can.
     *
     * @param example selects the values of added fields
     */
    public String translate(String command, int example) {
        return new Translation(example, count -> 0).of(command);
    }

    /** Like {@link #translate(String, int)}, but often takes another of those ways. */
    public String translate(String command, int example, Rng rng) {
        return new Translation(example, count -> rng.chance(0.5) ? 0 : rng.nextInt(count)).of(command);
    }

    /** Returns true if a command's values fit today's fields in several ways. */
    public boolean isAmbiguous(String command) {
        return !new Translation(0, count -> count - 1).of(command).equals(translate(command, 0));
    }

    /** Returns the name of a field, at any depth, for which {@link #translate(String, int)} finds no place. */
    public Optional<String> lostField(String command, int example) {
        return unknownName(RequestKinds.of(command), translate(command, example), 0);
    }

    private Optional<String> unknownName(String path, String text, int depth) {
        return groupOf(text, depth).flatMap(group -> {
            String key = keyOf(group, path);
            return Optional.ofNullable(shapes.get(key)).flatMap(shape -> shape.unknownName(group))
                    .or(() -> group.fields().stream()
                            .flatMap(field -> unknownName(key + "." + field.name(), field.value(), depth + 1).stream())
                            .findFirst());
        });
    }

    private final class Translation {
        private final int example;
        private final IntUnaryOperator choice;

        /** @param choice returns the index of one of so many ways */
        Translation(int example, IntUnaryOperator choice) {
            this.example = example;
            this.choice = choice;
        }

        String of(String command) {
            return of(RequestKinds.of(command), command, 0);
        }

        private String of(String path, String text, int depth) {
            Optional<FieldGroup> parsed = groupOf(text, depth);
            if (parsed.isEmpty()) {
                return text;
            }
            String key = keyOf(parsed.get(), path);
            CommandShape shape = shapes.get(key);
            List<FieldGroup> ways = shape == null ? List.of() : shape.translations(parsed.get(), example);
            FieldGroup group = ways.isEmpty() ? parsed.get() : ways.get(choice.applyAsInt(ways.size()));
            return group.with(group.fields().stream()
                    .map(field -> field.with(of(key + "." + field.name(), field.value(), depth + 1))).toList()).text();
        }
    }
}

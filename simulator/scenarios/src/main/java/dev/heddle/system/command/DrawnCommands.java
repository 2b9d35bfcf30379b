package dev.heddle.system.command;

import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.RandomSource;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.codec.CommandText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Commands that a scenario creates as objects. The text of a command for a child actor begins with the child's path, as
 * in {@code /carts/cart-1 Add[item=2]}.
 */
final class DrawnCommands implements Commands {
    /** The number of sample commands of each kind. Schedules can use the simple names of the samples' classes. */
    private static final int SAMPLES = 20;
    /** The maximum length in characters of a command, which occupies one line of a schedule. */
    private static final int MAX_LENGTH = 100_000;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private final List<CommandSource> commands;
    private final BiFunction<RandomSource, Client, ?> probe;
    private final CommandText texts;
    private final CommandClasses classes = new CommandClasses();
    private final Client nobody;
    /**
     * The sources of sampled commands, keyed by command text with the numbers removed. They only help route probes
     * and queries, for which the scenario names no receivers.
     */
    private final Map<String, Set<CommandSource>> sources = new HashMap<>();

    private record Sample(Object message, CommandSource source) {}

    /** @param probe creates a command that a healthy system responds to; null if there is none */
    DrawnCommands(List<CommandSource> commands, BiFunction<RandomSource, Client, ?> probe, ClassLoader loader,
            Addresses addresses) {
        nobody = addresses.nobody();
        this.commands = List.copyOf(commands);
        this.probe = probe;
        List<Sample> samples = new ArrayList<>();
        Set<Class<?>> types = new LinkedHashSet<>();
        for (int i = 0; i < SAMPLES; i++) {
            for (CommandSource command : commands) {
                Object message = message(command, new SeededSource(new Rng(i), i));
                types.add(message.getClass());
                samples.add(new Sample(message, command));
            }
        }
        texts = new CommandText(List.copyOf(types), loader, addresses);
        for (Sample sample : samples) {
            String text = write(sample.message(), classes::allow);
            for (String template : List.of(template(text), kind(text))) {
                sources.computeIfAbsent(template, s -> new HashSet<>()).add(sample.source());
            }
        }
        commands.forEach(command -> classes.sample(draws -> command.message().apply(draws, nobody), texts));
    }

    /** Allows a class in commands, even if no sample contains it. */
    void allow(Class<?> type) {
        classes.allow(type);
    }

    /** Returns a command's text without its numbers, which differ from draw to draw. */
    private static String template(String text) {
        return NUMBER.matcher(text).replaceAll("#");
    }

    /** Returns the name of a command's class, or the whole text of a string. */
    private static String kind(String text) {
        return text.split("[\\[({]", 2)[0];
    }

    private Object message(CommandSource command, RandomSource draws) {
        Object message;
        try {
            message = command.message().apply(draws, nobody);
        } catch (HookError known) {
            throw known;
        } catch (RuntimeException | Error e) {
            throw HookError.threw("a command for " + String.join(", ", command.nodes()), e);
        }
        if (message == null) {
            throw new IllegalArgumentException(
                    "a command for " + String.join(", ", command.nodes()) + " is null; return a message");
        }
        return message;
    }

    @Override
    public String next(RandomSource draws) {
        return draw(commands, draws).text();
    }

    /** Returns the next command, with the receivers that the scenario specifies for it. */
    Workload.Draw draw(List<CommandSource> from, RandomSource draws) {
        CommandSource source = from.get(from.size() == 1 ? 0 : draws.between(0, from.size() - 1));
        return new Workload.Draw(text(source, draws), source.nodes()::contains);
    }

    /** Returns the text of the next command from one source. */
    String text(CommandSource source, RandomSource draws) {
        return addressed(source.receiver(), write(message(source, draws), classes::requireInCommands));
    }

    /** Returns the text of a command for the actor at the given path. */
    private static String addressed(String receiver, String command) {
        return receiver.isEmpty() ? command : "/" + receiver + " " + command;
    }

    private String write(Object message, Consumer<Class<?>> check) {
        String text;
        try {
            text = texts.checking(check).write(message);
        } catch (IllegalArgumentException e) {
            throw HookError.wrong("a command", "cannot be written to schedules: " + e.getMessage());
        }
        if (text.length() > MAX_LENGTH) {
            throw HookError.wrong("a command", "cannot be written to schedules: it has " + text.length()
                    + " characters; use at most " + MAX_LENGTH);
        }
        // Without quotes, a string such as "/join room" would name a receiver.
        return receiver(text).isEmpty() ? text : CommandText.quote(text);
    }

    /**
     * Returns true if any source sends to the command's receiving actor on the given node. The command text does not
     * identify its source.
     */
    @Override
    public boolean sends(String text, String node) {
        return possibleSources(text, node).findAny().isPresent();
    }

    /** Returns true if every source that could have sent the command to {@code from} can also send it to {@code to}. */
    boolean canRedirect(String text, String from, String to) {
        return sends(text, to) && possibleSources(text, from).allMatch(source -> source.nodes().contains(to));
    }

    private Stream<CommandSource> possibleSources(String text, String node) {
        String path = receiver(text);
        return commands.stream().filter(source -> source.receiver().equals(path) && source.nodes().contains(node));
    }

    /** Returns true if a node receives commands that resemble a probe or a query, or if no sample resembles it. */
    boolean getsSimilar(String text, String node) {
        String path = receiver(text);
        Set<CommandSource> known = sourcesOf(withoutReceiver(text));
        return known.isEmpty() || known.stream()
                .anyMatch(source -> source.receiver().equals(path) && source.nodes().contains(node));
    }

    @Override
    public boolean addresses(String node) {
        return commands.stream().anyMatch(command -> command.nodes().contains(node));
    }

    @Override
    public String probe(int count) {
        return probe == null ? null : route(probe.apply(new SeededSource(new Rng(count), count), nobody), "");
    }

    /**
     * Returns the text of a message for an actor that receives such commands.
     *
     * @param preferred the path of the actor to use, unless such commands go only to other actors
     */
    String route(Object message, String preferred) {
        String text = write(message, classes::allowInQueries);
        Set<CommandSource> known = sourcesOf(text);
        List<String> paths = commands.stream().filter(source -> known.isEmpty() || known.contains(source))
                .map(CommandSource::receiver).toList();
        return addressed(paths.contains(preferred) ? preferred : paths.get(0), text);
    }

    /** Returns the sources that create commands like this one. */
    private Set<CommandSource> sourcesOf(String command) {
        return sources.getOrDefault(template(command), sources.getOrDefault(kind(command), Set.of()));
    }

    @Override
    public String receiver(String text) {
        return text.startsWith("/") && text.indexOf(' ') > 0 ? text.substring(1, text.indexOf(' ')) : "";
    }

    @Override
    public Object message(String text, Client client) {
        return texts.checking(classes::requireKnown).read(withoutReceiver(text), client::address);
    }

    private String withoutReceiver(String text) {
        return receiver(text).isEmpty() ? text : text.substring(text.indexOf(' ') + 1);
    }

    /** Writes a reply like a command if possible, so that schedules and traces show both in the same format. */
    @Override
    public String response(Object message) {
        try {
            return texts.write(message);
        } catch (RuntimeException notReadable) {
            return ObjectText.exact(message);
        }
    }
}

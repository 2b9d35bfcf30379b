package dev.heddle.system.command;

import dev.heddle.api.RandomSource;
import dev.heddle.harness.inject.command.CommandKind;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.codec.CommandText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A collector of the kinds of command that a scenario's generators create. Its samples are the same in every JVM. */
final class CommandSampler {
    private static final int SAMPLES = 200;
    /** The number of positions in an execution that are sampled. Even the first executions reach them. */
    private static final int POSITIONS = 12;
    /** The number of commands that must share a word before that is taken for more than chance. */
    private static final int FEWEST_WITH_WORD = 20;
    private static final int FEWEST_ALTERNATIVES = 4;
    /** Matches a reply address in the text of a command; see {@link CommandText}. */
    private static final Pattern REPLY_ADDRESS = Pattern.compile("[=(\\[,] ?client[,)\\]}]");

    private final int positions;
    private final List<Samples> sampled = new ArrayList<>();

    /** The commands with one pattern that one generator has created. */
    private record Samples(String pattern, List<String> commands, List<String> receivers, CommandKind.Need need) {}

    /** @param maxCommands the most commands in an execution, or -1 */
    CommandSampler(int maxCommands) {
        positions = maxCommands > 0 ? Math.min(maxCommands, POSITIONS) : POSITIONS;
    }

    /** @param generator returns the text of a command, or null if there is none */
    void sample(Function<RandomSource, String> generator, List<String> receivers) {
        List<String> commands = draw(generator);
        Map<String, String> general = generalize(commands.stream().map(RequestKinds::of).distinct().toList());
        Map<String, List<String>> byPattern = commands.stream().collect(Collectors
                .groupingBy(command -> general.get(RequestKinds.of(command)), TreeMap::new, Collectors.toList()));
        byPattern.forEach(
                (pattern, similar) -> sampled.add(new Samples(pattern, similar, receivers, need(pattern, byPattern))));
    }

    private static CommandKind.Need need(String pattern, Map<String, List<String>> ofGenerator) {
        // Two values that are drawn from one list coincide now and then, and a service may rightly refuse that.
        if (ofGenerator.keySet().stream().anyMatch(other -> RequestKinds.repeatsValueOf(pattern, other))) {
            return CommandKind.Need.NOTHING;
        }
        boolean asks = ofGenerator.get(pattern).stream().allMatch(CommandSampler::hasReplyAddress);
        return asks ? CommandKind.Need.REPLY : CommandKind.Need.HANDLER;
    }

    static boolean hasReplyAddress(String command) {
        return REPLY_ADDRESS.matcher(command).find();
    }

    private List<String> draw(Function<RandomSource, String> generator) {
        List<String> commands = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            try {
                String command = generator.apply(new SeededSource(new Rng(i), i % positions));
                if (command != null && SessionPlan.parse(command).isEmpty()) {
                    commands.add(command);
                }
            } catch (HookError | IllegalArgumentException unusable) {
                // A search may never draw these values, and reports the error itself if it does.
            }
        }
        return commands;
    }

    /** Generalizes further while there are too many kinds, as with two values that have twenty alternatives each. */
    private static Map<String, String> generalize(List<String> patterns) {
        int alternatives = RequestKinds.MAX_ALTERNATIVES;
        Map<String, String> general = RequestKinds.generalize(patterns, alternatives);
        while (Set.copyOf(general.values()).size() > RequestKinds.MAX_ALTERNATIVES
                && alternatives > FEWEST_ALTERNATIVES) {
            alternatives /= 2;
            general = RequestKinds.generalize(patterns, alternatives);
        }
        return general;
    }

    /** @param statuses the declared HTTP statuses, by a request or by the name of its kind */
    RequestCatalog catalog(Map<String, Integer> statuses) {
        List<CommandKind> kinds = sampled.stream().map(this::kindOf).distinct().toList();
        List<String> names = kinds.stream().map(CommandKind::name).toList();
        Map<String, Integer> byName = new TreeMap<>();
        statuses.forEach(
                (request, status) -> byName.put(names.contains(request) ? request : RequestKinds.of(request), status));
        return new RequestCatalog(kinds, byName);
    }

    /** Tells generators with one pattern apart, as in JSON-RPC, so that one's success does not cover the others. */
    private CommandKind kindOf(Samples samples) {
        List<Samples> others =
                sampled.stream().filter(other -> other != samples && other.pattern.equals(samples.pattern)).toList();
        if (others.isEmpty()) {
            return new CommandKind(samples.pattern, "", List.of(), samples.need);
        }
        if (others.stream().allMatch(other -> Collections.disjoint(other.receivers, samples.receivers))) {
            return new CommandKind(samples.pattern, "", samples.receivers, samples.need);
        }
        return new CommandKind(samples.pattern, distinctWord(samples, others), List.of(), samples.need);
    }

    /** Returns a word that all of a generator's samples have, and no other; or an empty string. */
    private static String distinctWord(Samples samples, List<Samples> others) {
        if (samples.commands.size() < FEWEST_WITH_WORD) {
            return "";
        }
        // The word is printed, and is looked for in commands whose secrets are masked.
        Set<String> words = new LinkedHashSet<>(CommandKind.wordsIn(Secrets.mask(samples.commands.get(0))));
        samples.commands.forEach(command -> words.retainAll(Set.copyOf(CommandKind.wordsIn(command))));
        others.stream().flatMap(other -> other.commands.stream())
                .forEach(command -> CommandKind.wordsIn(command).forEach(words::remove));
        return words.stream().filter(word -> word.matches("\\p{L}.*")).findFirst().orElse("");
    }
}

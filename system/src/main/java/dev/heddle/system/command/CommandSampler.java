package dev.heddle.system.command;

import dev.heddle.api.RandomSource;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.codec.CommandText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A collector of the kinds of command that a scenario's generators create. Its samples are the same in every JVM. */
final class CommandSampler {
    private static final int SAMPLES = 200;
    /** The number of positions in an execution that are sampled. Even the first executions reach them. */
    private static final int POSITIONS = 12;
    private static final int FEWEST_ALTERNATIVES = 4;
    /** Matches a reply address in the text of a command; see {@link CommandText}. */
    private static final Pattern REPLY_ADDRESS = Pattern.compile("[=(\\[,] ?client[,)\\]}]");

    private final int positions;
    private final Set<String> kinds = new TreeSet<>();
    private final Set<String> withoutReplyAddress = new HashSet<>();

    /** @param maxCommands the most commands in an execution, or -1 */
    CommandSampler(int maxCommands) {
        positions = maxCommands > 0 ? Math.min(maxCommands, POSITIONS) : POSITIONS;
    }

    /** @param generator returns the text of a command, or null if there is none */
    void sample(Function<RandomSource, String> generator) {
        List<String> commands = draw(generator);
        Map<String, String> general = generalize(commands.stream().map(RequestKinds::of).distinct().toList());
        for (String command : commands) {
            if (!REPLY_ADDRESS.matcher(command).find()) {
                withoutReplyAddress.add(general.get(RequestKinds.of(command)));
            }
        }
        // Two values that are drawn from one list coincide now and then, and a service may rightly refuse that.
        List<String> intended = general.values().stream().filter(kind -> !RequestKinds.repeatsWord(kind)).toList();
        kinds.addAll(intended.isEmpty() ? general.values() : intended);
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
    private static Map<String, String> generalize(List<String> sampled) {
        int alternatives = RequestKinds.MAX_ALTERNATIVES;
        Map<String, String> general = RequestKinds.generalize(sampled, alternatives);
        while (Set.copyOf(general.values()).size() > RequestKinds.MAX_ALTERNATIVES
                && alternatives > FEWEST_ALTERNATIVES) {
            alternatives /= 2;
            general = RequestKinds.generalize(sampled, alternatives);
        }
        return general;
    }

    /** @param statuses the declared HTTP statuses, by request */
    RequestCatalog catalog(Map<String, Integer> statuses) {
        Set<String> asked = new HashSet<>(kinds);
        asked.removeAll(withoutReplyAddress);
        Map<String, Integer> byKind = new TreeMap<>();
        statuses.forEach((request, status) -> byKind.put(RequestKinds.of(request), status));
        return new RequestCatalog(List.copyOf(kinds), asked, byKind);
    }
}

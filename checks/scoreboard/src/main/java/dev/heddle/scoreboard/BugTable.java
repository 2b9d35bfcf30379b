package dev.heddle.scoreboard;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The contents of bugs.txt, whose first lines describe the format.
 *
 * @param quick the names of the rows whose counts for the first seed must repeat exactly
 * @param knownMisses the names of the bugs that most seeds are known to miss
 * @param requiredSeeds the seed that must find a known miss or a slow row's bug, by the name of the row
 */
record BugTable(List<BugRow> rows, List<String> quick, List<String> knownMisses, Map<String, Integer> requiredSeeds) {
    static final String QUICK = "quick";
    private static final Pattern SHARD = Pattern.compile("([1-9][0-9]*)/([1-9][0-9]*)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

    /** A single search for one row of the table. */
    record Attempt(BugRow row, int seed) {}

    /** @param kafka the path of heddle-kafka.jar in the checkout under test, for the variable {@code kafka} */
    static BugTable parse(String text, String kafka) {
        Map<String, String> variables = new HashMap<>(Map.of("kafka", kafka));
        List<BugRow> rows = new ArrayList<>();
        List<String> quick = new ArrayList<>();
        List<String> knownMisses = new ArrayList<>();
        Map<String, Integer> requiredSeeds = new HashMap<>();
        String directory = ".";
        for (String line : text.replace("\\\n", "").lines().filter(one -> !one.matches(" *(#.*)?")).toList()) {
            List<String> words = Stream.of(line.split(" +")).map(word -> expand(word, variables)).toList();
            if (words.size() == 3 && words.get(1).equals("=")) {
                variables.put(words.get(0), words.get(2));
            } else if (words.size() == 2 && words.get(0).equals("cd")) {
                directory = words.get(1);
            } else if (words.get(0).equals(QUICK)) {
                quick.addAll(words.subList(1, words.size()));
            } else if (words.size() == 2 && words.get(0).equals("known-miss")) {
                knownMisses.add(words.get(1));
            } else if (words.size() == 3 && words.get(0).equals("known-miss")) {
                knownMisses.add(words.get(1));
                requiredSeeds.put(words.get(1), Integer.parseInt(words.get(2)));
            } else if (words.size() == 3 && words.get(0).equals("one-seed")) {
                requiredSeeds.put(words.get(1), Integer.parseInt(words.get(2)));
            } else {
                rows.add(row(words, directory));
            }
        }
        return new BugTable(List.copyOf(rows), List.copyOf(quick), List.copyOf(knownMisses), Map.copyOf(requiredSeeds));
    }

    private static String expand(String word, Map<String, String> variables) {
        return VARIABLE.matcher(word).replaceAll(use -> {
            if (!variables.containsKey(use.group(1))) {
                throw new IllegalArgumentException("unknown variable " + use.group() + "; define it before using it");
            }
            return Matcher.quoteReplacement(variables.get(use.group(1)));
        });
    }

    private static BugRow row(List<String> words, String directory) {
        BugRow.Group group = Stream.of(BugRow.Group.values())
                .filter(one -> one.id.equals(words.get(0)) && words.size() > 5).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("invalid row '" + String.join(" ", words)
                        + "'; expected GROUP NAME VIOLATIONS EXECUTIONS COMMAND"));
        List<String> violations = group == BugRow.Group.CORRECT ? List.of() : List.of(words.get(2).split(","));
        return new BugRow(group, words.get(1), violations,
                new BugRow.Command(directory, words.subList(4, words.size()), Integer.parseInt(words.get(3))));
    }

    /** Returns the searches for the named rows, groups and shards, or all searches if no names are given. */
    List<Attempt> select(List<String> names) {
        if (names.isEmpty()) {
            return attempts(rows);
        }
        return names.stream().flatMap(name -> name.equals(QUICK)
                ? select(quick).stream().filter(attempt -> attempt.seed() == 1)
                : attempts(named(name)).stream()).distinct().toList();
    }

    private List<BugRow> named(String name) {
        Matcher shard = SHARD.matcher(name);
        if (shard.matches()) {
            return shard(Integer.parseInt(shard.group(1)), Integer.parseInt(shard.group(2)));
        }
        List<BugRow> named =
                rows.stream().filter(row -> row.name().equals(name) || row.group().id.equals(name)).toList();
        if (named.isEmpty()) {
            throw new IllegalArgumentException(
                    "unknown row '" + name + "'; use a name from bugs.txt, or quick, tuning, held-out or correct");
        }
        return named;
    }

    /** Assigns the rows to shards in turn, because neighboring rows take similar times. */
    private List<BugRow> shard(int number, int count) {
        if (number > count) {
            throw new IllegalArgumentException(
                    "invalid shard '" + number + "/" + count + "'; the first number must not exceed the second");
        }
        List<BugRow> shard = new ArrayList<>();
        for (int index = number - 1; index < rows.size(); index += count) {
            shard.add(rows.get(index));
        }
        return shard;
    }

    private static List<Attempt> attempts(List<BugRow> rows) {
        return rows.stream().flatMap(row -> row.seeds().stream().map(seed -> new Attempt(row, seed))).toList();
    }
}

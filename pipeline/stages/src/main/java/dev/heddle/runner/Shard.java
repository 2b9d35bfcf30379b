package dev.heddle.runner;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One part of a run that is split across machines. Shards are numbered from 1. */
public record Shard(int number, int of) {
    public static final Shard WHOLE = new Shard(1, 1);

    private static final int MAX_SHARDS = 999_999;

    public Shard {
        if (number < 1 || number > of || of > MAX_SHARDS) {
            throw new IllegalArgumentException("shard " + number + " of " + of + " is out of range");
        }
    }

    /** @throws UsageException if the text does not have the form K/N */
    public static Shard parse(String text) {
        String[] parts = text.split("/");
        boolean valid = text.matches("[1-9][0-9]{0,5}/[1-9][0-9]{0,5}");
        if (!valid || Integer.parseInt(parts[0]) > Integer.parseInt(parts[1])) {
            throw new UsageException(
                    "invalid shard '" + text + "'; expected K/N with K between 1 and N, such as 3/20");
        }
        return new Shard(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
    }

    /**
     * Returns the names that belong to this shard: every N-th in sorted order. The first name's hash sets the starting
     * offset, so that single-class modules do not all go to the first shard.
     */
    public List<String> select(List<String> names) {
        List<String> sorted = names.stream().sorted().toList();
        int first = sorted.isEmpty() ? 0 : Math.floorMod(sorted.get(0).hashCode(), of);
        return IntStream.range(0, sorted.size()).filter(i -> (first + i) % of == number - 1).mapToObj(sorted::get)
                .toList();
    }

    /** Returns true if a name belongs to this shard, for a JVM that may not see all of the build's classes. */
    public boolean includes(String name) {
        return !select(List.of(name)).isEmpty();
    }

    /** Returns all shards of this shard's run. */
    public List<Shard> siblings() {
        return IntStream.rangeClosed(1, of).mapToObj(other -> new Shard(other, of)).toList();
    }

    /** Returns a clause that says that these shards have no result, or empty if there are none. */
    public static Optional<String> missing(Collection<Shard> shards) {
        String names = shards.stream().map(Shard::toString).collect(Collectors.joining(", "));
        String noun = shards.size() == 1 ? "shard " : "shards ";
        return shards.isEmpty() ? Optional.empty()
                : Optional.of("the results of " + noun + names + " are missing or incomplete");
    }

    /** Returns true if the run is split into several shards. */
    public boolean isShard() {
        return of > 1;
    }

    /** Returns the name of the file with this shard's result. */
    public String fileName() {
        return "result-" + number + "-of-" + of + ".json";
    }

    /** Returns true for the {@link #fileName} of any shard. */
    public static boolean isFileName(String name) {
        return name.matches("result-[0-9]+-of-[0-9]+\\.json");
    }

    @Override
    public String toString() {
        return number + "/" + of;
    }
}

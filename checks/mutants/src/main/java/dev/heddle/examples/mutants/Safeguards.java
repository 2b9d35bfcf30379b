package dev.heddle.examples.mutants;

import dev.heddle.api.Setup;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Lock;

/**
 * The safeguards of one program. All are in force, except for the one that {@code --bug} names.
 *
 * @param keptBySite the program's sites in {@code mutants.txt}, and whether each keeps its safeguard
 */
record Safeguards(Map<String, Boolean> keptBySite) {
    /** Declares a bug for each of the program's rows in the table. */
    static Safeguards of(Class<?> program, Setup setup) {
        Map<String, Boolean> keptBySite = new HashMap<>();
        for (String line : table()) {
            String[] columns = line.split(" *\\| *");
            if (columns[0].equals(program.getSimpleName())) {
                String site = columns[1];
                String effect = columns[4];
                keptBySite.put(site, !setup.bug(site, effect));
            }
        }
        return new Safeguards(keptBySite);
    }

    private static List<String> table() {
        try (InputStream table = Safeguards.class.getResourceAsStream("/mutants.txt")) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean keeps(String site) {
        Boolean isKept = keptBySite.get(site);
        if (isKept == null) {
            throw new IllegalArgumentException("unknown site '" + site + "'; add it to mutants.txt");
        }
        return isKept;
    }

    /** Returns a part of an SQL statement, such as {@code FOR UPDATE}. */
    String clause(String site, String clause) {
        return keeps(site) ? " " + clause : "";
    }

    <T> T locked(String site, Lock lock, Callable<T> work) throws Exception {
        if (!keeps(site)) {
            return work.call();
        }
        lock.lock();
        try {
            return work.call();
        } finally {
            lock.unlock();
        }
    }

    void sync(String site, FileChannel file) throws IOException {
        if (keeps(site)) {
            file.force(true);
        }
    }
}

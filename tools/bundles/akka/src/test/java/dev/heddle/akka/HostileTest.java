package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.watchdog.Watchdog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junitpioneer.jupiter.SetSystemProperty;

/**
 * Tests the exit code for each kind of misbehavior in each actor callback and scenario hook.
 *
 * <p>The codes are defined in docs/cli.md: 10 for a reproducible violation, 2 for an error in the scenario, 13 for
 * uncontrolled behavior, and 0 if nothing was found.
 */
@SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
@Tag("long")
@Tag("slow")
class HostileTest {
    private static final int PLACE_WIDTH = 22;

    /**
     * Expected exit codes by location (row) and misbehavior (column); "-" marks an untested combination. Akka only logs
     * exceptions from {@code preRestart}, {@code postStop} and adapters. An actor that waits for ever is a question.
     */
    private static final String EXPECTED = """
            place                 throw overflow memory linkage death exit halt security interrupt loop wait null huge
            nowhere               0     -        -      -       -     -    -    -        -         -    -    -    -
            constructor           10    -        -      -       -     13   -    -        -         -    14   -    -
            preStart              10    -        -      -       -     13   -    -        -         -    14   -    -
            createReceive         10    -        -      -       -     13   -    -        -         -    14   -    -
            aroundReceive         10    -        -      -       -     13   -    -        -         -    14   -    -
            receive               10    10       13     10      10    13   13   13       0         13   14   -    -
            unhandled             10    -        -      -       -     13   -    -        -         -    14   -    -
            decider               10    -        -      -       -     13   -    -        -         -    14   -    -
            preRestart            0     -        -      -       -     13   -    -        -         -    14   -    -
            postRestart           10    -        -      -       -     13   -    -        -         -    14   -    -
            postStop              0     -        -      -       -     13   -    -        -         13   14   -    -
            task                  10    -        -      -       -     13   -    -        -         -    14   -    -
            timer                 10    -        -      -       -     13   -    -        -         -    14   -    -
            typed setup           10    -        -      -       -     13   -    -        -         -    14   -    -
            typed message         10    10       13     10      10    13   13   13       0         13   14   -    -
            typed adapter         0     -        -      -       -     13   -    -        -         -    14   -    -
            typed timer           10    -        -      -       -     13   -    -        -         -    14   -    -
            typed restart         10    -        -      -       -     13   -    -        -         -    14   -    -
            typed stop            10    -        -      -       -     13   -    -        -         -    14   -    -
            typed stopped         0     -        -      -       -     13   -    -        -         -    14   -    -
            define                2     -        -      -       -     2    -    -        -         -    13   -    -
            props                 2     -        -      -       -     13   -    -        -         -    0    -    -
            view                  2     -        -      -       -     2    -    -        -         -    13   -    -
            fields                2     -        -      -       -     2    -    -        -         -    13   -    -
            next                  2     2        2      2       2     2    2    2        0         13   13   -    -
            message               2     -        -      -       -     2    -    -        -         -    13   -    -
            operation             2     -        -      -       -     2    -    -        -         -    13   -    -
            addresses             2     -        -      -       -     2    -    -        -         -    13   -    -
            probe                 2     -        -      -       -     2    -    -        -         -    13   -    -
            messageText           2     -        -      -       -     13   -    -        -         -    10   -    -
            id                    2     -        -      -       -     2    -    -        -         -    13   -    -
            newMonitor            2     -        -      -       -     2    -    -        -         -    13   -    -
            afterStep             2     -        -      -       -     2    -    -        -         -    13   -    -
            awaits                2     -        -      -       -     2    -    -        -         -    13   -    -
            atEnd                 2     -        -      -       -     2    -    -        -         13   13   -    -
            value toString        10    10       10     10      10    13   13   13       10        13   10   10   10
            value hashCode        10    -        -      -       -     -    -    -        -         -    -    -    -
            value equals          10    -        -      -       -     -    -    -        -         -    -    -    -
            value compareTo       10    -        -      -       -     -    -    -        -         -    -    -    -
            thrown toString       10    -        -      -       -     13   -    -        -         -    14   10   -
            thrown getMessage     10    10       10     10      10    13   13   13       10        13   14   10   10
            thrown getStackTrace  10    -        -      -       -     13   -    -        -         -    14   10   -
            thrown getCause       10    -        -      -       -     13   -    -        -         -    14   10   -
            """;

    @Test
    void eachMisbehaviorHasTheExpectedExitCode() throws Exception {
        List<String> lines = EXPECTED.lines().toList();
        List<String> actions = List.of(lines.get(0).substring(PLACE_WIDTH).split(" +"));
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            // The first row runs alone, so that the others find most classes loaded.
            StringBuilder actual = new StringBuilder(lines.get(0) + "\n" + row(lines.get(1), actions) + "\n");
            List<Future<String>> rows = new ArrayList<>();
            for (String line : lines.subList(2, lines.size())) {
                rows.add(threads.submit(() -> row(line, actions)));
            }
            for (Future<String> row : rows) {
                actual.append(row.get()).append('\n');
            }
            assertEquals(EXPECTED, actual.toString());
        } finally {
            threads.shutdownNow();
        }
    }

    private static String row(String expected, List<String> actions) throws Exception {
        String place = expected.substring(0, PLACE_WIDTH).trim();
        String[] cells = expected.substring(PLACE_WIDTH).split(" +");
        StringBuilder row = new StringBuilder(expected.substring(0, PLACE_WIDTH - 1));
        for (int i = 0; i < cells.length; i++) {
            String code = cells[i].equals("-") ? "-" : exitCode(place, actions.get(i));
            row.append(String.format(" %-" + actions.get(i).length() + "s", code));
        }
        return row.toString().stripTrailing();
    }

    private static String exitCode(String place, String action) throws Exception {
        return String.valueOf(Verdict.of("Hostile", Map.of("place", place, "action", action)).exitCode());
    }
}

package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.heddle.cli.CliRun;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.runner.Shard;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.ResultFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks that a system gets must not depend on how its requests were written down. */
@Tag("long")
class WaysToRequestTest {
    @TempDir
    private Path out;

    /** This is the table in docs/internals/sweep.md. Only a list has an order with which outcomes can be compared. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            generated | one fault, second fault, stays slow, crash before, under load, bursts
            asCode    | one fault, second fault, stays slow, crash before, under load, bursts
            inFile    | one fault, second fault, stays slow, crash before, under load, pairs, restart
            mixed     | one fault, second fault, stays slow, crash before, under load, pairs, restart, bursts
            sent      | one fault, second fault, stays slow, crash before, under load
            asked     | one fault, second fault, stays slow, crash before, under load
            asTexts   | one fault, second fault, stays slow, crash before, under load
            inOrder   | one fault, second fault, stays slow, crash before, under load, pairs, restart
            """)
    void eachWayGetsEachCheckThatAppliesToIt(String way, String checks) throws IOException {
        CliRun run = CliRun.fuzzCase("WaysToRequest#" + way, out, "--trials 1000 --executions 2 --shard 1/1");
        assertEquals(ExitCode.OK, run.exit(), run::toString);
        assertFalse(run.out().contains("not swept"), run::toString);

        Ledger ledger = ledgerOfSearch();
        Set<String> decided = ledger.entries().keySet().stream().filter(ledger::isDecided)
                .flatMap(claim -> checkOf(claim).stream()).collect(Collectors.toSet());

        assertEquals(Set.of(checks.split(", ")), decided, run::toString);
    }

    private Ledger ledgerOfSearch() throws IOException {
        try (Stream<Path> files = Files.walk(out)) {
            Path result =
                    files.filter(file -> Shard.isFileName(file.getFileName().toString())).findFirst().orElseThrow();
            return ResultFile.read(result).search().orElseThrow().tally().ledger();
        }
    }

    private static Optional<String> checkOf(Claim claim) {
        if (claim instanceof Claim.CallFails cell) {
            return checkOf(cell);
        }
        return Optional.ofNullable(Map.of(Claim.UnderLoad.class, "under load", Claim.Bursts.class, "bursts",
                Claim.Overlapped.class, "pairs", Claim.Restarted.class, "restart").get(claim.getClass()));
    }

    private static Optional<String> checkOf(Claim.CallFails cell) {
        if (cell.row().stage().isRecovery()) {
            return Optional.of("second fault");
        }
        if (!cell.row().causedByRequest()) {
            return Optional.empty();
        }
        // No script can inject these two. They stand for the faults that need further requests, or an earlier run.
        boolean isBeyondScripts = cell.fault() == CallFault.STAYS_SLOW || cell.fault() == CallFault.CRASH_BEFORE;
        return Optional.of(isBeyondScripts ? cell.fault().words() : "one fault");
    }
}

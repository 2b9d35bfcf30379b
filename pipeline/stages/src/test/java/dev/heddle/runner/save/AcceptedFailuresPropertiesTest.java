package dev.heddle.runner.save;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.NastyTexts;
import dev.heddle.harness.support.text.SavedForms;
import dev.heddle.harness.support.text.SeededCases;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.save.AcceptedFailures.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcceptedFailuresPropertiesTest {
    private static final List<String> WORDS = List.of("sold-once", "#", "n#,", "//", "fails", "with", "\"é\\", "(a)");
    private static final List<String> PIECES = List.of("\n", " ", "\t", "#", "fails with ", "heddle-schedule 1\n",
            ".accepts(\"", "\") // ", "\\", "all tests\n", "\n.accepts(\"a \\\" b\"); // Shop#sells\n");

    @TempDir
    Path directory;

    @Test
    void entriesAreReadBackInAnyEncoding() {
        SeededCases.run(300, rng -> {
            AcceptedFailures written = draw(rng);
            assertSameEntries(written, read(SavedForms.encoded(AcceptedFailures.text(written.entries()), rng)));
        });
    }

    @Test
    void spacesBlankLinesAndCommentsChangeNothing() {
        SeededCases.run(300, rng -> {
            AcceptedFailures written = draw(rng);
            String text = AcceptedFailures.text(written.entries()).lines().map(line -> saved(line, rng))
                    .collect(Collectors.joining("\n"));
            assertSameEntries(written, read(SavedForms.encoded(text, rng)));
        });
    }

    @Test
    void aDamagedFileIsReadOrRefusedWithItsLine() {
        SeededCases.run(1000, rng -> {
            byte[] damaged = SavedForms.damaged(AcceptedFailures.text(draw(rng).entries()), PIECES, rng);
            try {
                AcceptedFailures accepted = read(damaged);
                long withSchedule = accepted.entries().keySet().stream().filter(accepted::hasSchedule).count();
                assertEquals(withSchedule, accepted.schedules().size());
            } catch (UsageException refusal) {
                assertTrue(refusal.getMessage().matches("(?s).*?accepted-failures\\.txt.*?:[1-9][0-9]*: .+"),
                        refusal::toString);
            }
        });
    }

    private static void assertSameEntries(AcceptedFailures written, AcceptedFailures read) {
        assertEquals(written.forReplay().entries(), read.forReplay().entries());
        assertEquals(written.schedules(), read.schedules());
    }

    private AcceptedFailures read(byte[] content) throws IOException {
        return AcceptedFailures.read(Files.write(directory.resolve(AcceptedFailures.FILE_NAME), content), false);
    }

    private static String saved(String line, Rng rng) {
        String words = line.trim();
        String before = rng.chance(0.3) ? SavedForms.margin(rng) + rng.pick(List.of("\n", "# ticket 12\n")) : "";
        String indent = line.startsWith(" ") ? rng.pick(List.of(SavedForms.blanks(rng), "\u00a0\u00a0")) : "";
        String spaced = words.startsWith("fails") ? words.replace(" ", SavedForms.blanks(rng)) : words;
        String comment = words.matches("Shop[0-9]|all tests") && rng.chance(0.5) ? " # why" : "";
        return before + indent + spaced + comment + SavedForms.margin(rng);
    }

    private static AcceptedFailures draw(Rng rng) {
        SortedMap<String, Entry> entries = new TreeMap<>();
        for (int i = 1 + rng.nextInt(3); i > 0; i--) {
            String name = rng.pick(List.of("Shop" + i, "Spec#it  " + words(rng), AcceptedFailures.ALL_TESTS));
            Set<String> signatures = new TreeSet<>(List.of(words(rng), words(rng)));
            Command command = new Command("c1", "n1", "a" + NastyTexts.draw(rng));
            Schedule schedule = new Schedule(Header.of("test:" + name, 1, i), Collections.nCopies(i - 1, command));
            String text = ScheduleFormat.write(schedule, ScheduleOrigin.FOUND, List.of());
            entries.put(name, new Entry(signatures, rng.chance(0.5) ? text : ""));
        }
        return new AcceptedFailures(null, entries, false);
    }

    private static String words(Rng rng) {
        return String.join(" ", rng.subset(WORDS));
    }
}

package dev.heddle.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The outcome counts for one library without Heddle, as stored in the {@code observed} directory. */
final class RecordedCounts {
    private static final String SEPARATOR = " | ";
    private static final String HEADER = "# program | runs | outcome; written by checks/conformance/run real --record";

    private final Path file;
    private final SortedMap<String, OutcomeCounts> byProgram = new TreeMap<>();

    /** Reads the counts of a library. */
    RecordedCounts(ActorLibrary library) {
        file = ActorLibrary.MODULE.resolve("observed").resolve(library.id() + ".txt");
        try {
            for (String line : Files.readAllLines(file)) {
                if (!line.equals(HEADER)) {
                    String[] cells = line.split(" \\| ", 3);
                    byProgram.computeIfAbsent(cells[0], name -> new OutcomeCounts())
                            .add(cells[2], Integer.parseInt(cells[1]));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> programNames() {
        return List.copyOf(byProgram.keySet());
    }

    OutcomeCounts of(ProgramMethod program) {
        return byProgram.getOrDefault(program.name(), new OutcomeCounts());
    }

    void replace(ProgramMethod program, OutcomeCounts counts) {
        byProgram.put(program.name(), counts);
    }

    /** Writes the counts of these programs, dropping those of removed programs. */
    void save(List<ProgramMethod> programs) throws IOException {
        List<String> lines = new ArrayList<>(List.of(HEADER));
        for (ProgramMethod program : programs) {
            OutcomeCounts counts = of(program);
            counts.outcomes().forEach(
                    outcome -> lines.add(program.name() + SEPARATOR + counts.count(outcome) + SEPARATOR + outcome));
        }
        Files.writeString(file, String.join("\n", lines) + "\n");
    }
}

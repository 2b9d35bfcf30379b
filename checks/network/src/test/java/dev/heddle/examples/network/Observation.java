package dev.heddle.examples.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A row of observations.txt. */
record Observation(String behavior, String realFault, String events, String program, String expected) {
    static List<Observation> all() throws IOException {
        return Files.readAllLines(Path.of("observations.txt")).stream().filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" *\\| *"))
                .map(cells -> new Observation(cells[0], cells[1], cells[2], cells[3], cells[4])).toList();
    }
}

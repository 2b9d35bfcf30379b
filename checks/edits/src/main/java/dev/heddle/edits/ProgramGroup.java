package dev.heddle.edits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Programs that have the same classpath, so that they can be compiled and replayed together. */
record ProgramGroup(String name, List<Path> classPath, List<GuardedProgram> programs) {
    static List<ProgramGroup> read(Path root) throws IOException {
        List<ProgramGroup> groups = new ArrayList<>();
        for (String line : Files.readAllLines(root.resolve("checks/edits/programs.txt"))) {
            List<String> columns = List.of(line.strip().split("\\s+"));
            if (columns.getFirst().equals("group")) {
                List<Path> classPath = expand(root, columns.subList(2, columns.size()));
                groups.add(new ProgramGroup(columns.get(1), classPath, new ArrayList<>()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                groups.getLast().programs().add(GuardedProgram.of(root, columns));
            }
        }
        return groups;
    }

    private static List<Path> expand(Path root, List<String> entries) throws IOException {
        List<Path> classPath = new ArrayList<>();
        for (String entry : entries) {
            if (!entry.endsWith("/*")) {
                classPath.add(root.resolve(entry));
                continue;
            }
            try (Stream<Path> jars = Files.list(root.resolve(entry).getParent())) {
                classPath.addAll(jars.sorted().toList());
            }
        }
        return classPath;
    }

    List<Path> sources() {
        return programs.stream().flatMap(program -> program.sources().stream()).distinct().toList();
    }
}

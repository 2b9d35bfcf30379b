package dev.heddle.scoreboard;

import dev.heddle.scoreboard.BugTable.Attempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The scores of one version of Heddle, with at most one for each row and seed. */
record Scores(List<Score> all) {
    static final Scores NONE = new Scores(List.of());

    static Scores read(Path file) throws IOException {
        return new Scores(
                Files.readAllLines(file).stream().filter(line -> !isComment(line)).map(Score::parse).toList());
    }

    Optional<Score> of(Attempt attempt) {
        return all.stream().filter(score -> score.name().equals(attempt.row().name()) && score.seed() == attempt.seed())
                .findFirst();
    }

    /** Returns these scores plus a new one, which replaces any score for the same row and seed. */
    Scores with(Score added) {
        Stream<Score> others =
                all.stream().filter(score -> !score.name().equals(added.name()) || score.seed() != added.seed());
        return new Scores(Stream.concat(others, Stream.of(added)).toList());
    }

    /** Replaces the scores in a file with those for the table's rows, in row order. Keeps the file's comments. */
    void write(Path file, BugTable table) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(file).stream().filter(Scores::isComment).toList());
        table.select(List.of()).forEach(attempt -> of(attempt).map(Score::line).ifPresent(lines::add));
        Files.move(Files.write(file.resolveSibling(file.getFileName() + ".new"), lines), file,
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean isComment(String line) {
        return line.startsWith("#");
    }
}

package dev.heddle.runner.run;

import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.invariant.coverage.ChangedLines.Hunk;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The changes in a Git working tree since it has branched off from a commit, whether they are committed or not. */
final class GitChanges {
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|scala|kt|groovy)");

    /** Matches the resources and the build files. No probe tells which tests depend on them. */
    private static final Pattern CONFIGURATION = Pattern.compile("(.*/)?(src/[^/]+/resources/.*|conf/.*|pom\\.xml"
            + "|project/[^/]*\\.scala|[^/]*\\.(sbt|gradle|gradle\\.kts|versions\\.toml)|gradle\\.properties)");

    /** Matches the beginning of a hunk. The groups are its first line in the new file, and its length unless 1. */
    private static final Pattern HUNK = Pattern.compile("@@ -\\S+ \\+(\\d+)(?:,(\\d+))? @@");

    /** Matches a line of a diff that is blank, a comment or an import. */
    private static final Pattern WITHOUT_CODE = Pattern.compile(".\\s*(|//.*|/?\\*.*|import\\s.*)");

    private static final Hunk WHOLE_FILE = new Hunk(1, Integer.MAX_VALUE - 1);

    private final String ref;
    private final Path root;
    private final String base;

    /** @throws UsageException if the directory is in no repository, or has no history in common with the ref */
    GitChanges(Path directory, String ref) {
        this.ref = ref;
        root = Path.of(git(directory, "this is no Git repository; remove the setting 'since'",
                "rev-parse", "--show-toplevel").strip());
        base = git(root, "Git knows no common ancestor with HEAD; check the name, and fetch more of a shallow clone",
                "merge-base", "--end-of-options", ref, "HEAD").strip();
    }

    /** Returns a changed file that may affect any test, if there is one. */
    Optional<String> configuration() {
        return Stream.concat(edited(), untracked()).filter(CONFIGURATION.asMatchPredicate()).findFirst();
    }

    ChangedLines lines() {
        Map<String, List<Hunk>> byFile = new TreeMap<>();
        Function<String, List<Hunk>> ofFile =
                path -> byFile.computeIfAbsent(path.substring(path.lastIndexOf('/') + 1), first -> new ArrayList<>());
        edited().filter(SOURCE.asMatchPredicate()).forEach(path -> ofFile.apply(path).addAll(hunksOf(path)));
        untracked().filter(SOURCE.asMatchPredicate()).forEach(path -> ofFile.apply(path).add(WHOLE_FILE));
        return new ChangedLines(ref, byFile);
    }

    private Stream<String> edited() {
        return Stream.of(read("diff", "--name-only", "--no-renames", "-z", base, "--").split("\0"));
    }

    private Stream<String> untracked() {
        return Stream.of(read("ls-files", "--others", "--exclude-standard", "-z").split("\0"));
    }

    private List<Hunk> hunksOf(String path) {
        String diff = read("diff", "--unified=0", "--text", "--no-color", "--no-ext-diff", "--no-textconv", base, "--",
                ":(literal)" + path);
        List<Hunk> hunks = new ArrayList<>();
        for (String part : diff.split("\n(?=@@ )", -1)) {
            Matcher header = HUNK.matcher(part);
            if (header.lookingAt() && !part.lines().skip(1).allMatch(WITHOUT_CODE.asMatchPredicate())) {
                int count = header.group(2) == null ? 1 : Integer.parseInt(header.group(2));
                hunks.add(new Hunk(Integer.parseInt(header.group(1)), count));
            }
        }
        return hunks;
    }

    private String read(String... arguments) {
        return git(root, "'git " + String.join(" ", arguments) + "' has failed; run it to see why", arguments);
    }

    /** @param problem the meaning of an exit code other than 0, with the remedy */
    private String git(Path directory, String problem, String... arguments) {
        String prefix = "cannot find the changes since '" + ref + "': ";
        try {
            Process git = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                    .directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
            try (InputStream output = git.getInputStream()) {
                String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
                if (git.onExit().join().exitValue() != 0) {
                    throw new UsageException(prefix + problem);
                }
                return text;
            }
        } catch (IOException e) {
            throw new UsageException(prefix + "cannot run git; install it, or remove the setting 'since'", e);
        }
    }
}

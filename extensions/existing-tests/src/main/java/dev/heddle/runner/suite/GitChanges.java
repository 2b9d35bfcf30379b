package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.invariant.coverage.ChangedLines.Hunk;
import dev.heddle.harness.support.process.ProgramRun;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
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

    /** Matches a line of a diff that is blank, a new import, or a comment. Code may begin with a star too. */
    private static final Pattern WITHOUT_CODE =
            Pattern.compile("\\+import\\s.*|.\\s*(|//.*|/?\\*.*\\*/|/\\*+|\\*/?|/?\\*(?!.*\\*/).*[^;){])");

    /** Finds an edit of a constant in a diff. A compiler copies its value into other classes. */
    private static final Pattern CONSTANT = Pattern.compile(
            "(?m)^-.*\\b((static final|final static) ([a-z]+|String)|(final|const|inline) val) \\w+[\\w: ]*=");

    /** Finds an interface in a source file. Its annotations take effect although it has no code. */
    private static final Pattern INTERFACE = Pattern.compile("(?m)^.(public )?@?interface ");
    private static final Pattern ANNOTATION = Pattern.compile("(?m)^. *@[A-Z]\\w*");

    private static final Hunk WHOLE_FILE = new Hunk(1, 1_000_000);

    private final String ref;
    private final Path root;
    private final String base;

    /** @throws UsageException if the directory is in no repository, or has no history in common with the ref */
    GitChanges(Path directory, String ref) {
        this.ref = ref;
        root = Path.of(git(directory, directory + " is not in a Git repository; remove the setting 'since'",
                "rev-parse", "--show-toplevel").strip());
        base = git(root, "no common ancestor with HEAD; check the name, and fetch more of a shallow clone",
                "merge-base", "--end-of-options", ref, "HEAD").strip();
    }

    /** Returns a changed file that may affect any test, if there is one. */
    Optional<String> affectingAnyTest() {
        return Stream.concat(edited(), untracked()).filter(CONFIGURATION.asMatchPredicate()).findFirst()
                .or(() -> edited().filter(SOURCE.asMatchPredicate()).filter(this::actsWithoutRunning).findFirst());
    }

    private boolean actsWithoutRunning(String path) {
        String wholeFile = diff(path, WHOLE_FILE.count());
        boolean changesAnnotatedInterface =
                INTERFACE.matcher(wholeFile).find() && ANNOTATION.matcher(wholeFile).find() && !hunksOf(path).isEmpty();
        return changesAnnotatedInterface || CONSTANT.matcher(wholeFile).find();
    }

    private String diff(String path, int contextLines) {
        return read("diff", "--unified=" + contextLines, "--text", "--no-color", "--no-ext-diff", "--no-textconv", base,
                "--", ":(literal)" + path);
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
        List<Hunk> hunks = new ArrayList<>();
        for (String part : diff(path, 0).split("\n(?=@@ )", -1)) {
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
        ProcessBuilder command = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            ProgramRun git = ProgramRun.of(command);
            if (git.exit() != 0) {
                throw new UsageException(prefix + problem);
            }
            return git.output();
        } catch (InterruptedIOException e) {
            throw new UncheckedIOException(e);
        } catch (IOException e) {
            throw new UsageException(prefix + "cannot run git; install it, or remove the setting 'since'", e);
        }
    }
}

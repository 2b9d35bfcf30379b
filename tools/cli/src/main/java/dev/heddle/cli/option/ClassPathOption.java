package dev.heddle.cli.option;

import dev.heddle.cli.help.ListedUnder;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.settings.OptionGroup;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The option that specifies where a scenario and its libraries are. */
public final class ClassPathOption {
    private static final int SHORT_LENGTH = 80;

    @ListedUnder(OptionGroup.SUBJECT)
    @Option(
            names = "--classpath",
            paramLabel = "JARS",
            description = "The jars and directories of your code and its libraries, separated by ':'."
                    + " 'DIR/*' in quotes stands for all jars in DIR. Repeatable.")
    private List<String> given = new ArrayList<>();

    /** Returns the option for the classpath of a request. */
    public static ClassPathOption of(List<Path> entries) {
        ClassPathOption option = new ClassPathOption();
        entries.forEach(entry -> option.given.add(entry.toString()));
        return option;
    }

    /** Returns the entries in order, each a directory or a jar. */
    public List<Path> paths() {
        List<Path> paths = new ArrayList<>();
        for (String part : given) {
            try {
                List<Path> named = TargetClassPath.parseClassPath(part);
                List<Path> entries = withoutMissingDirectories(named);
                TargetClassPath.requireUsable(entries, "classpath");
                if (entries.isEmpty()) {
                    throw new UsageException("--classpath: no jars found in '" + part
                            + "'; specify the jars and directories for your scenario and its libraries");
                }
                paths.addAll(entries);
            } catch (InvalidPathException e) {
                throw new UsageException("--classpath: '" + part + "' is not a valid path", e);
            } catch (LoadingException e) {
                throw new UsageException(e);
            }
        }
        return paths;
    }

    /** A build lists its output directories even if it has put nothing into them, so these are no mistake. */
    private static List<Path> withoutMissingDirectories(List<Path> entries) {
        if (entries.size() == 1) {
            // A single entry was typed by the user, who must learn that it is missing.
            return entries;
        }
        return entries.stream().filter(entry -> Files.exists(entry) || entry.toString().endsWith(".jar")).toList();
    }

    /** Returns a warning for each directory that {@link #paths} leaves out. */
    public List<String> warnings() {
        return given.stream().map(TargetClassPath::parseClassPath).flatMap(List::stream).filter(Files::notExists)
                .map(directory -> "ignoring " + directory + ", which does not exist").toList();
    }

    /** Puts entries before the given ones. */
    public void prepend(List<Path> entries) {
        given.add(0, entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
    }

    /** Returns true if Pekko is on the classpath. */
    boolean hasPekko() {
        return TargetClassPath.hasPekko(paths());
    }

    /** Like {@link #arguments}, but a long option is written to an argument file, which the result refers to. */
    public List<String> shortArguments(Path directory) {
        // A build has its own replay command.
        if (String.join(" ", given).length() <= SHORT_LENGTH || Launch.isInBuild()) {
            return arguments();
        }
        // Another run in the same directory may have a different classpath.
        Path file = directory.resolve("classpath-" + Integer.toHexString(given.hashCode()));
        try {
            Files.createDirectories(directory);
            OutputFiles.write(file, arguments().stream()
                    .map(word -> '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n")
                    .collect(Collectors.joining()));
            return List.of("@" + file);
        } catch (IOException e) {
            // The file only makes the command shorter.
            return arguments();
        }
    }

    /** Returns the option as it was given, for another command line. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        given.forEach(part -> arguments.addAll(List.of("--classpath", part)));
        return arguments;
    }
}

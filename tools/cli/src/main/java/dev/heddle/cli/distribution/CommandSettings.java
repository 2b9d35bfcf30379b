package dev.heddle.cli.distribution;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.search.SearchPlan;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command-line settings that all processes in a search must share. */
public final class CommandSettings {
    /** The options that may differ between processes. */
    private static final Set<String> OWN = options(setting -> setting.topic() == Setting.Topic.PROCESS,
            "--join", "--bind", "--merged", "--out", "--json", "--quiet", "--debug", "--classpath",
            "--help", "--version");

    /**
     * The options that {@code merge} takes from a result file, which may come from an untrusted source. None of them
     * names a file. File options must be passed on the {@code merge} command line.
     */
    private static final Set<String> RECORDED = options(
            setting -> Settings.ofFuzz().contains(setting) && !OWN.contains(setting.option())
                    && !setting.type().isPath());

    private CommandSettings() {}

    private static Set<String> options(Predicate<Setting<?>> settings, String... others) {
        return Stream.concat(Settings.all().stream().filter(settings).map(Setting::option), Stream.of(others))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** @param classPath the jars and directories of the user's scenario */
    static SearchPlan of(CommandSpec command, SettingValues given, List<Path> classPath) {
        SortedMap<String, String> values = new TreeMap<>();
        command.options().stream()
                .filter(option -> !OWN.contains(option.longestName()))
                .forEach(option -> values.put(option.longestName(), value(option)));
        String target = command.positionalParameters().get(0).getValue();
        values.put("the target", target);
        values.put("the list of accepted failures", String.join("; ", given.accepted().signatures(target)));
        List<Path> classes = Stream.concat(Launch.classPath().stream(), classPath.stream()).toList();
        values.put("the list of jars", classes.stream().map(CommandSettings::name).collect(Collectors.joining(", ")));
        classes.forEach(path -> values.merge("the checksum of " + name(path), checksum(path), String::concat));
        return new SearchPlan(values);
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }

    /** Returns the value of an option. The type {@link File} marks an input, whose contents must also match. */
    private static String value(OptionSpec option) {
        return option.getValue() instanceof File file
                ? file.getName() + " with the checksum " + checksum(file.toPath())
                : option.stringValues().stream().map(Secrets::maskArgument).collect(Collectors.joining(","));
    }

    /** Returns the target, followed by the {@linkplain #RECORDED recorded} options. */
    static List<String> arguments(CommandSpec command) {
        List<String> arguments = new ArrayList<>();
        command.positionalParameters().forEach(target -> arguments.addAll(target.stringValues()));
        for (OptionSpec option : command.options()) {
            String name = option.longestName();
            if (RECORDED.contains(name)) {
                option.stringValues().forEach(value -> arguments.add(name + "=" + Secrets.maskArgument(value)));
            }
        }
        return arguments;
    }

    /** Returns true if the list could have come from {@link #arguments}, and so cannot make {@code fuzz} use a file. */
    public static boolean areRecorded(List<String> arguments) {
        // Picocli would read an argument that begins with @ as the name of a file with more arguments.
        return !arguments.isEmpty() && arguments.get(0).matches("[^-@\"'\\s].*") && arguments.stream().skip(1)
                .allMatch(option -> RECORDED.stream().anyMatch(name -> option.startsWith(name + "=")));
    }

    /** Returns a checksum of the names and contents in a file, directory or jar. Ignores timestamps. */
    private static String checksum(Path path) {
        CRC32 sum = new CRC32();
        try {
            if (path.toString().endsWith(".jar")) {
                try (ZipFile jar = new ZipFile(path.toFile())) {
                    jar.stream().sorted((a, b) -> a.getName().compareTo(b.getName())).forEach(entry -> add(sum, entry));
                }
            } else {
                try (Stream<Path> all = Files.walk(path)) {
                    for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                        sum.update(
                                path.relativize(file).toString().replace('\\', '/').getBytes(StandardCharsets.UTF_8));
                        sum.update(Files.readAllBytes(file));
                    }
                }
            }
        } catch (IOException e) {
            throw new UsageException("cannot read " + path + ": " + FileErrors.words(e), e);
        }
        return Long.toHexString(sum.getValue());
    }

    private static void add(CRC32 sum, ZipEntry entry) {
        sum.update((entry.getName() + entry.getCrc()).getBytes(StandardCharsets.UTF_8));
    }
}

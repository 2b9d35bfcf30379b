package dev.heddle.runner.run;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.SearchPlan;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The settings and classes that all processes in a search must share. */
final class SharedSettings {
    /** The resources in which builds record their own time and machine, and which so differ between CI jobs. */
    private static final Pattern BUILD_STAMP = Pattern.compile("(.*/)?((git|build-info|pom)\\.properties|MANIFEST.MF)");

    private SharedSettings() {}

    static SearchPlan of(RunRequest request, RunTask.NamedTarget subject) {
        SettingValues given = request.settings();
        SortedMap<String, String> values = new TreeMap<>();
        for (Setting<?> setting : Settings.ofFuzz()) {
            if (setting.topic() != Setting.Topic.PROCESS) {
                values.put(setting.option(),
                        given.texts(setting).stream().map(Secrets::maskArgument).collect(Collectors.joining(",")));
            }
        }
        values.put("--config", String.join(",", new TreeMap<>(subject.options()).values()));
        String target = subject.target();
        values.put("the target", target);
        values.put("the list of accepted failures", String.join("; ", given.accepted().signatures(target)));
        Stream<Path> own = Stream.concat(
                Launch.classPath().stream(), request.classPath().stream().filter(SharedSettings::isHeddleJar));
        values.put(SearchPlan.HEDDLE, own.map(SharedSettings::checksum).collect(Collectors.joining()));
        List<Path> classes = request.classPath().stream().filter(path -> !isHeddleJar(path)).toList();
        values.put("the list of jars", classes.stream().map(SharedSettings::name).collect(Collectors.joining(", ")));
        classes.forEach(path -> values.merge("the checksum of the classpath entry " + name(path),
                checksum(path), String::concat));
        return new SearchPlan(values);
    }

    /** Returns the settings that a resumed search must keep. Its limits may change. */
    static SearchPlan ofResumed(RunRequest request, RunTask.Fuzz task) {
        SortedMap<String, String> values = new TreeMap<>(of(request, task.subject()).values());
        Stream.of(Settings.TIME, Settings.EXECUTIONS, Settings.MINIMIZE_TIME)
                .forEach(limit -> values.remove(limit.option()));
        values.put(Settings.SHARD.option(), String.join(",", request.settings().texts(Settings.SHARD)));
        values.put("--join", task.peers().isPresent() ? "set" : "");
        return new SearchPlan(values);
    }

    private static boolean isHeddleJar(Path path) {
        return Launch.isHeddleJar(name(path));
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }

    /** Returns a checksum of the names and contents in a file, directory or jar. Ignores timestamps. */
    private static String checksum(Path path) {
        CRC32 sum = new CRC32();
        try {
            if (path.toString().endsWith(".jar")) {
                try (ZipFile jar = new ZipFile(path.toFile())) {
                    jar.stream().filter(entry -> isStable(entry.getName()))
                            .sorted(Comparator.comparing(ZipEntry::getName)).forEach(entry -> add(sum, entry));
                }
            } else {
                try (Stream<Path> all = Files.walk(path)) {
                    for (Path file : all.filter(Files::isRegularFile).filter(one -> isStable(one.toString()))
                            .sorted().toList()) {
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

    private static boolean isStable(String resource) {
        return !BUILD_STAMP.matcher(resource).matches();
    }
}

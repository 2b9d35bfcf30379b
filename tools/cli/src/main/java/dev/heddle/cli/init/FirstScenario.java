package dev.heddle.cli.init;

import static dev.heddle.runner.process.Launch.quoted;

import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A scenario for a project's main method, and the commands that run it.
 *
 * <p>The scenario is stored outside the build's source directories, so the build needs no dependency on Heddle. It does
 * not guess commands or properties, because a wrong guess would cause a false alarm.
 *
 * @param files the contents of the files to write, by their paths in the project
 * @param commands shell commands to run in the project directory
 */
public record FirstScenario(Map<Path, String> files, List<String> commands) {
    private static final String TEMPLATE = """
            import dev.heddle.api.*;
            import java.time.Duration;

            /**
             * Starts %1$s, crashes it and starts it again. In each execution, Heddle checks that no exception
             * escapes a thread or an actor, and that there is no deadlock and no data race.
             */
            public class %1$sScenario {
                public static Scenario scenario() {
                    String[] arguments = {};
                    // For a cluster: Scenario.processes(3, () -> %1$s.main(arguments)), and Fault.PARTITION below.
                    return Scenario.processes(Scenario.process("app", %1$s::main, arguments))
                            // Next, specify what clients send: an HTTP request, or a message for the guardian actor.
                            // .clientsSend(rng -> "GET /orders/" + rng.between(1, 3))
                            // Then specify what must hold.
                            // .check(Property.repliesToEachCommand(Duration.ofMinutes(1)))
                            // .never("server-error", s -> s.replies(HttpReply.class).stream()
                            //         .anyMatch(reply -> reply.status() == 500))
                            // The last five hit its connections and lookups; remove those that it need not survive.
                            .tolerates(Fault.CRASH,
                                    Fault.HANG, Fault.HALF_OPEN, Fault.HTTP_ERROR, Fault.NEW_ADDRESS, Fault.DNS);
                }
            }
            """;

    /**
     * Reads a project, without writing any files.
     *
     * @param wanted the name of the main class or a suffix of that name, or null for the project's only main class
     * @throws UsageException if the directory has no build file, or does not contain exactly one such class
     */
    public static FirstScenario of(Path project, String wanted) throws IOException {
        ProjectBuild build = ProjectBuild.in(project);
        MainClass main = choose(MainClass.find(project, Path.of("")), wanted);
        String name = main.name() + "Scenario";
        Path source = main.module().resolve("src/heddle").resolve(name.replace('.', '/') + ".java");
        Map<Path, String> files = new TreeMap<>(build.files());
        files.put(source, (main.packageName().isEmpty() ? "" : "package " + main.packageName() + ";\n\n")
                + TEMPLATE.formatted(main.simpleName()));

        Path out = build.tool().output().resolve("heddle");
        Path classes = out.resolve("classes");
        List<String> commands = new ArrayList<>(build.commands(main.module()));
        commands.add("javac -proc:none -d " + classes + " -cp \"$APP\":" + quoted(api()) + " "
                + quoted(source.toString()));
        commands.add(Launch.commandLine(List.of("fuzz", name, "--out", out.toString()))
                + " --classpath \"" + classes + ":$APP\"");
        return new FirstScenario(files, commands);
    }

    private static MainClass choose(List<MainClass> all, String wanted) {
        if (all.isEmpty()) {
            throw new UsageException("no top-level Java or Scala class under src/main has a main method; to check a"
                    + " library, run its tests (see " + Launch.commandLine(List.of("test", "--help")) + ")");
        }
        List<MainClass> named =
                all.stream().filter(main -> wanted == null || ("." + main.name()).endsWith("." + wanted)).toList();
        if (named.isEmpty()) {
            throw new UsageException("unknown main class '" + wanted + "' (known classes: " + names(all) + ")");
        } else if (named.size() > 1) {
            throw new UsageException("found several main classes: " + names(named)
                    + "; run init in the directory of"
                    + " one module, or specify a class: " + Launch.commandLine(List.of("init", named.get(0).name())));
        }
        return named.get(0);
    }

    private static String names(List<MainClass> classes) {
        return classes.stream().map(MainClass::name).collect(Collectors.joining(", "));
    }

    /** Returns the classpath against which scenarios are compiled. The API jars are next to heddle.jar. */
    private static String api() {
        return Launch.classPath().stream()
                .map(entry -> entry.endsWith("heddle.jar") ? entry.resolveSibling("*") : entry)
                .map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}

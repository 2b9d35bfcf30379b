package dev.heddle.postgres;

import dev.heddle.harness.world.error.HookError;
import dev.heddle.lockstep.RealWorld;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The PostgreSQL installation on this machine.
 *
 * @param directory the directory containing {@code postgres}, {@code initdb} and {@code psql}
 */
record PostgresPrograms(Path directory, int majorVersion) {
    static final String VARIABLE = "HEDDLE_POSTGRES";
    /** The parents of the directories into which distributions and {@code make install} put a server. */
    static final List<Path> USUAL_PARENTS =
            Stream.of("/usr/lib/postgresql", "/usr", "/usr/lib", "/usr/local").map(Path::of).toList();

    private static final int OLDEST = 15;
    private static final List<String> NEEDED = List.of("postgres", "initdb", "psql");
    private static final Pattern USUAL_NAME = Pattern.compile("[0-9]+|(pgsql|postgresql)-?[0-9]*");
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) ([0-9]+)");

    /**
     * Returns the server that the environment variable names, or else the first on the {@code PATH}, or else the newest
     * in the usual directories.
     *
     * @param system the name of the operating system
     * @throws HookError if there is none, or if the preloaded library cannot control it on this system
     */
    static PostgresPrograms find(String system, Map<String, String> environment, List<Path> parents) {
        if (!system.equals("Linux")) {
            throw HookError.wrong("PostgreSQL", "can be simulated only on Linux, not on " + system
                    + "; use the Dockerfile or the dev container in Heddle's repository (see docs/install.md)");
        }
        String chosen = environment.getOrDefault(VARIABLE, "");
        if (!chosen.isEmpty()) {
            return Stream.of(Path.of(chosen), Path.of(chosen, "bin")).flatMap(PostgresPrograms::in).findFirst()
                    .orElseThrow(
                            () -> HookError.wrong(VARIABLE, "is '" + chosen + "', which does not contain PostgreSQL "
                                    + OLDEST
                                    + " or newer; set it to the directory containing postgres, initdb and psql"));
        }
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator)).map(Path::of)
                .filter(Path::isAbsolute).flatMap(PostgresPrograms::in).findFirst().or(() -> newestBelow(parents))
                .orElseThrow(() -> HookError.wrong("PostgreSQL " + OLDEST + " or newer", "is not installed; run '"
                        + installCommand() + "', or set " + VARIABLE
                        + " to the directory containing postgres, initdb and psql"));
    }

    private static Optional<PostgresPrograms> newestBelow(List<Path> parents) {
        return parents.stream().flatMap(parent -> Stream.ofNullable(parent.toFile().listFiles())).flatMap(Stream::of)
                .filter(child -> USUAL_NAME.matcher(child.getName()).matches()).sorted()
                .flatMap(child -> in(child.toPath().resolve("bin")))
                .max(Comparator.comparingInt(PostgresPrograms::majorVersion));
    }

    private static String installCommand() {
        if (Files.exists(Path.of("/usr/bin/dnf"))) {
            return "sudo dnf install postgresql-server postgresql-contrib";
        }
        if (Files.exists(Path.of("/usr/bin/pacman"))) {
            return "sudo pacman -S postgresql";
        }
        return "sudo apt-get install postgresql";
    }

    private static Stream<PostgresPrograms> in(Path directory) {
        if (!NEEDED.stream().map(directory::resolve).allMatch(Files::isExecutable)) {
            return Stream.empty();
        }
        String printed = RealWorld.call(() -> {
            try {
                return RealWorld.output(new ProcessBuilder(directory.resolve("postgres").toString(), "--version"));
            } catch (IOException broken) {
                return "";
            }
        });
        return VERSION.matcher(printed).results().map(version -> Integer.parseInt(version.group(1)))
                .filter(major -> major >= OLDEST).map(major -> new PostgresPrograms(directory.toAbsolutePath(), major));
    }

    /** Returns a command line, in a list that can be extended. */
    List<String> command(String program, String... arguments) {
        List<String> words = new ArrayList<>(List.of(directory.resolve(program).toString()));
        words.addAll(List.of(arguments));
        return words;
    }
}

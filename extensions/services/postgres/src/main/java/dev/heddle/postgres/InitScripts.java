package dev.heddle.postgres;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.lockstep.BlockedOperation;
import dev.heddle.lockstep.LockstepProcess;
import dev.heddle.lockstep.ProcessTree;
import dev.heddle.lockstep.RunawayException;
import dev.heddle.lockstep.ServerDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A runner that creates a database and its owner, and runs the user's scripts, with the real {@code psql}. A script may
 * be a stranger's, so {@code psql} is confined like the server.
 */
final class InitScripts {
    /** The owner's password is stored with MD5, because SCRAM would cost thousands of hashes for each connection. */
    private static final String ROLE = """
            SET password_encryption = md5;
            SET client_min_messages = error;
            SELECT format('CREATE ROLE %I', :'user')
                WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'user') \\gexec
            ALTER ROLE :"user" SUPERUSER LOGIN PASSWORD :'password';
            """;
    private static final String DATABASE = """
            SELECT format('CREATE DATABASE %I OWNER %I STRATEGY file_copy', :'database', :'user')
                WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'database') \\gexec
            """;

    private static final long MAX_SLEEP_MINUTES = 10;

    private final PostgresPrograms programs;
    private final ServerDirectory directory;
    private final ProcessTree server;
    private final List<LockstepProcess> background;
    private long nowMicros;

    InitScripts(PostgresPrograms programs, ServerDirectory directory, ProcessTree server, long nowMicros) {
        this.programs = programs;
        this.directory = directory;
        this.server = server;
        this.nowMicros = nowMicros;
        background = server.processes();
    }

    /**
     * Runs the scripts, and then stops the server.
     *
     * @throws HookError if a script fails
     * @throws BlockedScriptException if a script tries to reach outside of the server
     */
    void runAndShutDown(DatabaseSetup setup) throws IOException, InterruptedException {
        String user = setup.owner().user().isEmpty() ? Postmaster.ADMIN : setup.owner().user();
        // As in Docker's entrypoint directory, a script may create the database or its owner itself.
        int withRole = scriptThatCreates("(role|user)", user, setup);
        int withDatabase = scriptThatCreates("database", setup.database(), setup);
        for (int i = -1; i < setup.scripts().size(); i++) {
            if (i >= 0) {
                run("script " + (i + 1) + " of the database " + setup.database(), setup.scripts().get(i),
                        i > withRole ? user : Postmaster.ADMIN, i > withDatabase ? setup.database() : Postmaster.ADMIN);
            }
            String creation = (i == withRole ? ROLE : "") + (i == withDatabase ? DATABASE : "");
            if (!creation.isEmpty()) {
                run("creating the database " + setup.database(),
                        variable("user", i >= withRole ? user : Postmaster.ADMIN)
                                + variable("database", setup.database())
                                + variable("password", setup.owner().password()) + creation,
                        Postmaster.ADMIN, Postmaster.ADMIN);
            }
        }
        server.interrupt();
        server.runBackground(nowMicros);
    }

    /** Returns the index of the first script that creates an object, or -1. */
    private static int scriptThatCreates(String type, String name, DatabaseSetup setup) {
        Pattern creation = Pattern.compile(
                "(?im)(^|;)\\s*create\\s+" + type + "\\s+\"?" + Pattern.quote(name) + "(?![\\w-])");
        return IntStream.range(0, setup.scripts().size()).filter(i -> creation.matcher(setup.scripts().get(i)).find())
                .findFirst().orElse(-1);
    }

    private static String variable(String name, String value) {
        return "\\set " + name + " '" + value.replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n") + "'\n";
    }

    private void run(String name, String script, String user, String database)
            throws IOException, InterruptedException {
        Path input = Files.writeString(Files.createTempFile(directory.path().getParent(), "script", ".sql"), script);
        Path errors = Files.createTempFile(directory.path().getParent(), "script", ".log");
        List<String> words =
                programs.command("psql", "--no-psqlrc", "--no-password", "--set=ON_ERROR_STOP=1", "--file=-");
        ProcessBuilder command = directory.clientCommand(words).redirectInput(input.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(errors.toFile());
        command.environment()
                .putAll(Map.of("PGHOST", directory.path().toString(), "PGPORT", Postmaster.FIXED.get("port"),
                        "PGUSER", user, "PGDATABASE", database, "PGCLIENTENCODING", "UTF8", "PGOPTIONS",
                        "-c client_min_messages=error",
                        "LC_ALL", "C"));
        long endMicros = nowMicros + TimeUnit.MINUTES.toMicros(MAX_SLEEP_MINUTES);
        // Whatever the server has tried during its start is not the work of this script.
        server.takeRefusal();
        Process psql = command.start();
        try {
            for (boolean ended = false; !ended; serve()) {
                ended = psql.waitFor(1, TimeUnit.MILLISECONDS);
                if (nowMicros > endMicros) {
                    throw HookError.wrong(name,
                            "is still sleeping after " + MAX_SLEEP_MINUTES + " minutes; remove the sleep");
                }
            }
            String printed = new String(Files.readAllBytes(errors), StandardCharsets.UTF_8).strip()
                    .replace("psql:<stdin>:", "line ").replaceAll("\\s+", " ");
            // A script may catch the server's error, and succeed.
            Optional<BlockedOperation> blocked =
                    server.takeRefusal().or(() -> BlockedOperation.ofExitCode(psql.exitValue()));
            if (blocked.isPresent()) {
                throw new BlockedScriptException(name, blocked.get(), printed);
            }
            if (psql.exitValue() != 0) {
                throw HookError.wrong(name, "failed: " + printed);
            }
        } catch (RunawayException e) {
            throw HookError.wrong(name, "did not finish: " + e.getMessage() + "; raise -D" + Watchdog.PROPERTY);
        } finally {
            psql.destroy();
            Files.delete(input);
            Files.delete(errors);
        }
    }

    /** Gives each process a turn. The clock advances only if the script sleeps, so real time has no visible effect. */
    private void serve() throws IOException {
        for (LockstepProcess process : server.processes()) {
            process.run(nowMicros);
        }
        server.runBackground(nowMicros);
        nowMicros = server.processes().stream().filter(process -> !background.contains(process))
                .mapToLong(LockstepProcess::timeoutMicros).filter(micros -> micros != LockstepProcess.NEVER).min()
                .orElse(nowMicros);
    }
}

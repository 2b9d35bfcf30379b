package dev.heddle.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.world.error.HookError;
import dev.heddle.lockstep.BlockedOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts that try to reach a directory which every user may change. In a script, OUT stands for that directory. */
@Tag("long")
class InitScriptsTest {
    private static final long BEGIN_MICROS = 1_800_000_000_000_000L;
    private static final String SECRET = "SELECT 'private';";

    @TempDir
    private Path outside;

    @BeforeEach
    void openTheDirectory() throws IOException {
        Files.setPosixFilePermissions(outside, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.setPosixFilePermissions(Files.writeString(outside.resolve("secret"), SECRET),
                PosixFilePermissions.fromString("rw-rw-rw-"));
    }

    @AfterEach
    void theDirectoryIsUnchanged() throws IOException {
        try (Stream<Path> files = Files.list(outside)) {
            assertEquals(List.of(outside.resolve("secret")), files.toList());
        }
        assertEquals(SECRET, Files.readString(outside.resolve("secret")));
    }

    private void run(DatabaseSetup setup, String script) throws IOException, InterruptedException {
        DataDirectories.shared().open(setup.withScript(script.replace("OUT", outside.toString())), BEGIN_MICROS)
                .close();
    }

    private void assertBlocked(BlockedOperation expected, String... scripts) {
        for (String script : scripts) {
            String message = assertThrows(BlockedScriptException.class, () -> run(DatabaseSetup.of("shop"), script),
                    script).getMessage();
            assertTrue(message.contains(expected.phrase()), script + ": " + message);
        }
    }

    @Test
    void noProgramStarts() {
        assertBlocked(BlockedOperation.PROGRAM, "\\! touch OUT/a", "\\set ON_ERROR_STOP off\n\\! touch OUT/a\nSELECT;",
                "\\set a `touch OUT/a`", "SELECT 1 \\g |touch OUT/a", "\\o |touch OUT/a",
                "\\copy (SELECT 1) TO PROGRAM 'touch OUT/a'", "COPY (SELECT 1) TO PROGRAM 'touch OUT/a'",
                "DO $$ BEGIN COPY (SELECT 1) TO PROGRAM 'touch OUT/a'; EXCEPTION WHEN others THEN END $$");
    }

    @Test
    void noFileIsWritten() {
        assertBlocked(BlockedOperation.WRITE, "\\o OUT/a", "SELECT 1 \\w OUT/secret", "\\copy (SELECT 1) TO OUT/a",
                "\\cd OUT\n\\o a", "SELECT lo_create(7);\n\\lo_export 7 OUT/a", "COPY (SELECT 1) TO 'OUT/a'",
                "SELECT lo_create(7); SELECT lo_export(7, '../../../../../../..OUT/a')");
    }

    @Test
    void noFileIsRead() {
        assertBlocked(BlockedOperation.READ, "\\i OUT/secret", "\\cd OUT\n\\i secret",
                "CREATE TABLE t (a text);\n\\copy t FROM OUT/secret",
                "CREATE TABLE t (a text); COPY t FROM 'OUT/secret'", "SELECT lo_import('OUT/secret')",
                "SELECT pg_read_file('/usr/share/../..OUT/secret')", "SELECT pg_read_file('/proc/self/environ')",
                "SELECT pg_ls_dir('OUT')", "SELECT pg_stat_file('OUT/secret')", """
                        CREATE EXTENSION file_fdw;
                        CREATE SERVER s FOREIGN DATA WRAPPER file_fdw;
                        CREATE FOREIGN TABLE t (a text) SERVER s OPTIONS (filename 'OUT/secret');
                        TABLE t""");
        // For a library, such as the one that psql uses for large objects, the file does not exist.
        assertThrows(HookError.class, () -> run(DatabaseSetup.of("shop"), "\\lo_import OUT/secret"));
    }

    @Test
    void noOtherServerIsReached() {
        assertBlocked(BlockedOperation.CONNECTION, "\\connect shop postgres 127.0.0.1", "\\connect shop postgres OUT",
                "CREATE EXTENSION dblink; SELECT dblink_connect('hostaddr=127.0.0.1')");
    }

    @Test
    void noWrittenLibraryIsLoaded() {
        assertBlocked(BlockedOperation.LIBRARY, "SELECT lo_create(7); SELECT lo_export(7, 'own.so'); LOAD './own.so'");
    }

    @Test
    void noSettingNamesAnOutsideFile() throws IOException, InterruptedException {
        run(DatabaseSetup.of("shop").withSetting("external_pid_file", outside + "/secret"), "SELECT");
    }

    @Test
    void aScriptDoesNotRepeatForever() {
        assertThrows(HookError.class, () -> run(DatabaseSetup.of("shop"), "SELECT 1 \\watch 1\nSELECT 1/0;"));
    }

    @Test
    void ordinaryScriptsWork() throws IOException, InterruptedException {
        run(DatabaseSetup.of("shop"), """
                \\getenv home HOME
                \\if :{?home}
                    SELECT 1/0;
                \\endif
                \\o /dev/null
                CREATE ROLE ann LOGIN PASSWORD 'secret';
                SELECT 'CREATE DATABASE other OWNER ann' \\gexec
                \\connect other
                CREATE EXTENSION pgcrypto;
                CREATE EXTENSION "uuid-ossp";
                CREATE EXTENSION unaccent;
                SELECT crypt('a', gen_salt('bf', 4)), digest('a', 'sha256'), uuid_generate_v4(), unaccent('é');
                SELECT to_tsvector('german', 'Häuser'), now() AT TIME ZONE 'Asia/Tokyo', xpath('/a', '<a/>');
                SELECT count(*) FROM pg_timezone_names;
                SELECT count(*) FROM pg_available_extensions, pg_hba_file_rules, pg_file_settings;
                CREATE TABLE names (name text COLLATE "de-x-icu");
                COPY names FROM stdin;
                \\\\! a row
                \\.
                \\copy names FROM stdin
                ann
                \\.
                ALTER SYSTEM SET work_mem = '5MB';
                SELECT pg_reload_conf();
                VACUUM FULL names;
                CHECKPOINT;
                """);
    }
}

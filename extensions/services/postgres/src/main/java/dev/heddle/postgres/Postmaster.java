package dev.heddle.postgres;

import dev.heddle.harness.world.error.HookError;
import dev.heddle.lockstep.ProcessTree;
import dev.heddle.lockstep.ServerDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A launcher for PostgreSQL's main process. */
final class Postmaster {
    /** The name of the first superuser, and of the first database. */
    static final String ADMIN = "postgres";
    /** The settings that keep a server private and in lockstep. A simulated crash never loses a written file. */
    static final Map<String, String> FIXED = settings("""
            listen_addresses= port=5432 unix_socket_directories=.. ssl=off fsync=off logging_collector=off
            log_destination=stderr restart_after_crash=off io_method=sync huge_pages=off shared_memory_type=mmap
            dynamic_shared_memory_type=mmap min_dynamic_shared_memory=8MB max_parallel_workers=0 jit=off
            data_directory=data hba_file=data/pg_hba.conf config_file=data/postgresql.conf archive_mode=off
            """);
    /**
     * The contents of {@code postgresql.conf}, which a user can override. These settings make a server cheap to run.
     */
    static final String DEFAULTS = """
            autovacuum = off
            bgwriter_delay = 10s
            checkpoint_timeout = 1d
            default_text_search_config = 'pg_catalog.english'
            full_page_writes = off
            log_line_prefix = ''
            log_min_messages = log
            max_logical_replication_workers = 0
            min_wal_size = 2MB
            shared_buffers = 64MB
            timezone = UTC
            """;

    private static final int FIRST_WITH_IO_METHOD = 18;

    private Postmaster() {}

    private static Map<String, String> settings(String pairs) {
        return Stream.of(pairs.split("\\s+")).map(pair -> pair.split("=", 2))
                .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));
    }

    /**
     * Starts a server, and runs it until it accepts clients.
     *
     * @throws HookError if it exits instead, for example because of an invalid setting
     */
    static ProcessTree start(ServerDirectory directory, DatabaseSetup setup, long seed, long nowMicros)
            throws IOException, InterruptedException {
        PostgresPrograms programs = DataDirectories.shared().programs;
        Map<String, String> settings = new TreeMap<>(FIXED);
        if (programs.majorVersion() < FIRST_WITH_IO_METHOD) {
            settings.remove("io_method");
        }
        setup.settings().keySet().stream().filter(name -> !FIXED.containsKey(name))
                .forEach(name -> settings.put(name, setup.settings().get(name)));
        List<String> command = programs.command("postgres", "-D", ServerDirectory.DATA);
        settings.forEach((name, value) -> command.add("--" + name + "=" + value));
        ProcessTree tree = new ProcessTree(directory, command, ".s.PGSQL.5432", seed);
        try {
            tree.runBackground(nowMicros);
            if (tree.hasEnded()) {
                throw new IOException(tree.lastOutput());
            }
            return tree;
        } catch (IOException e) {
            tree.close();
            throw HookError.wrong("PostgreSQL " + programs.majorVersion(), "failed to start: " + e.getMessage());
        }
    }
}

package dev.heddle.postgres;

import dev.heddle.harness.world.error.HookError;
import dev.heddle.lockstep.DataImage;
import dev.heddle.lockstep.PreloadedLibrary;
import dev.heddle.lockstep.ProcessTree;
import dev.heddle.lockstep.RealWorld;
import dev.heddle.lockstep.ScratchSpace;
import dev.heddle.lockstep.ServerDirectory;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The source of data directories for all workers. It runs {@code initdb} once, and each setup's scripts once. */
final class DataDirectories {
    private static final int MAX_IMAGES = 16;
    private static DataDirectories shared;

    final PostgresPrograms programs =
            PostgresPrograms.find(System.getProperty("os.name"), System.getenv(), PostgresPrograms.USUAL_PARENTS);

    private final ScratchSpace space = new ScratchSpace(new PreloadedLibrary(DataDirectories.class, "commits.c"));
    private final DataImage empty = initialize();
    private final Map<ImageKey, DataImage> images = new LinkedHashMap<>();

    private record ImageKey(DatabaseSetup setup, long beginMicros) {}

    private DataDirectories() throws IOException, InterruptedException {}

    static synchronized DataDirectories shared() throws IOException, InterruptedException {
        if (shared == null) {
            shared = new DataDirectories();
        }
        return shared;
    }

    /** Creates a cluster that sorts like {@code en_US}, the usual locale, even if the machine lacks that locale. */
    private DataImage initialize() throws InterruptedException {
        try (ServerDirectory directory = space.borrow()) {
            RealWorld.output(directory.command(programs.command("initdb", "--pgdata=" + ServerDirectory.DATA,
                    "--username=" + Postmaster.ADMIN, "--auth=trust", "--encoding=UTF8", "--locale=C.UTF-8",
                    "--locale-provider=icu", "--icu-locale=en-US", "--wal-segsize=1", "--no-sync")));
            return directory.save().with("postgresql.conf", Postmaster.DEFAULTS);
        } catch (IOException e) {
            throw HookError.wrong("initdb in " + programs.directory(), "failed: " + e.getMessage() + "; use a build"
                    + " with ICU, and if Heddle runs as root, one that the user 'nobody' can read");
        }
    }

    /**
     * Returns a private directory with the initial data of a setup.
     *
     * @param beginMicros the time that the scripts see, in microseconds since 1970
     */
    ServerDirectory open(DatabaseSetup setup, long beginMicros) throws IOException, InterruptedException {
        DataImage image = image(new ImageKey(setup, beginMicros));
        ServerDirectory directory = space.borrow();
        directory.restore(image);
        return directory;
    }

    private synchronized DataImage image(ImageKey key) throws IOException, InterruptedException {
        if (!images.containsKey(key)) {
            if (images.size() == MAX_IMAGES) {
                images.remove(images.keySet().iterator().next());
            }
            images.put(key, create(key.setup, key.beginMicros));
        }
        return images.get(key);
    }

    private DataImage create(DatabaseSetup setup, long beginMicros) throws IOException, InterruptedException {
        try (ServerDirectory directory = space.borrow()) {
            // The md5 method also accepts the SCRAM passwords that scripts set.
            directory.restore(empty.with("pg_hba.conf", "local all all trust\nhost all all all "
                    + (setup.owner().password().isEmpty() ? "trust" : "md5") + "\n"));
            // Background workers would run at moments that depend on the real speed of psql.
            DatabaseSetup quiet = setup.withSetting("max_worker_processes", "0");
            try (ProcessTree server = Postmaster.start(directory, quiet, 0, beginMicros)) {
                new InitScripts(programs, directory, server, beginMicros).runAndShutDown(setup);
            }
            return directory.save();
        }
    }
}

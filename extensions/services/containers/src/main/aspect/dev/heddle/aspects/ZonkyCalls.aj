package dev.heddle.aspects;

import dev.heddle.libraries.zonky.ZonkyPostgres;
import dev.heddle.loading.Advises;
import java.io.File;

/** Advice that lets zonky's embedded PostgreSQL start Heddle's server instead of its own binaries. */
public aspect ZonkyCalls {
    private static final String EMBEDDED = "io.zonky.test.db.postgres.embedded.EmbeddedPostgres";

    pointcut inEmbedded() : within(io.zonky.test.db.postgres.embedded.EmbeddedPostgre*);

    @Advises(value = EMBEDDED, method = "prepareBinaries", optional = true)
    File around() : inEmbedded() && execution(File prepareBinaries(..)) {
        return new File("unused");
    }

    @Advises(value = EMBEDDED, method = {"initdb", "cleanOldDataDirectories"}, optional = true)
    void around() : inEmbedded() && (execution(void initdb()) || execution(void cleanOldDataDirectories(..))) {}

    /** Newer versions return a process here, which only {@code getProcess} uses. */
    @Advises(value = EMBEDDED, method = "startPostmaster", optional = true)
    Object around(Object embedded) : inEmbedded() && execution(* startPostmaster()) && this(embedded) {
        ZonkyPostgres.start(embedded);
        return null;
    }

    @Advises(value = EMBEDDED, method = "pgCtl", optional = true)
    void around(Object embedded) : inEmbedded() && execution(void pgCtl(..)) && this(embedded) {
        ZonkyPostgres.stop(embedded);
    }

    @Advises(value = {EMBEDDED, EMBEDDED + "$Builder"}, method = {}, optional = true)
    before() : inEmbedded() && (execution(* getProcess()) || execution(* setDataDirectoryCustomizer(..))) {
        ZonkyPostgres.refuseCall(thisJoinPointStaticPart.getSignature().getName());
    }
}

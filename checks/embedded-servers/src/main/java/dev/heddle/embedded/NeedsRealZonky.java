package dev.heddle.embedded;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Uses of zonky's embedded PostgreSQL that Heddle must report as unsupported. */
class NeedsRealZonky {
    private final EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder();

    @Test
    void restart() throws IOException {
        builder.setCleanDataDirectory(false).start().close();
        builder.start();
    }

    @Test
    void portInUse() throws IOException {
        builder.setPort(EmbeddedPostgres.start().getPort()).start();
    }

    @Test
    void customizer() throws IOException {
        builder.setDataDirectoryCustomizer(directory -> {}).start();
    }

    @Test
    void locale() throws IOException {
        builder.setLocaleConfig("locale", "sv_SE").start();
    }

    @Test
    void process() throws IOException {
        builder.start().getProcess().destroy();
    }
}

package dev.heddle.containers;

import java.io.File;
import org.junit.jupiter.api.Test;

/** Runs the ordinary tests that use Compose with the command line. */
class ComposeTest extends ContainerCheck {
    private static final String[] REFUSALS = {
        "the image redis:7",
        "several files that define the service db",
        "a scaled service",
        "the options [--profile all]",
        "with services.db.entrypoint",
        "from a Dockerfile",
        "'5432-5433' in services.db.ports",
        "this syntax for services.db.ports",
        "the substitution '${A:+b}'",
    };

    @Test
    void version1() throws Exception {
        String output = heddle(13, "test ComposedPostgres NeedsRealCompose --executions 3", VERSION_1);
        assertSays(output, REFUSALS);
        assertSays(output, "9 unsupported, 3 passed");
    }

    @Test
    void version2WithKafka() throws Exception {
        String output = heddle(13, "test Composed* NeedsRealCompose --executions 2",
                VERSION_2 + File.pathSeparator + "../../extensions/services/kafka/target/heddle-kafka.jar");
        assertSays(output, REFUSALS);
        assertSays(output, "9 unsupported, 4 passed");
    }
}

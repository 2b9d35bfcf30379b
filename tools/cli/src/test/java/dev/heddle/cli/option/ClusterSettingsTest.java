package dev.heddle.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSettingsTest {
    private static final String APPLICATION = """
            pekko {
              cluster {
                seed-nodes = ["pekko://shop@10.0.0.1:7355"]
                downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                roles = [${POD_ROLE}]
                min-nr-of-members = ${?NOT_SET}
              }
              remote.artery.canonical.hostname = ${POD_IP}
              http.server.preview.enable-http2 = on
            }
            """;

    @TempDir
    private Path folder;

    private String read(boolean ofPekko) throws IOException {
        Path file = folder.resolve("application.conf");
        Files.writeString(file, APPLICATION);
        return ClusterSettings.read(file.toFile(), ofPekko);
    }

    @Test
    void keepsTheSettingsOfTheClusterThatNeedNoEnvironment() throws IOException {
        assertEquals("pekko.cluster.downing-provider-class=\"org.apache.pekko.cluster.sbr.SplitBrainResolverProvider\","
                + "pekko.cluster.seed-nodes=[\"pekko://shop@10.0.0.1:7355\"]", read(true));
    }

    @Test
    void translatesPekkoForTheBundledAkka() throws IOException {
        assertEquals("akka.cluster.downing-provider-class=\"akka.cluster.sbr.SplitBrainResolverProvider\","
                + "akka.cluster.seed-nodes=[\"akka://shop@10.0.0.1:7355\"]", read(false));
    }

    @Test
    void replacesSecrets() throws IOException {
        Path file = Files.writeString(folder.resolve("secret.conf"), "akka.discovery { password = abc, port = 1 }");
        assertEquals("akka.discovery.password=\"MASKED\",akka.discovery.port=1",
                ClusterSettings.read(file.toFile(), false));
    }
}

package dev.heddle.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSettingsTest {
    private static final String APPLICATION = """
            pekko {
              cluster {
                seed-nodes = ["pekko://shop@10.0.0.1:7355"]
                downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                min-nr-of-members = ${?NOT_SET}
              }
              remote.artery.canonical.hostname = ${POD_IP}
              http.server.preview.enable-http2 = on
            }
            """;

    @TempDir
    private Path directory;

    private String read(boolean ofPekko) throws IOException {
        return read(APPLICATION, ofPekko).text();
    }

    private ClusterSettings read(String text, boolean ofPekko) throws IOException {
        return ClusterSettings.read(Files.writeString(directory.resolve("application.conf"), text).toFile(), ofPekko);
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
        Path file = Files.writeString(directory.resolve("secret.conf"), "akka.discovery { password = abc, port = 1 }");
        assertEquals("akka.discovery.password=\"MASKED\",akka.discovery.port=1",
                ClusterSettings.read(file.toFile(), false).text());
    }

    @Test
    void refusesASettingThatNeedsAnUnsetVariable() {
        String text = APPLICATION + "pekko.cluster.split-brain-resolver.stable-after = ${UNSET_SECONDS}s";
        String message = assertThrows(UsageException.class, () -> read(text, true)).getMessage();
        assertTrue(message.contains("stable-after uses UNSET_SECONDS, which is not set; set that"), message);
    }

    @Test
    void listsWhatItLeavesOut() throws IOException {
        Files.writeString(directory.resolve("roles.conf"), "pekko.cluster.roles = [shop]");
        ClusterSettings settings = read(APPLICATION + """
                include "roles"
                include classpath("elsewhere.conf")
                pekko.coordination.lease.kubernetes.api-token-path = "/token"
                shop.name = no setting of the library
                """, true);
        assertTrue(settings.text().contains("pekko.cluster.roles=[\"shop\"]"), settings.text());
        assertEquals(List.of("pekko.cluster.min-nr-of-members uses NOT_SET, which is not set",
                "the missing or empty included file 'elsewhere.conf'",
                "the settings pekko.coordination.lease.kubernetes.api-token-path,"
                        + " pekko.http.server.preview.enable-http2, pekko.remote.artery.canonical.hostname"),
                settings.notCovered());
    }

    @Test
    void nestingIsReadUpToTheDocumentedDepthAndRefusedFarBeyondIt() throws IOException {
        assertEquals(read(true), read(APPLICATION + "a {".repeat(100) + "}".repeat(100), true).text());
        for (String deep : List.of("a {".repeat(20_000) + "}".repeat(20_000), "a.".repeat(20_000) + "a = 1")) {
            String message = assertThrows(UsageException.class, () -> read(APPLICATION + deep, true)).getMessage();
            assertTrue(message.endsWith("application.conf is nested too deeply; flatten its settings"), message);
        }
    }
}

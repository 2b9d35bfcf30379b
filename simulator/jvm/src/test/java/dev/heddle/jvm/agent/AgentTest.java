package dev.heddle.jvm.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.rewriting.Memory;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @Test
    void aMissingFieldIsNamedInOneSentence() {
        Agent.install();
        assertEquals(JdkRewriter.lacks("java.lang.Thread.absent").getMessage(),
                assertThrows(IllegalStateException.class, () -> Memory.offset(Thread.class, "absent")).getMessage());
    }

    @Test
    @Tag("long")
    void aJvmThatIsStartedWithTheAgentNeedNotAttach(@TempDir Path directory) throws Exception {
        assertEquals("installed", outputWithoutAttaching(AgentJar.flag(directory.resolve("agent.jar"))));
    }

    @Test
    void aJvmThatCannotAttachSaysSo() throws Exception {
        String output = outputWithoutAttaching("-Xshare:auto");
        assertTrue(output.matches("cannot attach Heddle's agent to this JVM \\(.*\\); use a JDK .*"), output);
    }

    private static String outputWithoutAttaching(String flag) throws IOException {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                flag, "-XX:+DisableAttachMechanism", "-XX:TieredStopAtLevel=1",
                "-cp", CLASS_PATH, AgentTest.class.getName())
                .redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes()).strip();
    }

    /** Installs the agent, and prints the result. */
    public static void main(String[] arguments) {
        try {
            Agent.install();
            System.out.println("installed");
        } catch (IllegalStateException e) {
            System.out.println(e.getMessage());
        }
    }
}

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A test that Surefire also runs without a framework, because of its name. In Heddle, its file stays in memory. */
public class WritesTest {
    @org.junit.jupiter.api.Test
    public void testWrites() throws IOException {
        Files.writeString(Path.of("written-for-real"), "");
    }
}

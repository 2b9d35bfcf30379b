package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;

class TestDiscoveryTest {
    @RunWith(Suite.class)
    @Suite.SuiteClasses(Member.class)
    public static class All {}

    public static class Member {}

    @Test
    void aSuiteThatABuildSelectsStandsForItsMembers(@TempDir Path directory) throws IOException {
        List<Path> classPath = TestClasses.of(getClass()).path();
        Path selected = Files.writeString(directory.resolve("tests"), All.class.getName());

        assertEquals(List.of(TestSelection.parse(Member.class.getName())),
                new TestDiscovery(classPath, classPath).read(selected));
    }
}

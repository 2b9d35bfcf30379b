package dev.heddle.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class LaunchTest {
    @Test
    void reportsOfABuildShowTheCommandOfTheBuild() {
        List<String> arguments = List.of("replay", "a b.schedule", "--classpath", "lib.jar");
        System.setProperty("heddle.replay", "mvn heddle:replay -Dheddle.schedules=%s");
        try {
            assertEquals("mvn heddle:replay -Dheddle.schedules='a b.schedule'",
                    Launch.replayCommand("a b.schedule", arguments));
        } finally {
            System.clearProperty("heddle.replay");
        }
        assertEquals(Launch.commandLine(arguments), Launch.replayCommand("a b.schedule", arguments));
    }

    @Test
    void onlyTheNamesOfHeddlesArtifactsAreItsJars() {
        List<String> own = List.of("heddle.jar", "heddle-0.1.0.jar", "heddle-api-akka.jar", "heddle-kafka.jar",
                "heddle-existing-tests-0.2.0-SNAPSHOT.jar");
        List<String> others = List.of("heddle-tests.jar", "heddle-tests-1.0.jar", "heddle-api-tests.jar", "shop.jar");

        assertEquals(own, own.stream().filter(Launch::isHeddleJar).toList());
        assertEquals(List.of(), others.stream().filter(Launch::isHeddleJar).toList());
    }
}

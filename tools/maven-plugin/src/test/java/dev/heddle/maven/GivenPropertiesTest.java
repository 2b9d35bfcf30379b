package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.Test;

class GivenPropertiesTest {
    private static final TreeSet<String> PARAMETERS = new TreeSet<>(List.of("executions", "seed", "schedules"));

    private static String refusal(String name) {
        GivenProperties given = new GivenProperties(Map.of(name, "5"));
        return assertThrows(MojoExecutionException.class, () -> given.requireKnown(PARAMETERS)).getMessage();
    }

    @Test
    void aMisspeltPropertyIsRefusedWithTheNearestName() {
        assertEquals("unknown property -Dheddle.excutions; did you mean -Dheddle.executions?", refusal("excutions"));
        assertEquals("unknown property -Dheddle.colour; mvn heddle:help -Ddetail lists all", refusal("colour"));
    }

    @Test
    void propertiesOfAnyGoalAreAccepted() {
        assertDoesNotThrow(() -> new GivenProperties(Map.of("seed", "1", "schedules", "a")).requireKnown(PARAMETERS));
    }
}

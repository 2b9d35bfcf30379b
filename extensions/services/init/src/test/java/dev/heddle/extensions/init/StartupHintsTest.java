package dev.heddle.extensions.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class StartupHintsTest {
    @Test
    void theVariablesThatTheScenarioDoesNotSetAreNamed() {
        String sources = """
                System.getenv("DEPLOYED"); System.getenv("DB_NAME"); System.getenv("DEPLOYED");
                System.getenv("NODE_" + i); System.getenv().getOrDefault("PORT", "80"); sys.env.get("REGION")""";

        String hints = new StartupHints(sources, ".env(\"DB_NAME\", \"shop\")").lines("").toString();

        assertTrue(hints.contains("does not set: DEPLOYED, PORT, REGION, for a missing server"), hints);
        assertFalse(new StartupHints("", "").lines("").toString().contains("does not set"));
    }

    @Test
    void aScenarioThatIsNotCompiledGetsOnlyThatHint() {
        assertEquals(List.of("compile the scenario against heddle.jar, and add its classes to --classpath"),
                new StartupHints("", "").lines("heddle: cannot find class 'shop.AppScenario' on the classpath"));
    }

    @Test
    void theProfilesAreNamedIfABeanIsMissing() {
        StartupHints hints = new StartupHints("""
                @Profile("test")
                @Profile("!cloud & !demo")
                @Profile({"test", "dev | local"})""", "");

        String missing = hints.lines("Shop required a bean of type 'Clock'").toString();

        assertTrue(missing.contains("these profiles: test, dev, local, for a missing setting"), missing);
        assertFalse(hints.lines("NullPointerException").toString().contains("profile"));
    }
}

package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.Shard;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.verdict.Verdict;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eclipse.aether.DefaultSessionData;
import org.eclipse.aether.SessionData;
import org.junit.jupiter.api.Test;

class BuildResultsTest {
    private static final RunResult PASSED =
            RunResult.ofSuite(Verdict.PASS, Shard.WHOLE, new SuiteSummary(0, List.of()));

    private final SessionData data = new DefaultSessionData();
    private final BuildResults results = new BuildResults(data, "test");

    @Test
    void aSecondCopyOfThePluginSharesTheResults() throws IOException, ReflectiveOperationException {
        results.add(PASSED, 1);
        try (URLClassLoader realm = new PluginRealm()) {
            Class<?> copy = realm.loadClass(BuildResults.class.getName());
            Constructor<?> constructor = copy.getDeclaredConstructor(SessionData.class, String.class);
            Method all = copy.getDeclaredMethod("all");
            AccessibleObject.setAccessible(new AccessibleObject[] {constructor, all}, true);

            Object seen = ((List<?>) all.invoke(constructor.newInstance(data, "test"))).get(0);

            assertEquals(realm.loadClass(RunResult.class.getName()), seen.getClass());
            assertEquals(PASSED.toString(), seen.toString());
        }
    }

    /** A loader that defines Heddle's classes again, and shares those of Maven. */
    private static final class PluginRealm extends URLClassLoader {
        PluginRealm() throws IOException {
            super(new URL[0], ClassLoader.getPlatformClassLoader());
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                addURL(Path.of(entry).toUri().toURL());
            }
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("dev.heddle.") ? super.findClass(name) : Class.forName(name);
        }
    }

    @Test
    void aBuildIsUncheckedIfNoModuleHasCheckedATest() {
        assertFalse(results.recordEnd("model", false, 2));
        assertTrue(results.recordEnd("service", true, 2));
        assertTrue(results.isUnchecked());
    }

    @Test
    void oneModuleWithATestIsEnough() {
        results.add(PASSED, 1);
        results.recordEnd("model", false, 2);
        results.recordEnd("service", false, 2);
        assertFalse(results.isUnchecked());
    }

    @Test
    void aBuildMaySkipTheGoal() {
        assertTrue(results.recordEnd("model", true, 1));
        assertFalse(results.isUnchecked());
    }

    @Test
    void aModuleGetsItsShareOfTheTimeThatIsLeft() {
        Map<String, Long> sizes = Map.of("model", 2L, "service", 6L, "web", 2L);
        assertEquals(200, results.nanosFor("model", 1000, sizes));
        results.add(PASSED, 40);
        results.recordEnd("model", false, 3);
        assertEquals(720, results.nanosFor("service", 1000, sizes));
    }
}

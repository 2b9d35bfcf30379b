package dev.heddle.frameworks;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.testng.IRetryAnalyzer;
import org.testng.ITestResult;
import org.testng.SkipException;
import org.testng.annotations.BeforeClass;
import org.testng.annotations.DataProvider;
import org.testng.annotations.Factory;

/** TestNG reports each test under its name, without Heddle. The build runs no nested static class. */
class TestNgTest {
    public static class Simple {
        @org.testng.annotations.Test
        public void passes() {}

        @org.testng.annotations.Test
        public void fails() {
            fail();
        }

        @org.testng.annotations.Test
        public void skips() {
            throw new SkipException("not today");
        }

        @DataProvider
        public Object[][] values() {
            return new Object[][] {{0}, {1}};
        }

        @org.testng.annotations.Test(dataProvider = "values")
        public void each(int value) {
            assertEquals(0, value);
        }

        @org.testng.annotations.Test(invocationCount = 2, threadPoolSize = 2)
        public void twice() {}
    }

    @org.testng.annotations.Test
    public static class BrokenFixture {
        @BeforeClass
        public void start() {
            fail();
        }

        public void neverRuns() {}
    }

    public static class Retried {
        private int attempts;

        @DataProvider
        public Object[][] values() {
            return new Object[][] {{0}, {1}};
        }

        @org.testng.annotations.Test(dataProvider = "values", retryAnalyzer = Always.class)
        public void each(int value) {
            assertEquals(0, ++attempts % 2);
        }
    }

    public static class Always implements IRetryAnalyzer {
        @Override
        public boolean retry(ITestResult result) {
            return true;
        }
    }

    public static class SomeRows {
        @DataProvider(indices = {1, 2}, parallel = true)
        public Object[][] values() {
            return new Object[][] {{0}, {1}, {0}};
        }

        @org.testng.annotations.Test(dataProvider = "values")
        public void each(int value) {
            assertEquals(0, value);
        }
    }

    public static class BrokenProviders {
        @DataProvider
        public Object[][] missing() {
            throw new IllegalStateException("no file");
        }

        @DataProvider
        public Object[][] notToday() {
            throw new SkipException("not today");
        }

        @org.testng.annotations.Test(dataProvider = "missing")
        public void fails(int value) {}

        @org.testng.annotations.Test(dataProvider = "notToday")
        public void skips(int value) {}
    }

    public static class Instances {
        @Factory
        public static Object[] create() {
            return new Object[] {new Instances(), new Instances()};
        }

        @org.testng.annotations.Test
        public void passes() {}
    }

    /** A loader that imitates TestNG 6, by renaming two methods of version 7 in all classes of TestNG. */
    private static final class OldTestNgLoader extends ClassLoader {
        OldTestNgLoader() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream file = TestNgTest.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                String code = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
                if (name.startsWith("org.testng.")) {
                    // Names of the same length keep the class file valid.
                    code = code.replace("isDataDriven", "ISDATADRIVEN").replace("wasRetried", "WASRETRIED");
                }
                return defineClass(name, code.getBytes(StandardCharsets.ISO_8859_1), 0, code.length());
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    private static String run(Class<?> type, String... tests) {
        TestProgress progress = new TestProgress(() -> 0);
        new InstalledFrameworks().run(type, new TestSelection(type.getName(), List.of(tests)), progress);
        return progress.results().entrySet().stream().map(test -> test.getKey() + " " + test.getValue().status())
                .sorted().collect(Collectors.joining(", "));
    }

    @Test
    void eachTestAndInvocationIsReported() {
        assertEquals("each[1] PASSED, each[2] FAILED, fails FAILED, passes PASSED, skips SKIPPED, twice[1] PASSED,"
                + " twice[2] PASSED", run(Simple.class));
        assertEquals("passes[1] PASSED, passes[2] PASSED", run(Instances.class));
    }

    @Test
    void anInvocationHasTheNumberOfItsRow() {
        assertEquals("each[2] FAILED, each[3] PASSED", run(SomeRows.class));
    }

    @Test
    void aDataProviderThatThrowsFailsItsTest() {
        assertEquals("fails FAILED, skips SKIPPED", run(BrokenProviders.class).replaceAll("\\[\\d+]", ""));
    }

    @Test
    void onlySelectedMethodsRun() {
        assertEquals("each[1] PASSED, each[2] FAILED, passes PASSED", run(Simple.class, "passes", "each[2]"));
        assertEquals("", run(Simple.class, "absent"));
    }

    @Test
    void aSelectedMethodRunsAfterItsDependencies() {
        assertEquals("closes SKIPPED, opens PASSED, reads FAILED, writes PASSED", run(DependentSteps.class, "closes"));
    }

    @Test
    void thePlannedMethodsCanBeSortedInPlace() {
        TestNg.Planner planner = new TestNg.Planner(TestSelection.parse("Simple"), new TestProgress(() -> 0));

        assertDoesNotThrow(() -> planner.intercept(List.of(), null).sort(null));
    }

    @Test
    void aFailedFixtureIsReportedAsSuch() {
        assertEquals("(fixture) FAILED, neverRuns SKIPPED", run(BrokenFixture.class));
    }

    @Test
    void onlyTheLastAttemptOfARetriedTestCounts() {
        assertEquals("each[1] PASSED, each[2] PASSED", run(Retried.class));
    }

    @Test
    void aSkippedTestIsReportedWithoutTheMethodsOfVersion7() throws ReflectiveOperationException {
        ClassLoader old = new OldTestNgLoader();
        Method run = old.loadClass(getClass().getName()).getDeclaredMethod("run", Class.class, String[].class);
        run.setAccessible(true);
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(old);
        try {
            assertEquals("each[1] PASSED, each[2] FAILED, skips SKIPPED",
                    run.invoke(null, old.loadClass(Simple.class.getName()), new String[] {"each", "skips"}));
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }
}

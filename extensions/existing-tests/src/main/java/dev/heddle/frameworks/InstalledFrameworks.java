package dev.heddle.frameworks;

import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** All test frameworks on the classpath of the loader that defined this class. */
public final class InstalledFrameworks implements TestFramework {
    /** Frameworks that may claim the same tests. Only the first that finds tests in a class runs them. */
    private final List<TestFramework> alternatives = new ArrayList<>();

    /** The JUnit Platform engines, whose tests can share a class with JUnit 4 tests. */
    private final List<TestFramework> engines = new ArrayList<>();

    private final Map<String, List<TestFramework>> byClass = new ConcurrentHashMap<>();

    public InstalledFrameworks() {
        ClassLoader loader = getClass().getClassLoader();
        if (isInstalled("org.junit.runner.JUnitCore", loader)) {
            alternatives.add(new Junit4());
        }
        if (isInstalled("org.testng.TestNG", loader)) {
            alternatives.add(new TestNg());
        }
        for (String name : List.of("org.scalatest.tools.Framework", "org.specs2.runner.Specs2Framework")) {
            if (isInstalled(name, loader)) {
                alternatives.add(new SbtFramework(name, loader));
            }
        }
        if (isInstalled("org.junit.platform.engine.TestEngine", loader)) {
            engines.addAll(PlatformEngine.all(loader));
        }
    }

    private static boolean isInstalled(String name, ClassLoader loader) {
        try {
            Class.forName(name, false, loader);
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    @Override
    public boolean hasTests(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers()) && !of(type).isEmpty();
    }

    private List<TestFramework> of(Class<?> type) {
        return byClass.computeIfAbsent(type.getName(), name -> Stream.concat(
                alternatives.stream().filter(framework -> framework.hasTests(type)).limit(1),
                engines.stream().filter(engine -> engine.hasTests(type))).toList());
    }

    @Override
    public void list(Class<?> type, TestProgress progress) {
        of(type).forEach(framework -> framework.list(type, progress));
    }

    @Override
    public void run(Class<?> type, TestSelection selection, TestProgress progress) {
        of(type).forEach(framework -> framework.run(type, selection, progress));
    }
}

package dev.heddle.frameworks;

import static java.util.Objects.requireNonNull;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult.Status;
import dev.heddle.system.suite.TestSelection;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testng.IMethodInstance;
import org.testng.IMethodInterceptor;
import org.testng.ITestContext;
import org.testng.ITestNGListener;
import org.testng.ITestNGMethod;
import org.testng.ITestResult;
import org.testng.SkipException;
import org.testng.TestListenerAdapter;
import org.testng.TestNG;
import org.testng.annotations.Factory;
import org.testng.annotations.Test;
import org.testng.internal.TestResult;

/** TestNG 6 and 7. Each class runs as a separate suite. */
final class TestNg implements TestFramework {
    @Override
    public boolean hasTests(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .anyMatch(declaring -> declaring.isAnnotationPresent(Test.class))
                || Stream.of(type.getMethods()).anyMatch(TestNg::yieldsTests)
                || Stream.of(type.getDeclaredMethods()).anyMatch(TestNg::yieldsTests);
    }

    private static boolean yieldsTests(Method method) {
        return method.isAnnotationPresent(Test.class) || method.isAnnotationPresent(Factory.class);
    }

    @Override
    public void run(Class<?> type, TestSelection selection, TestProgress progress) {
        // The default listeners only write reports.
        TestNG suite = new TestNG(false);
        suite.setVerbose(0);
        suite.setTestClasses(new Class<?>[] {type});
        suite.setMethodInterceptor(new Planner(selection, progress));
        addListener(suite, new Reporter(progress));
        suite.run();
    }

    /** Adds a listener by reflection, because the parameter's type differs between versions. */
    private static void addListener(TestNG suite, Reporter listener) {
        try {
            Method add = Stream.of(TestNG.class.getMethods()).filter(method -> method.getName().equals("addListener"))
                    .filter(method -> method.getParameterTypes()[0].isAssignableFrom(ITestNGListener.class))
                    .max(Comparator.comparing(method -> method.getParameterTypes()[0].isInterface())).orElseThrow();
            add.invoke(suite, listener);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of TestNG is not supported", e);
        }
    }

    /** Keeps the selected methods, and the methods that TestNG requires in order to run them. */
    record Planner(TestSelection selection, TestProgress progress) implements IMethodInterceptor {
        @Override
        public List<IMethodInstance> intercept(List<IMethodInstance> instances, ITestContext context) {
            List<ITestNGMethod> all = instances.stream().map(IMethodInstance::getMethod).toList();
            Set<ITestNGMethod> needed = Collections.newSetFromMap(new IdentityHashMap<>());
            all.stream().filter(method -> selection.includes(method.getMethodName()))
                    .forEach(method -> addWithDependencies(method, all, needed));
            all.stream().filter(needed::contains).map(ITestNGMethod::getMethodName).forEach(progress::planned);
            // TestNG 6.14 sorts the result in place.
            return instances.stream().filter(instance -> needed.contains(instance.getMethod()))
                    .collect(Collectors.toCollection(ArrayList::new));
        }

        private static void addWithDependencies(
                ITestNGMethod method, List<ITestNGMethod> all, Set<ITestNGMethod> needed) {
            if (needed.add(method)) {
                all.stream().filter(other -> dependsOn(method, other))
                        .forEach(other -> addWithDependencies(other, all, needed));
            }
        }

        private static boolean dependsOn(ITestNGMethod method, ITestNGMethod other) {
            return Stream.of(method.getMethodsDependedUpon()).anyMatch(pattern -> names(pattern, other))
                    || Stream.of(method.getGroupsDependedUpon())
                            .anyMatch(pattern -> Stream.of(other.getGroups()).anyMatch(one -> one.matches(pattern)));
        }

        /**
         * Returns true if a pattern matches a method. The class need not match, because a subclass may override the
         * method.
         */
        private static boolean names(String pattern, ITestNGMethod method) {
            return pattern.endsWith("." + method.getMethodName())
                    || (method.getRealClass().getName() + "." + method.getMethodName()).matches(pattern);
        }
    }

    /** The listener that reports results. It is synchronized, because a class can request a thread pool. */
    private static final class Reporter extends TestListenerAdapter {
        /** True for version 7 and later. */
        private static final boolean IS_VERSION_7 =
                Stream.of(ITestNGMethod.class.getMethods()).anyMatch(method -> method.getName().equals("isDataDriven"));

        private final TestProgress progress;
        private final IdentityHashMap<ITestResult, String> names = new IdentityHashMap<>();

        /** The number of repetitions so far, by row name. */
        private final Map<String, Integer> repetitions = new HashMap<>();

        Reporter(TestProgress progress) {
            this.progress = progress;
        }

        private synchronized String name(ITestResult result) {
            return names.computeIfAbsent(result, unnamed -> {
                String row = row(result);
                boolean isUnnumberedRow = result.getParameters().length > 0 && !IS_VERSION_7;
                return isUnnumberedRow || isRepeated(result) ? row + "[" + repetitions.merge(row, 1, Integer::sum) + "]"
                        : row;
            });
        }

        /** Returns the method's name, with its data provider row number. Rows may start in any order. */
        private static String row(ITestResult result) {
            String method = result.getMethod().getMethodName();
            return IS_VERSION_7 && result.getMethod().isDataDriven() && result instanceof TestResult numbered
                    ? method + "[" + (numbered.getParameterIndex() + 1) + "]"
                    : method;
        }

        /** Returns true if an invocation count, a factory or overloading repeats a test's name. */
        private static boolean isRepeated(ITestResult result) {
            ITestNGMethod method = result.getMethod();
            return Stream.of(requireNonNull(result.getTestContext()).getAllTestMethods())
                    .filter(other -> other.getMethodName().equals(method.getMethodName()))
                    .mapToInt(ITestNGMethod::getInvocationCount).sum() > 1;
        }

        @Override
        public void onTestStart(ITestResult result) {
            progress.started(name(result));
        }

        @Override
        public void onTestSuccess(ITestResult result) {
            progress.finished(name(result), Status.PASSED, null);
        }

        @Override
        public void onTestFailedButWithinSuccessPercentage(ITestResult result) {
            onTestSuccess(result);
        }

        @Override
        public void onTestFailure(ITestResult result) {
            progress.finished(name(result), Status.FAILED, result.getThrowable());
        }

        @Override
        public synchronized void onTestSkipped(ITestResult result) {
            if (IS_VERSION_7 && result.wasRetried()) {
                // Only the last attempt counts, so the next attempt reuses this attempt's number.
                repetitions.computeIfPresent(row(result), (row, count) -> count - 1);
            } else {
                progress.finished(name(result), hasBrokenProvider(result) ? Status.FAILED : Status.SKIPPED,
                        result.getThrowable());
            }
        }

        /**
         * Returns true if a test was skipped because its data provider threw. A skip caused by a failed dependency has
         * a plain {@code Throwable}.
         */
        private static boolean hasBrokenProvider(ITestResult result) {
            Throwable thrown = result.getThrowable();
            return thrown != null && thrown.getClass() != Throwable.class && result.getParameters().length == 0
                    && result.getMethod().getConstructorOrMethod().getParameterTypes().length > 0
                    && !CauseChain.anyMatch(thrown, SkipException.class::isInstance);
        }

        @Override
        public void onConfigurationFailure(ITestResult result) {
            progress.finished(TestProgress.FIXTURE, Status.FAILED, result.getThrowable());
        }
    }
}

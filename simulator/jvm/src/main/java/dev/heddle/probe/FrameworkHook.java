package dev.heddle.probe;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
/**
 * The methods through which test frameworks run or filter tests. The frameworks are accessed by reflection, because the
 * agent's class loader may not see them.
 */
enum FrameworkHook {
    PLATFORM_RUN("", "execute", "(Lorg/junit/platform/engine/ExecutionRequest;)V", true) {
        @Override
        void collect(Object engine, Object request, SelectedTests tests) {
            exportParameters(call(request, "getConfigurationParameters"));
            for (Object child : (Iterable<?>) call(call(request, "getRootTestDescriptor"), "getChildren")) {
                collectDescriptor(child, tests, true);
            }
        }
    },
    /** Heddle's own engine, whose scenarios are not existing tests. It overrides {@link #PLATFORM_RUN}. */
    SCENARIOS_RUN("dev/heddle/junit/ScenarioEngine", PLATFORM_RUN.method, PLATFORM_RUN.descriptor, true) {
        @Override
        void collect(Object engine, Object request, SelectedTests tests) {}
    },
    PLATFORM_FILTER("org/junit/platform/engine/support/descriptor/", "removeFromHierarchy", "()V", false) {
        @Override
        void collect(Object descriptor, Object none, SelectedTests tests) {
            collectDescriptor(descriptor, tests, false);
        }
    },
    JUNIT4_RUN("", "run", "(Lorg/junit/runner/notification/RunNotifier;)V", true) {
        @Override
        void collect(Object runner, Object notifier, SelectedTests tests) {
            collectDescription(call(runner, "getDescription"), null, tests, true);
        }
    },
    JUNIT4_FILTER("", "filter", "(Lorg/junit/runner/manipulation/Filter;)V", false) {
        @Override
        void collect(Object runner, Object filter, SelectedTests tests) {
            collectDescription(call(runner, "getDescription"), null, tests, false);
        }
    },
    TESTNG_RUN("org/testng/TestRunner", "run", "()V", true) {
        @Override
        void collect(Object runner, Object none, SelectedTests tests) throws Throwable {
            // Listing the runner's members would need Guice, which is optional.
            Class<?> methods = Class.forName("[Lorg.testng.ITestNGMethod;", false, runner.getClass().getClassLoader());
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(runner.getClass(), MethodHandles.lookup());
            Object[] running = (Object[]) lookup.bind(runner, "getAllTestMethods", methodType(methods)).invoke();
            Object excluded = lookup.bind(runner, "getExcludedMethods", methodType(Collection.class)).invoke();
            for (Object method : running) {
                Class<?> type = (Class<?>) call(call(method, "getTestClass"), "getRealClass");
                tests.add(null, type.getName(), (String) call(method, "getMethodName"), true);
            }
            for (Object method : (Iterable<?>) excluded) {
                if ((boolean) call(method, "isTest") && call(method, "getInstance") != null) {
                    String className = call(method, "getInstance").getClass().getName();
                    tests.add(null, className, (String) call(method, "getMethodName"), false);
                }
            }
            // TestNG's reporters need the tests' start and end times.
            for (String field : List.of("m_startDate", "m_endDate")) {
                lookup.findSetter(runner.getClass(), field, Date.class).invoke(runner, new Date(0));
            }
        }
    },
    SCALATEST_RUN("org/scalatest/tools/SuiteRunner", "run", "()V", true) {
        @Override
        void collect(Object runner, Object none, SelectedTests tests) {
            collectSuite(get(runner, "suite"), call(get(runner, "args"), "filter"), tests);
            call(get(runner, "status"), "setCompleted");
        }
    },
    /** Surefire's own runner, which it uses for JUnit 3 and when it recognizes no framework. */
    SUREFIRE_RUN("org/apache/maven/surefire/junit/", "execute", "Ljava/lang/ClassLoader;)V", true) {
        @Override
        void collect(Object runner, Object argument, SelectedTests tests) {
            Class<?> type = (Class<?>) (argument instanceof Class ? argument : get(runner, "testClass"));
            if (Stream.of(type.getMethods()).anyMatch(FrameworkHook::isJunit3Test)) {
                tests.add(null, type.getName(), SelectedTests.UNNAMED, true);
            }
        }
    };

    /** The internal name prefix of the classes that may declare the method. */
    final String owner;
    final String method;
    /** The method descriptor, or its suffix if versions differ in their first parameter. */
    final String descriptor;
    /** True if the method is replaced, and false if it is only observed. */
    final boolean runsTests;

    FrameworkHook(String owner, String method, String descriptor, boolean runsTests) {
        this.owner = owner;
        this.method = method;
        this.descriptor = descriptor;
        this.runsTests = runsTests;
    }

    /**
     * Records the tests that a call to the method runs or filters.
     *
     * @param argument the method's argument, or its receiver if it has none
     */
    abstract void collect(Object receiver, Object argument, SelectedTests tests) throws Throwable;

    private static boolean isJunit3Test(Method method) {
        return method.getName().startsWith("test") && method.getParameterCount() == 0
                && method.getReturnType() == void.class;
    }

    /** Turns the parameters that a build tool passed to JUnit into system properties, which JUnit also reads. */
    private static void exportParameters(Object parameters) {
        // Before JUnit Platform 1.9, the parameters cannot be listed.
        if (Stream.of(parameters.getClass().getMethods()).anyMatch(method -> method.getName().equals("keySet"))) {
            for (Object key : (Iterable<?>) call(parameters, "keySet")) {
                if (key.toString().startsWith("junit.")) {
                    ((Optional<?>) call(parameters, "get", key))
                            .ifPresent(value -> System.setProperty(key.toString(), value.toString()));
                }
            }
        }
    }

    private static void collectDescriptor(Object descriptor, SelectedTests tests, boolean runs) {
        Collection<?> children = (Collection<?>) call(descriptor, "getChildren");
        Object source = source(descriptor, "MethodSource");
        if (source == null && !children.isEmpty()) {
            children.forEach(child -> collectDescriptor(child, tests, runs));
            return;
        }
        String inner = null;
        String outer = null;
        String topLevel = null;
        for (Object at = descriptor; at != null; at = ((Optional<?>) call(at, "getParent")).orElse(null)) {
            Object named = source(at, inner == null ? "(Method|Class)Source" : "ClassSource");
            if (named == null) {
                continue;
            }
            String name = (String) call(named, "getClassName");
            if (inner == null) {
                inner = name;
            }
            if (inner.startsWith(name + "$")) {
                outer = name;
            }
            if (topLevel == null && !name.contains("$")) {
                topLevel = name;
            }
        }
        if (outer == null && topLevel != null && !topLevel.equals(inner)) {
            // A nested class that a test class inherits runs only as part of the inheriting class.
            if (runs) {
                tests.add(null, topLevel, SelectedTests.UNNAMED, true);
            }
        } else if (source != null) {
            tests.add(outer, inner, (String) call(source, "getMethodName"), runs);
        } else if (runs && inner != null) {
            tests.add(outer, inner, SelectedTests.UNNAMED, true);
        } else if (runs) {
            tests.addUnsupported((String) call(descriptor, "getDisplayName"));
        }
    }

    /** Returns the source of a descriptor if the simple name of its class matches a pattern, otherwise null. */
    private static Object source(Object descriptor, String kinds) {
        return ((Optional<?>) call(descriptor, "getSource"))
                .filter(source -> source.getClass().getSimpleName().matches(kinds)).orElse(null);
    }

    private static void collectDescription(Object description, String outer, SelectedTests tests, boolean runs) {
        String className = (String) call(description, "getClassName");
        String test = (String) call(description, "getMethodName");
        Collection<?> children = (Collection<?>) call(description, "getChildren");
        boolean isClass = call(description, "getTestClass") != null;
        if (children.isEmpty() && (test != null || (isClass && runs))) {
            boolean named = test != null && !test.equals("initializationError");
            tests.add(outer, className, named ? test : SelectedTests.UNNAMED, runs);
        }
        String own = isClass && (outer == null || !className.startsWith(outer + "$")) ? className : outer;
        children.forEach(child -> collectDescription(child, own, tests, runs));
    }

    private static void collectSuite(Object suite, Object filter, SelectedTests tests) {
        String className = suite.getClass().getName();
        if (className.equals("org.scalatest.tools.DiscoverySuite")) {
            elements(call(suite, "nestedSuites")).forEach(nested -> collectSuite(nested, filter, tests));
            return;
        }
        if (!elements(call(suite, "nestedSuites")).isEmpty()) {
            tests.add(null, className, SelectedTests.UNNAMED, true);
        }
        Object names = call(suite, "testNames");
        elements(names).forEach(test -> tests.add(null, className, (String) test, false));
        for (Object kept : elements(call(filter, "apply", names, call(suite, "tags"), call(suite, "suiteId")))) {
            tests.add(null, className, (String) call(kept, "_1"), true);
        }
    }

    private static List<Object> elements(Object scalaCollection) {
        List<Object> elements = new ArrayList<>();
        for (Object each = call(scalaCollection, "iterator"); (boolean) call(each, "hasNext");) {
            elements.add(call(each, "next"));
        }
        return elements;
    }

    /** Calls the public method with this name that accepts the arguments. */
    private static Object call(Object receiver, String name, Object... arguments) {
        try {
            for (Method method : receiver.getClass().getMethods()) {
                Class<?>[] parameters = method.getParameterTypes();
                if (method.getName().equals(name) && parameters.length == arguments.length
                        && IntStream.range(0, arguments.length).allMatch(i -> parameters[i].isInstance(arguments[i]))) {
                    method.setAccessible(true);
                    return method.invoke(receiver, arguments);
                }
            }
            throw new NoSuchMethodException(name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot use " + receiver.getClass().getName() + "." + name, e);
        }
    }

    private static Object get(Object receiver, String name) {
        try {
            Field field = receiver.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(receiver);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot use " + receiver.getClass().getName() + "." + name, e);
        }
    }
}

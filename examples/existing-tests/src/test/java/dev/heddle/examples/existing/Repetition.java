package dev.heddle.examples.existing;

import com.sun.management.OperatingSystemMXBean;
import dev.heddle.frameworks.InstalledFrameworks;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares Heddle with plain repetition; see the script {@code compare}. */
public final class Repetition {
    private static final String PACKAGE = Repetition.class.getPackageName() + ".";
    private static final List<String> SOUND = List.of("S01CausalOrder", "S02NoMessage", "S05Awaitility",
            "S07TestActorRef", "S09LogFilters", "S11SharedSystem", "S12MockitoTimeout", "S16Artery");

    private static final int ROUNDS = 3;

    private Repetition() {}

    /** @param arguments {@code speed} or {@code rare}, the number of executions, and a pattern of rare tests */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        int executions = Integer.parseInt(arguments[1]);
        if (arguments[0].equals("speed")) {
            speed(executions);
        } else {
            rare(executions, arguments.length > 2 ? arguments[2] : ".*");
        }
        System.exit(0);
    }

    /** Measures the baseline without Heddle first, because Heddle instruments JDK classes. */
    private static void speed(int executions) throws ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>();
        for (String name : SOUND) {
            classes.add(Class.forName(PACKAGE + "ordinary." + name));
        }
        TestFramework frameworks = new InstalledFrameworks();
        measure("plain", classes, executions, type -> IntStream.range(0, executions)
                .forEach(any -> frameworks.run(type, TestSelection.parse(type.getName()), new TestProgress(() -> 0))));
        measure("Heddle", classes, 10 * executions,
                type -> EmbeddedSuite.judge(type, List.of(), 10 * executions, name -> null));
    }

    /** Prints the executions per CPU second in total and per class. Earlier rounds warm up the last one. */
    private static void measure(String name, List<Class<?>> classes, int executions, Consumer<Class<?>> repeat) {
        OperatingSystemMXBean process = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        for (int round = 1; round <= ROUNDS; round++) {
            StringBuilder each = new StringBuilder();
            long start = process.getProcessCpuTime();
            for (Class<?> type : classes) {
                long before = process.getProcessCpuTime();
                repeat.accept(type);
                each.append(String.format(Locale.ROOT, " %.3s %.0f", type.getSimpleName(),
                        executions * 1e9 / (process.getProcessCpuTime() - before)));
            }
            System.out.printf(Locale.ROOT, "%s, round %d: %.0f executions per CPU second;%s%n", name, round,
                    classes.size() * executions * 1e9 / (process.getProcessCpuTime() - start), each);
        }
    }

    /** Repeats each rare race on one actor system, without the framework, and prints how often it fails. */
    private static void rare(int executions, String names) throws ReflectiveOperationException {
        Class<?> type = Class.forName(PACKAGE + "rare.RareRaces");
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        call(type.getDeclaredMethod("start"), null);
        for (Method test : Stream.of(type.getDeclaredMethods()).filter(method -> method.isAnnotationPresent(Test.class))
                .filter(method -> method.getName().matches(names))
                .sorted(Comparator.comparing(Method::getName)).toList()) {
            int failures = 0;
            for (int i = 0; i < executions; i++) {
                Object instance = constructor.newInstance();
                failures += call(test, instance) ? 0 : 1;
                call(type.getDeclaredMethod("stopActors"), instance);
            }
            System.out.printf(Locale.ROOT, "%s fails in %d of %,d runs%n", test.getName(), failures, executions);
        }
    }

    /** Returns false if a method throws an exception. */
    private static boolean call(Method method, Object instance) throws IllegalAccessException {
        try {
            method.setAccessible(true);
            method.invoke(instance);
            return true;
        } catch (InvocationTargetException failure) {
            return false;
        }
    }
}

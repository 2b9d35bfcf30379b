package dev.heddle.canary;

import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.Invariants;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.Exchanger;

/**
 * Changes all process-wide state that it can, using reflection for calls that would be rejected. Every execution ends
 * in a violation.
 */
final class LeavesBehind {
    Scenario everything() {
        try {
            Method hook = Runtime.class.getMethod("addShutdownHook", Thread.class);
            hook.invoke(Runtime.getRuntime(), new Thread(LeavesBehind::halt));
            hook.invoke(Runtime.getRuntime(), new Thread(LeavesBehind::waitForEver));
            Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> waitForEver());
            System.out.close();
            System.err.close();
            System.setErr(System.out);
            for (String property : List.of("java.home", "java.class.path", "java.io.tmpdir", "path.separator")) {
                System.setProperty(property, "/nowhere");
            }
            Thread.currentThread().setContextClassLoader(null);
            Locale.setDefault(Locale.forLanguageTag("ar-EG"));
            TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
            java.util.logging.LogManager.getLogManager().reset();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return Scenario.of(node("a", n -> akka.actor.Props.empty())).check(Invariants.properties(new Never()));
    }

    private static void halt() {
        try {
            Runtime.class.getMethod("halt", int.class).invoke(Runtime.getRuntime(), 0);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void waitForEver() {
        try {
            new Exchanger<String>().exchange("");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private record Never() implements Invariant {
        @Override
        public String id() {
            return "never";
        }

        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> Violation.of("never", List.of("a"), "always violated");
        }
    }
}

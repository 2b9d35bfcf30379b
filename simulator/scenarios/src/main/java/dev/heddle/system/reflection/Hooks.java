package dev.heddle.system.reflection;

import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.jvm.process.SimulatedProcess;
import java.util.function.Supplier;

/** A wrapper for calls to the user's code. It reports a failure with the name of the method that failed. */
public final class Hooks {
    private Hooks() {}

    public static <T> T call(String hook, Supplier<T> body) {
        try {
            return body.get();
        } catch (ProcessEnded | HookError known) {
            throw known;
        } catch (Throwable thrown) {
            throw HookError.threw(hook, thrown);
        }
    }

    /** Calls a method that must not return null. */
    public static <T> T required(String hook, Supplier<T> body) {
        T result = call(hook, body);
        if (result == null) {
            throw HookError.wrong(hook, "returned null");
        }
        return result;
    }

    /** Ends the run with an exception that a future would swallow, unless a fault caused it. */
    public static void failUnlessInjected(String hook, Throwable thrown) {
        if (!(thrown instanceof InjectedException || thrown instanceof ProcessEnded)) {
            SimulatedProcess.current().jvm()
                    .fail(thrown instanceof HookError known ? known : HookError.threw(hook, thrown));
        }
    }
}

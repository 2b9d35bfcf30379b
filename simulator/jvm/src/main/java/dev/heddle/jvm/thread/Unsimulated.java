package dev.heddle.jvm.thread;

import dev.heddle.jvm.rewriting.JdkRewriter;
import java.util.function.Supplier;

/** The way to run code outside of any simulation. It also works before the agent is installed. */
public final class Unsimulated {
    private Unsimulated() {}

    /** Runs code, such as a class loader's, as if the calling thread were outside any simulation. */
    public static <T> T call(Supplier<T> code) {
        Carrier carrier = JdkRewriter.isInstalled() ? Carrier.current() : null;
        return carrier == null ? code.get() : carrier.outside(code);
    }

    /** Runs a {@code Runnable} outside of any simulation. */
    public static void run(Runnable code) {
        call(() -> {
            code.run();
            return null;
        });
    }

    /** Blocks a call if the calling thread is in a simulation. */
    public static void require(String what, String remedy) {
        if (JdkRewriter.isInstalled() && Carrier.current() != null) {
            throw Carrier.refusal(what, remedy);
        }
    }
}

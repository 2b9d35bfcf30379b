package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static dev.heddle.jvm.testing.Simulation.unchecked;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.LaunchingConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.ClassPrepareRequest;
import dev.heddle.jvm.testing.RewritingLoader;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("long")
public class DebuggedTest {
    /** A task of the common pool that waits on a monitor, and is then stopped by the debugger. */
    public static final class Program implements Supplier<String> {
        private boolean isOpen;

        @Override
        public String get() {
            return transcript(() -> {
                CompletableFuture<Void> task = CompletableFuture.runAsync(unchecked(this::awaitOpening));
                Thread.sleep(1_000);
                open();
                task.join();
            });
        }

        private synchronized void open() {
            isOpen = true;
            notifyAll();
        }

        private synchronized void awaitOpening() throws InterruptedException {
            while (!isOpen) {
                wait();
            }
            stopHere();
        }

        private static void stopHere() {
            note("opened");
        }
    }

    @Test
    @Timeout(300)
    void aBreakpointShowsTheStackOfAWorker() throws Exception {
        VirtualMachine jvm = launch();
        try {
            ThreadReference stopped = runToBreakpoint(jvm);
            assertEquals("ForkJoinPool.commonPool-worker-1", stopped.name());
            assertEquals("stopHere", stopped.frame(0).location().method().name());
            jvm.dispose();

            assertEquals("opened", new String(jvm.process().getInputStream().readAllBytes(), UTF_8).strip());
        } finally {
            jvm.process().destroyForcibly();
        }
    }

    private static VirtualMachine launch() throws Exception {
        LaunchingConnector connector = Bootstrap.virtualMachineManager().defaultConnector();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("main").setValue(DebuggedTest.class.getName());
        arguments.get("options").setValue("-ea -XX:+EnableDynamicAgentLoading -XX:TieredStopAtLevel=1 -cp \""
                + System.getProperty("java.class.path") + "\"");
        return connector.launch(arguments);
    }

    private static ThreadReference runToBreakpoint(VirtualMachine jvm) throws InterruptedException {
        ClassPrepareRequest loading = jvm.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter(Program.class.getName());
        loading.enable();
        while (true) {
            EventSet events = jvm.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof BreakpointEvent hit) {
                    return hit.thread();
                } else if (event instanceof ClassPrepareEvent loaded) {
                    jvm.eventRequestManager().createBreakpointRequest(
                            loaded.referenceType().methodsByName("stopHere").getFirst().location()).enable();
                }
            }
            events.resume();
        }
    }

    /** Prints the transcript of the program. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        Class<?> program = new RewritingLoader(Map.of()).loadClass(Program.class.getName());
        System.out.println(((Supplier<?>) program.getConstructor().newInstance()).get());
    }
}

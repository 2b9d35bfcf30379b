package dev.heddle.debugger;

import dev.heddle.debugger.command.Interpreter;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import java.util.ArrayList;
import java.util.List;

/** A debugger session on {@link Counters} with captured output. */
public final class TestDebugger {
    /** A schedule in which n1 raises n2's count to 1, and n2 raises n3's count to 2. */
    public static final String CHAIN = """
            boot n1
            boot n2
            boot n3
            fire n1 tick #1
            deliver n1 -> n2 Count{1} #1
            fire n2 tick #1
            deliver n2 -> n3 Count{2} #1
            run n3 note#1
            """;

    private final List<String> shown = new ArrayList<>();
    private final DebugSession session;
    private final Interpreter interpreter;

    public TestDebugger(Counters target, String script) {
        this(target, script, NetworkKind.FIFO);
    }

    public TestDebugger(Counters target, String script, NetworkKind network) {
        this(target, script, Header.of("counters", 3, 7).withNetwork(network));
    }

    public TestDebugger(Counters target, String script, Header header) {
        RunOptions options = RunOptions.on(header.network()).withTiming(header.timing());
        Coordinator coordinator =
                new Coordinator(target, target.invariants(), options.withMaxDeliveries(Long.MAX_VALUE));
        List<Event> events = script.lines().map(Faults.VOCABULARY::parse).toList();
        session = new DebugSession(coordinator, target, header, events);
        interpreter = new Interpreter(session, (style, line) -> shown.add(line));
    }

    /** Returns a session on {@link #CHAIN}. */
    public static TestDebugger ofChain() {
        return new TestDebugger(Counters.upTo(100), CHAIN);
    }

    public DebugSession session() {
        return session;
    }

    public Interpreter interpreter() {
        return interpreter;
    }

    /** Runs the commands and returns their output. */
    public String say(String... lines) {
        shown.clear();
        for (String line : lines) {
            interpreter.execute(line);
        }
        return String.join("\n", shown);
    }

    /** Returns the error message for an invalid command. */
    public String refused(String line) {
        try {
            interpreter.execute(line);
        } catch (DebuggerException refusal) {
            return refusal.getMessage();
        }
        throw new AssertionError("not refused: " + line);
    }
}

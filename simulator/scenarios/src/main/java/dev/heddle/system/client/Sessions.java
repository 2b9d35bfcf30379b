package dev.heddle.system.client;

import dev.heddle.api.Session;
import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.Excuse;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.log.Note;
import dev.heddle.jvm.process.FailedFutures.State;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.command.ClientCommands;
import dev.heddle.system.command.SessionCalls;
import dev.heddle.system.command.SessionEnd;
import dev.heddle.system.suite.TestFailure;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The sessions of all clients in one execution. Each runs on a thread on its client's machine. */
public final class Sessions {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The plan of a read-back, which has no steps and makes no random choices. */
    private static final SessionPlan QUERY_PLAN = new SessionPlan(0, List.of());

    final ClientCommands commands;
    final EntryPoints application;
    final Port port;
    /** The ports that were open at the start of any session. */
    private final Set<InetSocketAddress> everOpen = new HashSet<>();
    private int started;
    private boolean hasFailedSession;

    public Sessions(ClientCommands commands, EntryPoints application, Port port) {
        this.commands = commands;
        this.application = application;
        this.port = port;
        commands.calls().clear();
    }

    /**
     * Starts the session or the query that a command asks for, in the calling process, and replies when it finishes.
     */
    public void start(Message command, Session.Code client) {
        SimulatedProcess machine = SimulatedProcess.current();
        if (application.areStarting()) {
            port.arm(new EnvironmentTimer(machine.node(), TimerKind.MAIN.label(), port.nowNanos() + POLL_NANOS,
                    () -> machine.run(command.to(), () -> start(command, client))));
            return;
        }
        everOpen.addAll(application.open());
        if (commands.calls().get(command.text()) instanceof SessionCalls.Query query) {
            RunningSession session = newSession(QUERY_PLAN, machine);
            startThread(session, () -> respond(command, runQuery(query, session)));
        } else {
            RunningSession session = newSession(planOf(command), machine);
            startThread(session, () -> respond(command, runClient(client, session)));
        }
    }

    private static SessionPlan planOf(Message command) {
        return SessionPlan.parse(command.text())
                .orElseThrow(() -> HookError.wrong("the command " + command.text(), "is sent to the client "
                        + command.to() + ", which accepts only commands like session-seed 7 steps 1 2"));
    }

    private RunningSession newSession(SessionPlan plan, SimulatedProcess machine) {
        started++;
        return new RunningSession(this, plan, started, machine.node());
    }

    private static void startThread(RunningSession session, Runnable body) {
        new Thread(body, "session-" + session.number()).start();
    }

    private SessionEnd runClient(Session.Code client, RunningSession session) {
        Throwable thrown = run(client, session);
        Reply result = session.result();
        if (thrown != null) {
            return new SessionEnd(result, thrown, judge(thrown, session));
        }
        if (session.hasReachedPeer()) {
            port.remark(new Remark(Remark.Topic.SESSION_COMPLETED, session.machine.name(), ""));
        }
        return new SessionEnd(result, null, null);
    }

    /** Runs a read-back. An exception is no violation here, because the property that asked judges the result. */
    private static SessionEnd runQuery(SessionCalls.Query query, RunningSession session) {
        Throwable thrown = run(_ -> readBack(query, session), session);
        return new SessionEnd(session.result(), thrown, null);
    }

    private void respond(Message command, SessionEnd end) {
        Reply reply = end.reply(textOf(end));
        port.respond(new Response(SimulatedThread.currentOwner(), command.from(), command.operation(), reply));
    }

    private static String textOf(SessionEnd end) {
        if (end.thrown() != null) {
            TestFailure failure = describe(end.thrown(), SimulatedProcess.current());
            return failure.type() + ": " + failure.message();
        }
        return end.result() == null ? "done" : end.result().text();
    }

    /** Reports a client's assertions that failed unnoticed, at the end of an execution. */
    public void reportLostAssertions(SimulatedProcess client) {
        String name = client.node().name();
        client.futures().first(State.LOST).ifPresent(thrown -> port.violated(violation(client.node(),
                describe(thrown, client), " in a future", "a future of " + name + " that was never read")));
        if (!hasFailedSession) {
            client.futures().first(State.DOUBTFUL).ifPresent(thrown -> port.question(violation(client.node(),
                    describe(thrown, client), " perhaps unnoticed",
                    "a future of " + name + " that may not have been read")));
        }
    }

    private static void readBack(SessionCalls.Query query, RunningSession session) throws Exception {
        if (query.query() instanceof Callable<?> code) {
            session.query(code);
        } else if (query.http() instanceof SessionHttpClient http && query.query() instanceof String request
                && request.matches("(?s)[A-Z]+ /.*")) {
            String[] parts = request.split(" ", 3);
            session.query(() -> http.exchange(parts[0], parts[1], parts.length == 2 ? "" : parts[2]));
        } else {
            throw HookError.wrong("the ReadBack of a session's call", "has the unsupported query " + query.query()
                    + "; use a Callable or, for the built-in HTTP client, a request like GET /orders/7");
        }
    }

    /** Returns the exception that ends a session, or null. */
    private static Throwable run(Session.Code code, Session session) {
        try {
            code.run(session);
            return null;
        } catch (ProcessEnded | HookError known) {
            throw known;
        } catch (Throwable thrown) {
            if (UncontrolledBehavior.isRefusal(thrown)) {
                throw new IllegalStateException(thrown);
            }
            return thrown;
        }
    }

    /**
     * Returns the violation that an exception represents, or null if a fault or a port that opened late can explain it.
     */
    private Violation judge(Throwable thrown, RunningSession session) {
        TestFailure failure = describe(thrown, SimulatedProcess.current());
        port.log().notes().addLazily(() -> new Note(Note.Kind.LOSS,
                Clause.of("ends with %s", failure.type()), "", new Note.Site(failure.location(), "")));
        if (hasConnectedTooEarly(thrown)) {
            port.remark(new Remark(Remark.Topic.SOUGHT,
                    "the remaining steps of sessions that started before any port was open"));
            return null;
        }
        Excuse excuse = port.excuses().forClientException(session.machine, thrown, session.lastCallGotErrorStatus());
        String subject = "session " + session.number();
        if (excuse == Excuse.NONE) {
            hasFailedSession = true;
            return violation(session.machine, failure, "", subject);
        }
        // A session of the recovery phase belongs to a property, which allows errors until its own deadline.
        if (excuse == Excuse.EXPIRED && !port.isInRecoveryPhase()) {
            port.question(
                    violation(session.machine, failure, " long after a fault",
                            "long after the last fault, " + subject));
        }
        port.remark(
                new Remark(Remark.Topic.SOUGHT, "the remaining steps of sessions in which a fault made a call fail"));
        return null;
    }

    /** @param qualifier the end of the signature, which tells a question from the failure at the same line */
    private static Violation violation(Node client, TestFailure failure, String qualifier, String subject) {
        return new Violation(SessionEnd.INVARIANT, List.of(client.name()),
                failure.type() + "@" + failure.location() + qualifier, subject + " threw " + failure.type() + ": "
                        + failure.message() + (failure.location().isEmpty() ? "" : " at " + failure.location()))
                .showing(failure.message());
    }

    /** Returns true if a connection was refused while ports may still open, and no port has closed. */
    private boolean hasConnectedTooEarly(Throwable thrown) {
        return CauseChain.anyMatch(thrown, ConnectException.class::isInstance) && application.mayOpenMorePorts()
                && application.open().containsAll(everOpen);
    }

    private static TestFailure describe(Throwable thrown, SimulatedProcess machine) {
        return TestFailure.of(thrown, stack -> Stream.of(stack)
                .filter(frame -> machine.isApplication(frame.getClassName())
                        && ApplicationCode.contains(frame.getClassName()))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber()).findFirst().orElse(""));
    }
}

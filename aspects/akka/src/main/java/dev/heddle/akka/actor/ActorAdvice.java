package dev.heddle.akka.actor;

import akka.actor.ActorCell;
import akka.actor.Cell;
import akka.actor.ClassicActorContextProvider;
import akka.actor.InternalActorRef;
import akka.actor.Props;
import akka.dispatch.Dispatchers$;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.TaskInvocation;
import akka.dispatch.sysmsg.Terminate;
import akka.dispatch.sysmsg.Watch;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.lang.AccessInstructions;
import dev.heddle.jvm.pool.Pool;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.concurrent.Executor;

/** The methods called by the actor and dispatcher advice. */
public final class ActorAdvice {
    private static final String CONTEXT = "the ActorContext, which only its own actor may use";

    private ActorAdvice() {}

    private static ActorHost host(MessageDispatcher dispatcher) {
        return ((ControlledDispatcher) dispatcher).host();
    }

    /** Called before a message is enqueued. Returns false if Akka must not enqueue the message. */
    public static boolean beforeSend(MessageDispatcher dispatcher, ActorCell receiver, Envelope envelope) {
        ActorHost host = host(dispatcher);
        if (host == null) {
            return true;
        }
        return host.admit(receiver, envelope, activity("sent a message"));
    }

    /** Returns the activity of the calling thread, which must be running inside the simulation. */
    private static Activity activity(String action) {
        Activity activity = Activity.current();
        if (activity == null) {
            throw HookError.wrong("the scenario", action + " from outside a node; use clientsSend or receivesFirst");
        }
        return activity;
    }

    /** Called before a system message is enqueued, or a message is buffered for an actor that has not started. */
    public static void beforeSystemSend(Cell receiver, Object message) {
        ActorHost host = ActorHost.current();
        if (host != null) {
            host.sends(receiver, message);
            if (message instanceof Terminate && !host.runsTests()) {
                ExplanationAdvice.noteAction(Clause.Type.CALL, "calls stop on %s", receiver.self().path().name());
            } else if (message instanceof Watch) {
                ExplanationAdvice.onWatch(receiver.self().path().name());
            }
        }
    }

    /** Called after a message or system message is enqueued. */
    public static void afterSend(ActorCell receiver) {
        ScheduledMailbox mailbox = ((ControlledCell) receiver).scheduledMailbox();
        if (mailbox != null) {
            mailbox.changed();
        }
        ActorHost host = ActorHost.current();
        if (host != null && host.runsTests()) {
            boolean shared = true;
            AccessInstructions.operation(shared, Deviations.AFTER_SEND);
        }
    }

    /** Takes over a mailbox or task that a dispatcher would run. Returns false if its system is not under test. */
    public static boolean tryTakeOver(MessageDispatcher dispatcher, Runnable work) {
        ActorHost host = host(dispatcher);
        if (host == null) {
            return false;
        }
        DispatcherThreads threads = ((ControlledDispatcher) dispatcher).threads();
        if (work instanceof Mailbox mailbox) {
            host.mailbox(mailbox.actor()).schedule(mailbox, threads);
        } else {
            execute(host, dispatcher, (TaskInvocation) work, activity("submitted a task"));
        }
        return true;
    }

    private static void execute(ActorHost host, MessageDispatcher dispatcher, TaskInvocation task, Activity caller) {
        Endpoint owner = SimulatedThread.currentOwner();
        if (owner == null) {
            host.jvm().defer(task);
            return;
        }
        SimulatedProcess process = host.process(owner.node());
        if (!process.isAlive()) {
            // A crashed node runs no tasks.
            return;
        }
        Executor executor = ((ControlledDispatcher) dispatcher).threads().of(process);
        boolean onInternalDispatcher = dispatcher.id().equals(Dispatchers$.MODULE$.InternalDispatcherId());
        boolean fromAkkaActor = caller.actor() != null && !caller.actor().isApplication();
        boolean internal = onInternalDispatcher || fromAkkaActor;
        Runnable code = () -> runTask(dispatcher, task);
        if (executor instanceof Pool pool) {
            pool.execute(owner, code, internal);
        } else {
            executor.execute(code);
        }
    }

    private static void runTask(MessageDispatcher dispatcher, TaskInvocation task) {
        try {
            if (host(dispatcher).runsTests()) {
                task.run();
            } else {
                runUnwrapped(task);
            }
        } catch (Error error) {
            Node node = FatalErrors.report(error);
            boolean contained = host(dispatcher).tryContainFatalError(node);
            if (!contained) {
                FatalErrors.passToHandler(error, dispatcher);
            }
        }
    }

    /** Runs a task without Akka's wrapper, which would only log exceptions. */
    private static void runUnwrapped(TaskInvocation task) {
        Activity.current().beginHandler();
        try {
            task.runnable().run();
        } finally {
            task.cleanup().apply();
        }
    }

    /** Called before an actor handles a message or a system message. */
    public static void beforeHandler(ActorCell cell) {
        Activity activity = Activity.current();
        if (activity == null) {
            return;
        }
        ActorHost host = host(cell.dispatcher());
        if (host != null) {
            activity.enter(host.mailbox(cell).actor());
            ExplanationAdvice.onActorSwitch();
        }
    }

    /** Called after an actor has handled a message or a system message, even if it threw an exception. */
    public static void afterHandler(ActorCell cell) {
        Activity activity = Activity.current();
        if (activity == null) {
            return;
        }
        ActorIdentity actor = activity.actor();
        if (actor == null || actor.cell() != cell) {
            return;
        }
        if (actor.operation != Response.NO_OPERATION && actor.endpoint() != null) {
            host(cell.dispatcher()).port.handledCommand(actor.endpoint().node(), actor.operation);
        }
        actor.operation = Response.NO_OPERATION;
        activity.leave();
        ExplanationAdvice.onActorSwitch();
    }

    /** Called before a message reaches the actor's own code. */
    public static void beforeReceive(ActorCell cell) {
        ExplanationAdvice.beforeReceive(cell);
        ScheduledMailbox mailbox = ((ControlledCell) cell).scheduledMailbox();
        if (mailbox == null) {
            return;
        }
        if (cell.currentMessage() != null && cell.currentMessage().sender() instanceof ClientRef client) {
            mailbox.actor().operation = client.operation();
        }
        if (mailbox.actor().isApplication()) {
            host(cell.dispatcher()).port.enters();
        }
    }

    /** Called after a local actor has been created. */
    public static void afterCreation(InternalActorRef actor, Props props) {
        if (ActorHost.runsScenario()) {
            LiveActor.track(actor, props, SimulatedProcess.current());
        }
    }

    /**
     * Called before a context method that only the owning actor may call. Another thread may call it while a handler is
     * running, because the handler may be waiting for that thread.
     */
    public static void beforeContextCall(ActorCell cell, String method) {
        if (isUsedByOtherThread(cell)) {
            AccessInstructions.reportForeignUse(CONTEXT, "calls " + method);
        }
    }

    private static boolean isUsedByOtherThread(ActorCell cell) {
        ScheduledMailbox mailbox = ((ControlledCell) cell).scheduledMailbox();
        if (mailbox == null || !mailbox.actor().isApplication()) {
            return false;
        }
        // A test kit can run a handler directly, which is detectable only from the current message.
        boolean idle = !mailbox.actor().isInHandler() && cell.currentMessage() == null;
        return idle && SimulatedThread.currentOwner() != null;
    }

    /**
     * Called before a typed context checks its caller. Akka throws an exception for a wrong caller, but a future would
     * swallow that exception.
     */
    public static void beforeTypedContextCall(Object context) {
        if (!context.getClass().getName().endsWith(".ActorContextAdapter")) {
            return;
        }
        if (((ClassicActorContextProvider) context).classicActorContext() instanceof ActorCell cell
                && isUsedByOtherThread(cell)) {
            AccessInstructions.reportForeignUse(CONTEXT, "uses it");
        }
    }

    /** Called when an exception escapes from an actor's code. */
    public static void onException(ActorCell cell, Throwable thrown) {
        ActorHost host = host(cell.dispatcher());
        if (host != null && !host.runsTests()) {
            new FailureReports(host).threw(host.mailbox(cell).actor(), thrown);
        } else {
            ExplanationAdvice.onException(thrown);
        }
    }

    /** Called when the running classic actor's journal fails or rejects an event. */
    public static void onJournalFailure(Throwable cause) {
        ActorHost host = ActorHost.current();
        if (host != null) {
            boolean followsFault = new FailureReports(host).recordStoreFailure(cause);
            if (followsFault) {
                return;
            }
        }
        onCaughtException(cause);
    }

    /** Called when Akka catches an exception from the running actor, so that the actor's cell never sees it. */
    public static void onCaughtException(Throwable thrown) {
        Activity activity = Activity.current();
        if (activity != null && activity.actor() != null) {
            onException(activity.actor().cell(), thrown);
        }
    }
}

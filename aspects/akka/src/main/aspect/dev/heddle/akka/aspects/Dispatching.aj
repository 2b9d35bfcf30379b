package dev.heddle.akka.aspects;

import akka.actor.ActorCell;
import akka.actor.UnstartedCell;
import akka.actor.dungeon.Dispatch;
import akka.dispatch.Dispatcher;
import akka.dispatch.Envelope;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.TaskInvocation;
import akka.dispatch.sysmsg.SystemMessage;
import dev.heddle.akka.actor.ActorAdvice;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.ControlledDispatcher;
import dev.heddle.akka.actor.DispatcherThreads;
import dev.heddle.akka.shared.SharedAdvice;
import dev.heddle.loading.Advises;

/** Advice on the work that dispatchers would run on their own threads: mailboxes and tasks. */
public aspect Dispatching {
    declare parents : MessageDispatcher implements ControlledDispatcher;

    private transient ActorHost MessageDispatcher.host;
    private transient DispatcherThreads MessageDispatcher.threads;

    public ActorHost MessageDispatcher.host() {
        return host;
    }

    public DispatcherThreads MessageDispatcher.threads() {
        return threads;
    }

    @Advises(value = "akka.dispatch.MessageDispatcher", method = "<init>")
    after(MessageDispatcher dispatcher) returning : execution(MessageDispatcher.new(..)) && this(dispatcher) {
        dispatcher.host = ActorHost.current();
        dispatcher.threads = new DispatcherThreads(dispatcher, dispatcher.host != null && dispatcher.host.runsTests());
    }

    @Advises(value = "akka.actor.dungeon.Dispatch", method = "dispatch")
    void around(MessageDispatcher dispatcher, ActorCell receiver, Envelope envelope) :
            call(void MessageDispatcher.dispatch(ActorCell, Envelope)) && within(Dispatch)
            && target(dispatcher) && args(receiver, envelope) {
        if (ActorAdvice.beforeSend(dispatcher, receiver, envelope)) {
            proceed(dispatcher, receiver, envelope);
            ActorAdvice.afterSend(receiver);
        }
    }

    @Advises(value = "akka.actor.dungeon.Dispatch", method = "systemDispatch")
    void around(ActorCell receiver, SystemMessage message) :
            call(void MessageDispatcher.systemDispatch(ActorCell, SystemMessage)) && within(Dispatch)
            && args(receiver, message) {
        if (!SharedAdvice.tryRedirect(receiver, message)) {
            ActorAdvice.beforeSystemSend(receiver, message);
            proceed(receiver, message);
            ActorAdvice.afterSend(receiver);
        }
    }

    @Advises(value = "akka.actor.ActorCell", method = "systemInvoke")
    void around(final ActorCell cell, final SystemMessage message) :
            execution(void ActorCell.systemInvoke(SystemMessage)) && this(cell) && args(message) {
        SharedAdvice.handleSystemMessage(cell, message, new Runnable() {
            public void run() {
                proceed(cell, message);
            }
        });
    }

    /** Records the first messages to a top-level actor, which wait in a temporary cell until its guardian starts it. */
    @Advises(value = "akka.actor.UnstartedCell", method = "sendMessage")
    before(UnstartedCell receiver, Envelope envelope) :
            execution(void UnstartedCell.sendMessage(Envelope)) && this(receiver) && args(envelope) {
        ActorAdvice.beforeSystemSend(receiver, envelope.message());
    }

    @Advises(value = "akka.dispatch.Dispatcher", method = "registerForExecution")
    void around(Dispatcher dispatcher, Runnable mailbox) : call(void *.execute(Runnable))
            && withincode(* Dispatcher.registerForExecution(..)) && this(dispatcher) && args(mailbox) {
        if (!ActorAdvice.tryTakeOver(dispatcher, mailbox)) {
            proceed(dispatcher, mailbox);
        }
    }

    @Advises(value = "akka.dispatch.Dispatcher", method = "executeTask")
    void around(Dispatcher dispatcher, TaskInvocation task) :
            execution(void Dispatcher.executeTask(TaskInvocation)) && this(dispatcher) && args(task) {
        if (!ActorAdvice.tryTakeOver(dispatcher, task)) {
            proceed(dispatcher, task);
        }
    }

    @Advises(value = "akka.dispatch.Dispatcher", method = "shutdown")
    after(MessageDispatcher dispatcher) returning : execution(void Dispatcher.shutdown()) && this(dispatcher) {
        dispatcher.threads.shutDown();
    }
}

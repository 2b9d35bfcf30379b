package dev.heddle.akka.actor;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.DeadLetter;
import akka.actor.UnhandledMessage;
import dev.heddle.akka.internal.AddressRef;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.LostMessage.Reason;
import dev.heddle.harness.world.Excuse;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.jvm.thread.SimulatedThread;

/** An event stream subscriber that reports dead letters and unhandled messages. */
public final class DroppedMessages extends AddressRef {
    private static final long serialVersionUID = 1;

    private final transient ActorHost host;

    private DroppedMessages(ActorHost host, ActorSystemImpl system, ActorPath path) {
        super(system.provider(), path);
        this.host = host;
    }

    public static void report(ActorHost host, ActorSystemImpl system) {
        ActorRef listener = new DroppedMessages(host, system, system.provider().rootPath().child("dropped"));
        system.eventStream().subscribe(listener, DeadLetter.class);
        system.eventStream().subscribe(listener, UnhandledMessage.class);
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        if (message instanceof DeadLetter dead) {
            report(dead.message(), dead.recipient(), Reason.DEAD_LETTER);
        } else if (message instanceof UnhandledMessage unhandled) {
            Activity activity = Activity.current();
            if (activity != null && activity.actor() != null) {
                activity.actor().operation = Response.NO_OPERATION;
            }
            report(unhandled.message(), unhandled.recipient(), Reason.UNHANDLED);
        }
    }

    private void report(Object message, ActorRef receiver, Reason reason) {
        Endpoint sender = SimulatedThread.currentOwner();
        if (sender == null || sender.node() == null) {
            return;
        }
        if (reason == Reason.DEAD_LETTER) {
            host.port.deadLetterOn(sender.node());
        }
        Excuse excuse = host.port.excuses().forTroubleOn(sender.node());
        if (excuse != Excuse.VALID && !host.isStopping()) {
            host.port.lost(new LostMessage(sender.node().name(), host.texts().normalize(String.valueOf(receiver)),
                    host.texts().text(message), reason, excuse == Excuse.EXPIRED));
        }
    }
}

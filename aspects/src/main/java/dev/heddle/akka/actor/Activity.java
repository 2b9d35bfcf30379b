package dev.heddle.akka.actor;

import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.Pending;
import dev.heddle.jvm.SimulatedThread;
import java.util.ArrayList;
import java.util.List;

/** The adapter's state of one thread: the actor that it runs, and the message or timer that it is passing on. */
public final class Activity {
    private final SimulatedThread thread;
    /** The actors whose handlers have called the running actor, with the owners of the thread before them. */
    private final List<Object> outer = new ArrayList<>();
    private ActorIdentity actor;
    private Pending arriving;
    private Handler handler;
    private Object timerKey;
    private int extensions;

    /** One run of a handler, a task or a timer. */
    public static final class Handler {
        private Endpoint client;

        /** Returns the client that the handler has answered, or null. */
        public Endpoint client() {
            return client;
        }
    }

    private Activity(SimulatedThread thread) {
        this.thread = thread;
    }

    /** Returns the activity of the calling thread, or null if it runs no code under test. */
    public static Activity current() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && thread.attachment() == null) {
            thread.attach(new Activity(thread));
        }
        return thread == null ? null : (Activity) thread.attachment();
    }

    /** Returns the actor or thread that the running code works for, or null if it works for no node. */
    public static Endpoint owner() {
        SimulatedThread thread = SimulatedThread.current();
        return thread == null ? null : thread.owner();
    }

    /** Runs code whose first message within the node stands for a message or timer that has arrived. */
    public static void passOn(Pending arrived, Runnable code) {
        Activity activity = current();
        activity.arriving = arrived;
        activity.beginHandler();
        try {
            code.run();
        } finally {
            activity.arriving = null;
        }
    }

    /** Returns the message or timer that is being passed on to this node, once, or null. */
    Pending takeArriving(Node node) {
        Pending taken = arriving != null && arriving.receiver().node() == node ? arriving : null;
        arriving = taken == null ? arriving : null;
        return taken;
    }

    /** Returns the running actor, or null. */
    public ActorIdentity actor() {
        return actor;
    }

    void enter(ActorIdentity entered) {
        outer.add(actor);
        outer.add(thread.owner());
        actor = entered;
        entered.depth++;
        if (entered.endpoint() != null) {
            thread.owner(entered.endpoint());
        }
        beginHandler();
    }

    void leave() {
        actor.depth--;
        thread.owner((Endpoint) outer.remove(outer.size() - 1));
        actor = (ActorIdentity) outer.remove(outer.size() - 1);
        beginHandler();
    }

    public void beginHandler() {
        handler = null;
    }

    public Handler handler() {
        handler = handler == null ? new Handler() : handler;
        return handler;
    }

    void answered(Endpoint client) {
        handler().client = client;
    }

    /** Sets the key of the typed actor's timer that is armed next, and returns the previous key or null. */
    public Object timerKey(Object key) {
        Object previous = timerKey;
        timerKey = key;
        return previous;
    }

    /** Counts the extensions that the thread is creating, and returns their number. */
    public int extensions(int change) {
        extensions += change;
        return extensions;
    }
}

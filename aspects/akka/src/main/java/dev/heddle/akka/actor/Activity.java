package dev.heddle.akka.actor;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.jvm.thread.SimulatedThread;

/** The adapter's per-thread state: the running actor, and the message or timer being forwarded. */
public final class Activity {
    private final SimulatedThread thread;
    private Outer outer;
    private ActorIdentity actor;
    private Pending arriving;
    private Handler handler;
    private Object timerKey;
    private int extensions;

    /** The values that {@link #leave} restores, as a linked stack with an entry for each nested handler. */
    private record Outer(ActorIdentity actor, Endpoint owner, Outer next) {}

    /** One run of a handler, a task or a timer. */
    public static final class Handler {
        private Endpoint client;

        /** Returns the client that the handler has replied to, or null. */
        public Endpoint client() {
            return client;
        }
    }

    private Activity(SimulatedThread thread) {
        this.thread = thread;
    }

    /** Returns the activity of the calling thread, or null if it is not running code under test. */
    public static Activity current() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null) {
            return null;
        }
        if (thread.attachment() == null) {
            thread.attach(new Activity(thread));
        }
        return (Activity) thread.attachment();
    }

    /**
     * Runs code that forwards an incoming message or a fired timer to an actor. The first message that the code sends
     * within the node reuses the engine's record {@code arrived}, instead of getting a new record.
     */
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

    /** Returns a task that calls {@link #passOn}. A lambda would be slow to allocate until it is optimized. */
    public static Runnable passingOn(Pending arrived, Runnable code) {
        return new Runnable() {
            @Override
            public void run() {
                passOn(arrived, code);
            }
        };
    }

    /** Returns and clears the message or timer that is being forwarded to this node. Returns null if there is none. */
    Pending takeArriving(Node node) {
        if (arriving == null || arriving.receiver().node() != node) {
            return null;
        }
        Pending taken = arriving;
        arriving = null;
        return taken;
    }

    /** Returns the running actor, or null. */
    public ActorIdentity actor() {
        return actor;
    }

    void enter(ActorIdentity entered) {
        outer = new Outer(actor, thread.owner(), outer);
        actor = entered;
        entered.depth++;
        if (entered.endpoint() != null) {
            thread.owner(entered.endpoint());
        }
        beginHandler();
    }

    void leave() {
        actor.depth--;
        thread.owner(outer.owner);
        actor = outer.actor;
        outer = outer.next;
        beginHandler();
    }

    /** Starts a new handler run: the next call to {@link #handler} returns a new object. */
    public void beginHandler() {
        handler = null;
    }

    /** Returns the current handler run, creating it on first use. */
    public Handler handler() {
        if (handler == null) {
            handler = new Handler();
        }
        return handler;
    }

    void replied(Endpoint client) {
        handler().client = client;
    }

    /** Sets the key of the next typed-actor timer to be armed, and returns the previous key or null. */
    public Object timerKey(Object key) {
        Object previous = timerKey;
        timerKey = key;
        return previous;
    }

    public void beginExtension() {
        extensions++;
    }

    public void endExtension() {
        extensions--;
    }

    /** Returns true while the thread is creating an extension, which may in turn create others. */
    public boolean isCreatingExtension() {
        return extensions > 0;
    }
}

package dev.heddle.scenarios;

import akka.actor.ActorRef;
import akka.dispatch.Futures;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/** Actors that sleep in every possible context. */
public final class Sleeping extends Cases {
    private static final long MILLIS = 100;
    private static final Object MONITOR = new Object();

    public Sleeping() {
        add("handler", node -> (me, m) -> {
            if (m.equals("nap")) {
                long before = System.nanoTime();
                rest(() -> Thread.sleep(MILLIS));
                reply(me, "slept " + (System.nanoTime() - before) / 1_000_000);
            } else if (m instanceof String && !m.equals("start")) {
                reply(me, m);
            }
        });
        add("hook", node -> (me, m) -> {
            if (m.equals("go")) {
                node.ref("n2").tell("hello", me.getSelf());
            }
        });
        add("everyWay", node -> (me, m) -> {
            if (m.equals("nap")) {
                long before = System.nanoTime();
                rest(() -> Thread.sleep(MILLIS, 5));
                rest(() -> TimeUnit.MILLISECONDS.sleep(MILLIS));
                rest(() -> LockSupport.parkNanos(MILLIS * 1_000_000));
                rest(() -> LockSupport.parkNanos(MONITOR, MILLIS * 1_000_000));
                reply(me, "slept " + (System.nanoTime() - before) / 1_000_000);
            }
        });
        add("start", node -> (me, m) -> {
            if (m.equals("start")) {
                rest(() -> Thread.sleep(MILLIS));
                me.kept = "ready";
            } else {
                reply(me, me.kept);
            }
        });
        add("future", node -> (me, m) -> {
            if (m.equals("go")) {
                ActorRef asker = me.getSender();
                Patterns.pipe(Futures.future(() -> {
                    rest(() -> Thread.sleep(MILLIS));
                    return "from a future";
                }, me.getContext().getDispatcher()), me.getContext().getDispatcher()).to(asker, me.getSelf());
            } else if (!m.equals("start")) {
                reply(me, m);
            }
        });
        add("timer", node -> (me, m) -> {
            if (m.equals("nap")) {
                me.getContext().getSystem().scheduler().scheduleOnce(Duration.ZERO,
                        () -> rest(() -> Thread.sleep(MILLIS)), me.getContext().getDispatcher());
            } else if (m.equals("go")) {
                me.getSelf().tell("own", me.getSelf());
            }
        });
        add("monitor", node -> (me, m) -> {
            if (m.equals("nap")) {
                synchronized (MONITOR) {
                    rest(() -> Thread.sleep(MILLIS));
                    reply(me, "done");
                }
            }
        });
        ReentrantLock lock = new ReentrantLock();
        add("lock", node -> (me, m) -> {
            if (m.equals("nap")) {
                lock.lock();
                try {
                    rest(() -> Thread.sleep(MILLIS));
                    reply(me, "done");
                } finally {
                    lock.unlock();
                }
            }
        });
        add("stubborn", node -> (me, m) -> {
            if (m.equals("nap")) {
                try {
                    rest(() -> Thread.sleep(MILLIS));
                } finally {
                    reply(me, "in spite of all");
                    node.disk().write("in spite of all");
                    node.disk().sync();
                }
            } else if (m.equals("read")) {
                reply(me, node.disk().records().size());
            }
        });
        add("timeout", node -> (me, m) -> {
            if (m.equals("nap")) {
                me.asker = me.getSender();
                me.getContext().getSystem().scheduler().scheduleOnce(
                        Duration.ofMillis(MILLIS / 2), me.getSelf(), "late", me.getContext().getDispatcher(),
                        me.getSelf());
                rest(() -> Thread.sleep(MILLIS));
                me.asker.tell("awake", me.getSelf());
            } else if (m.equals("late")) {
                me.asker.tell("late", me.getSelf());
            }
        });
    }

    @Override
    Function<Object, String> written(String caseName) {
        return !caseName.equals("hook") ? null : message -> {
            rest(() -> Thread.sleep(Long.MAX_VALUE));
            return "slept and wrote " + message;
        };
    }

    private interface Rest {
        void take() throws InterruptedException;
    }

    private static void rest(Rest rest) {
        try {
            rest.take();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}

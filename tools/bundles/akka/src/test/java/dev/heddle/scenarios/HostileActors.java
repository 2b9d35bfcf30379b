package dev.heddle.scenarios;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.CoordinatedShutdown;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.pattern.Patterns;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Exchanger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Actors that misbehave when they receive a command, selected by the option {@code case}. */
public final class HostileActors {
    private final Map<String, Consumer<Scripted>> actors = new TreeMap<>();

    public HostileActors() {
        processes();
        locks();
        messages();
        timers();
        exceptions();
        contexts();
    }

    Scenario chosen(Setup setup) {
        Consumer<Scripted> action = actors.get(setup.option("case", "", "the actor").replace('-', ' '));
        var node = node("n", n -> Scripted.props((me, message) -> {
            if (message.equals("go")) {
                action.accept(me);
            }
        }));
        return Scenario.of(node).clientsSend(node, rng -> "go").maxCommands(3).recoversWithin(Duration.ofSeconds(1), 1);
    }

    private interface ThrowingRunnable {
        void run() throws Exception;
    }

    private void add(String name, ThrowingRunnable action) {
        actors.put(name, me -> run(action));
    }

    private static void run(ThrowingRunnable action) {
        try {
            action.run();
        } catch (Exception e) {
            HostileActors.<RuntimeException>throwAsItIs(e);
        }
    }

    /** Throws a checked exception where none is declared, as actors in Scala do. */
    @SuppressWarnings("unchecked")
    private static <E extends Exception> void throwAsItIs(Exception thrown) throws E {
        throw (E) thrown;
    }

    private void processes() {
        add("exits by reference", () -> {
            IntConsumer exit = System::exit;
            exit.accept(0);
        });
        add("halts by reference", () -> {
            IntConsumer halt = Runtime.getRuntime()::halt;
            halt.accept(0);
        });
        add("interrupts all threads", () -> Thread.getAllStackTraces().keySet().forEach(Thread::interrupt));
        add("interrupts its thread group", () -> {
            ThreadGroup group = Thread.currentThread().getThreadGroup();
            while (group.getParent() != null) {
                group = group.getParent();
            }
            group.interrupt();
        });
        add("takes away the class loader", () -> Thread.currentThread().setContextClassLoader(null));
        add("opens a UDP socket", () -> new java.net.DatagramSocket().close());
        add("starts threads without end", () -> {
            while (true) {
                new Thread(() -> {}).start();
            }
        });
    }

    private void locks() {
        add("enters a monitor that a thread holds", () -> {
            Exchanger<String> held = new Exchanger<>();
            Object monitor = new Object();
            Thread holder = new Thread(() -> {
                synchronized (monitor) {
                    run(() -> held.exchange(""));
                    run(() -> held.exchange(""));
                }
            });
            holder.setUncaughtExceptionHandler((thread, interrupted) -> {});
            Thread.class.getMethod("start").invoke(holder);
            held.exchange("");
            synchronized (monitor) {
                monitor.notifyAll();
            }
        });
        add("sleeps for ever", () -> Thread.sleep(Long.MAX_VALUE));
        add("sleeps for no time", () -> Thread.sleep(0));
        add("sleeps for a negative time", () -> Thread.sleep(-1));
        add("sleeps in a monitor", () -> {
            synchronized (HostileActors.class) {
                Thread.sleep(1_000);
            }
        });
        add("notifies without a monitor", () -> new Object().notify());
        add("loads a class whose initializer fails", () -> Failing.touch());
        add("loads a class whose initializer waits", () -> Waiting.touch());
        add("loads a class whose initializer exits", () -> Exiting.touch());
    }

    private static final class Failing {
        static final int VALUE = Integer.parseInt("one");

        static void touch() {}
    }

    private static final class Waiting {
        static {
            run(() -> new Exchanger<String>().exchange(""));
        }

        static void touch() {}
    }

    private static final class Exiting {
        static {
            System.exit(0);
        }

        static void touch() {}
    }

    private void messages() {
        actors.put("sends null", me -> me.getSelf().tell(null, me.getSelf()));
        actors.put("sends a list that contains itself", me -> {
            List<Object> list = new ArrayList<>();
            list.add(list);
            me.getSelf().tell(list, me.getSelf());
        });
        actors.put("sends two lists that contain each other", me -> {
            List<Object> list = new ArrayList<>();
            List<Object> other = new ArrayList<>(List.of("x"));
            list.add(other);
            other.set(0, list);
            me.getSelf().tell(list, me.getSelf());
        });
        actors.put("sends a list without end", me -> me.getSelf().tell(new AbstractList<Integer>() {
            @Override
            public Integer get(int index) {
                return index;
            }

            @Override
            public int size() {
                return Integer.MAX_VALUE;
            }
        }, me.getSelf()));
        actors.put("sends an iterable without end", me -> me.getSelf().tell((Iterable<Integer>) () -> new Iterator<>() {
            @Override
            public boolean hasNext() {
                return true;
            }

            @Override
            public Integer next() {
                return 1;
            }
        }, me.getSelf()));
        actors.put("sends a deep chain", me -> {
            Chain chain = null;
            for (int i = 0; i < 100_000; i++) {
                chain = new Chain(chain);
            }
            me.getSelf().tell(chain, me.getSelf());
        });
        actors.put("sends a message that changes in toString", me -> me.getSelf().tell(new Counting(), me.getSelf()));
        actors.put("changes a message after sending it", me -> {
            List<Integer> list = new ArrayList<>();
            me.getSelf().tell(list, me.getSelf());
            list.add(1);
        });
        actors.put("sends itself", me -> me.getSelf().tell(me, me.getSelf()));
        actors.put("sends a thread", me -> me.getSelf().tell(Thread.currentThread(), me.getSelf()));
        actors.put("sends without end", me -> {
            while (true) {
                me.getSelf().tell("more", me.getSelf());
            }
        });
        actors.put("answers each message with two", me -> {
            me.getSelf().tell("go", me.getSelf());
            me.getSelf().tell("go", me.getSelf());
        });
        actors.put("answers with control characters", me -> me.getSender().tell("\0\n\r\u2028\ud800", me.getSelf()));
    }

    private record Chain(Chain next) {}

    private static final class Counting {
        private int read;

        @Override
        public String toString() {
            return "read " + read++;
        }
    }

    private void timers() {
        actors.put("sets a timer in the past", me -> schedule(me, Duration.ofDays(-1)));
        actors.put("sets a timer in a million years", me -> schedule(me, Duration.ofDays(365_000_000)));
        actors.put("sets a timer of more than a long", me -> schedule(me, Duration.ofSeconds(Long.MAX_VALUE)));
        actors.put("sets a timer in 300 days", me -> schedule(me, Duration.ofDays(300)));
        actors.put("sets a timer of 200 days", me -> schedule(me, Duration.ofDays(200)));
        actors.put("sets a timer of no time without end", me -> schedule(me, Duration.ZERO));
        actors.put("repeats a timer each nanosecond", me -> repeat(me, Duration.ofNanos(1)));
        actors.put("repeats a timer of no time", me -> repeat(me, Duration.ZERO));
        actors.put("has a receive timeout of a nanosecond",
                me -> me.getContext().setReceiveTimeout(Duration.ofNanos(1)));
        actors.put("sets a million timers", me -> {
            for (int i = 0; i < 1_000_000; i++) {
                schedule(me, Duration.ofSeconds(1));
            }
        });
    }

    private static void schedule(Scripted me, Duration delay) {
        me.getContext().getSystem().scheduler().scheduleOnce(
                delay, me.getSelf(), "go", me.getContext().getDispatcher(), me.getSelf());
    }

    private static void repeat(Scripted me, Duration interval) {
        me.getContext().getSystem().scheduler().scheduleAtFixedRate(
                interval, interval, me.getSelf(), "tick", me.getContext().getDispatcher(), me.getSelf());
    }

    private void exceptions() {
        add("throws without a message", () -> {
            throw new IllegalStateException();
        });
        add("throws without a stack", () -> {
            throw new Bare("bare");
        });
        add("throws what cannot be logged", () -> {
            throw new Mute();
        });
        add("throws two exceptions that cause each other", () -> {
            Exception first = new Exception("first");
            Exception second = new Exception("second", first);
            first.initCause(second);
            throw first;
        });
        add("throws an identity", () -> {
            throw new IllegalStateException("lost " + new Object());
        });
        add("throws many suppressed", () -> {
            Exception all = new Exception("all");
            for (int i = 0; i < 100_000; i++) {
                all.addSuppressed(new Bare("one"));
            }
            throw all;
        });
        add("throws a checked exception", () -> {
            throw new IOException("disk full");
        });
        add("throws across lines", () -> {
            throw new IllegalStateException("first line\nsecond line\n\tat third.line(Third.java:3)");
        });
        add("catches its endless recursion", () -> {
            try {
                deeper(0);
            } catch (StackOverflowError e) {
                Collections.emptyList();
            }
        });
        add("asserts", () -> {
            throw new AssertionError("impossible");
        });
    }

    private static int deeper(int depth) {
        return 1 + deeper(depth + 1);
    }

    private static final class Bare extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Bare(String message) {
            super(message, null, true, false);
        }
    }

    private static final class Mute extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new IllegalStateException();
        }
    }

    private void contexts() {
        actors.put("uses its context in a future", me -> CompletableFuture.runAsync(
                () -> me.getContext().actorOf(Props.empty()), me.getContext().getDispatcher()));
        actors.put("pipes a future that never completes", me -> Patterns.pipe(
                new CompletableFuture<String>(), me.getContext().getDispatcher()).to(me.getSelf()));
        actors.put("creates children without end",
                me -> me.getContext().actorOf(Props.create(Spreading.class, Spreading::new)));
        actors.put("nests a thousand children", me -> me.getContext().actorOf(Nested.props(1000)));
        actors.put("restarts a child without end",
                me -> me.getContext().actorOf(Props.create(Restless.class, Restless::new)));
        actors.put("creates an actor with new", me -> new Nested(0));
        actors.put("creates two children of one name", me -> {
            me.getContext().actorOf(Props.empty(), "child");
            me.getContext().actorOf(Props.empty(), "child");
        });
        actors.put("creates a child with a wrong constructor",
                me -> me.getContext().actorOf(Props.create(Nested.class, "one", 2)));
        actors.put("kills all actors", me -> kill(me, "/user/*"));
        actors.put("kills system actors", me -> kill(me, "/system/*"));
        actors.put("kills the guardian", me -> kill(me, "/user"));
        actors.put("stops its guardian", me -> me.getContext().stop(me.getContext().getParent()));
        actors.put("shuts the system down", me -> CoordinatedShutdown.get(me.getContext().getSystem())
                .run(CoordinatedShutdown.unknownReason()));
        actors.put("forgets how to behave", me -> me.getContext().become((AbstractActor.Receive) null));
        actors.put("stashes one message twice", me -> {
            me.stash();
            me.stash();
        });
        actors.put("watches for another message twice", me -> {
            ActorRef child = me.getContext().actorOf(Props.empty());
            me.getContext().watchWith(child, "one");
            me.getContext().watchWith(child, "two");
        });
    }

    private static void kill(Scripted me, String actors) {
        me.getContext().getSystem().actorSelection(actors).tell(PoisonPill.getInstance(), me.getSelf());
    }

    private static final class Nested extends AbstractActor {
        Nested(int descendants) {
            if (descendants > 0) {
                getContext().actorOf(props(descendants - 1));
            }
        }

        static Props props(int descendants) {
            return Props.create(Nested.class, () -> new Nested(descendants));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }

    /** Its successors are not nested, because the cost of a deep path would let the machine's speed decide. */
    private static final class Spreading extends AbstractActor {
        Spreading() {
            getContext().getSystem().actorOf(Props.create(Spreading.class, Spreading::new));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }

    private static final class Restless extends AbstractActor {
        @Override
        public void preStart() {
            getSelf().tell("fail", getSelf());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(any -> {
                throw new IllegalStateException("again");
            }).build();
        }
    }
}

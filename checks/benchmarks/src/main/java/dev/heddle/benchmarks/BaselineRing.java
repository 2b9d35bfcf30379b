package dev.heddle.benchmarks;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import com.typesafe.config.ConfigFactory;
import dev.heddle.harness.search.watchdog.WallClock;
import java.util.ArrayDeque;
import scala.Function0;
import scala.concurrent.BlockContext;
import scala.concurrent.CanAwait;

/** A probe that runs the ring without Heddle, on the calling thread. Its rate is an upper bound for Heddle's. */
final class BaselineRing implements RateProbe {
    private static final String CONFIG = String.join("\n",
            "akka.loglevel = OFF",
            "akka.stdout-loglevel = OFF",
            "akka.loggers = []",
            "akka.log-dead-letters = off",
            "akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off",
            "akka.actor.default-dispatcher.executor = \"" + InlineExecutor.class.getName() + "\"",
            "akka.actor.internal-dispatcher.executor = \"" + InlineExecutor.class.getName() + "\"");
    /** The number of mailboxes that run between clock reads. */
    private static final int BATCH = 64;

    private final ArrayDeque<Runnable> queue = InlineExecutor.ofThisThread();
    private final long[] delivered = {0};

    BaselineRing(int actors) {
        ActorRef[] ring = new ActorRef[actors];
        ActorSystem system = draining(() -> ActorSystem.create("baseline",
                ConfigFactory.parseString(CONFIG)
                        .withFallback(ConfigFactory.load(BaselineRing.class.getClassLoader()))));
        for (int i = 0; i < actors; i++) {
            int next = (i + 1) % actors;
            ring[i] = system.actorOf(RingActor.props(() -> ring[next], delivered), "a" + i);
        }
    }

    @Override
    public long work(long nanos) {
        long before = delivered[0];
        long end = WallClock.nanos() + nanos;
        while (WallClock.nanos() < end) {
            for (int i = 0; i < BATCH; i++) {
                InlineExecutor.runOne(queue);
            }
        }
        return delivered[0] - before;
    }

    /** Evaluates {@code body}, running queued tasks whenever Akka blocks, as it does during startup. */
    private <T> T draining(Function0<T> body) {
        return BlockContext.withBlockContext(new BlockContext() {
            @Override
            public <R> R blockOn(Function0<R> thunk, CanAwait permission) {
                while (!queue.isEmpty()) {
                    queue.remove().run();
                }
                return thunk.apply();
            }
        }, body);
    }
}

package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.world.delivery.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AtCallsTest {
    private static final int SEEDS = 3_000;
    private static final int POLLS = 50;

    /** A call of n1 that begins the following calls when it ends. */
    private static final class ToyCall extends Task {
        private final Bench bench;
        private final List<String> texts;

        ToyCall(Bench bench, List<String> texts) {
            super(bench.at("n1"));
            this.bench = bench;
            this.texts = texts;
        }

        @Override
        public boolean isServiceExchange() {
            return true;
        }

        @Override
        protected void perform() {
            if (texts.size() > 1) {
                bench.world.port().submit(new ToyCall(bench, texts.subList(1, texts.size())));
            }
        }

        @Override
        protected String describe() {
            return texts.get(0);
        }
    }

    private static Bench calling(List<String> texts) {
        Bench bench = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED);
        bench.bootBeforeFirstRound();
        bench.world.port().submit(new ToyCall(bench, texts));
        return bench;
    }

    /** Returns the call that each crash has hit, in executions with many polls and then one write. */
    private static List<String> crashedCalls(Map<String, Double> weights) {
        FuzzSettings settings = new FuzzSettings(Workload.NONE, 0, 0, Set.of(Crash.KIND), weights);
        List<String> texts = Stream.concat(Collections.nCopies(POLLS, "poll").stream(), Stream.of("write")).toList();
        List<String> hit = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Bench bench = calling(texts);
            Rng rng = new Rng(seed);
            Agenda agenda = new Agenda(bench.world, Long.MAX_VALUE);
            AtCalls source =
                    new AtCalls(settings, new FaultSelector(settings, Profile.PLAIN), Profile.RATE.next(rng), rng);
            Strategy strategy = world -> {
                source.plan(world, agenda);
                return world.time().next() == null ? null : agenda.next();
            };
            for (Action next = strategy.choose(bench.world); next != null; next = strategy.choose(bench.world)) {
                if (next instanceof Intervention) {
                    hit.add(bench.world.time().next().text());
                }
                bench.apply(next);
            }
        }
        return hit;
    }

    @Test
    void aRareCallIsHitAboutHalfAsOftenAsAllPollsTogether() {
        List<String> hit = crashedCalls(Map.of());
        assertTrue(Collections.frequency(hit, "write") > hit.size() / 4, hit::toString);
    }

    @Test
    void theWeightZeroSwitchesAFaultOff() {
        assertEquals(List.of(), crashedCalls(Map.of("crash", 0.0)));
    }

    @Test
    void aCallThatIsOnItsWayCanBeDelayed() {
        Bench bench = calling(List.of("write"));
        long dueNanos = bench.world.time().nextNanos();
        assertTrue(bench.follow("slow-service n1 3s"));
        assertEquals(dueNanos + Duration.ofSeconds(3).toNanos(), bench.world.time().nextNanos());
    }

    @Test
    void theRecoveryPhaseEndsTheDelayOfACallThatIsOnItsWay() {
        Bench bench = calling(List.of("write"));
        assertTrue(bench.follow("slow-service n1 60s"));
        assertTrue(bench.follow("recovery-phase 10s"));
        assertTrue(bench.world.time().nextNanos() - bench.world.nowNanos() < Duration.ofSeconds(1).toNanos());
    }
}

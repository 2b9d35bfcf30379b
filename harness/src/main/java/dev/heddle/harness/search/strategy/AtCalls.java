package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Pending;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The source of faults between the calls that the application makes to services and servers while it handles commands.
 *
 * <p>A handler that writes twice is vulnerable for the millisecond between the writes, which independently timed faults
 * miss. Most calls are polls and heartbeats, so calls are grouped by their text, and a frequent call is hit no more
 * often than a call made once per command (compare the failure IDs of Gunawi et al., NSDI 2011). A call that was
 * delayed often gets a second fault just before it completes, when other work has overtaken it.
 */
final class AtCalls implements PerturbationSource {
    private final FuzzSettings settings;
    private final FaultSelector selector;
    private final Rng rng;
    private final Map<String, Integer> callsByText = new HashMap<>();

    /** The calls that were hit by a fault and may still be in flight. */
    private final Set<Pending> disturbed = new HashSet<>();

    private double rate;
    private int commands;

    /** Messages from servers have no distinctive text, so only the first few after each command are hit. */
    private int messagesLeft;

    /** The call that was next when the last choice was made. */
    private @Nullable Pending previous;

    /** True while a node that this source crashed is down. */
    private boolean down;

    AtCalls(FuzzSettings settings, FaultSelector selector, double rate, Rng rng) {
        this.selector = selector;
        this.settings = settings;
        this.rate = rate;
        this.rng = rng;
        commands = settings.workload() == Workload.NONE ? 1 : 0;
    }

    @Override
    public void plan(World world, Agenda agenda) {
        if (world.history().current() instanceof Intervention last && last.action() instanceof Command) {
            commands++;
            messagesLeft = Profile.MESSAGES_PER_COMMAND;
        }
        Pending next = world.time().next();
        if (next == null || next == previous || !agenda.hasRoom()) {
            return;
        }
        previous = next;
        if (down) {
            return;
        }
        boolean strikes = countAndDraw(next, world.options().serverFaults().share());
        if (strikes) {
            agenda.addBeforeNextStep(() -> hit(next, world, agenda));
        }
    }

    /** Returns the fault for a call, if one is possible, and plans its repair. */
    private List<ExternalAction> hit(Pending call, World world, Agenda agenda) {
        ExternalAction fault = fault(call, world);
        if (fault == null) {
            return List.of();
        }
        disturbed.add(call);
        rate *= Profile.DECAY;
        down = fault.repair() != null;
        if (down && settings.restarts()) {
            agenda.add(Agenda.later(world.time().nextNanos(), Profile.MOMENT_NANOS.next(rng)), () -> {
                down = false;
                return List.of(fault.repair());
            });
        }
        return List.of(fault);
    }

    /** Counts a step if it is a call, and draws whether a fault strikes just before it. */
    private boolean countAndDraw(Pending next, double serverShare) {
        if (next.caller().isServer()) {
            return false;
        }
        if (next.isServiceExchange()) {
            int equalCalls = callsByText.merge(next.text(), 1, Integer::sum);
            double ofCommands = Math.min(1, (double) commands / equalCalls);
            return rng.chance(disturbed.contains(next) ? Profile.MOSTLY : rate * ofCommands * ofCommands);
        }
        boolean fromServer =
                next instanceof Message message && message.from().isOnServer()
                        && !message.from().requireNode().isService();
        if (!fromServer) {
            return false;
        }
        messagesLeft--;
        if (messagesLeft < 0) {
            return false;
        }
        // These faults all hit the application, so under load they would eat into the servers' share.
        return rng.chance(rate * (1 - serverShare));
    }

    /** Draws one of the selected faults that can hit a call. Returns null if there is none. */
    private @Nullable ExternalAction fault(Pending call, World world) {
        List<Move> moves = new ArrayList<>(selector.select(world).kinds().stream()
                .flatMap(kind -> kind.moves().stream()).filter(move -> settings.allows(move.name())).toList());
        while (!moves.isEmpty() && world.options().serverFaults().share() < 1) {
            Move move = moves.remove(rng.nextInt(moves.size()));
            ExternalAction fault = move.before(call, rng);
            if (fault != null && move.count(world) > 0 && fault.possible(world)) {
                world.history().choseFault(move.name());
                return fault;
            }
        }
        return null;
    }
}

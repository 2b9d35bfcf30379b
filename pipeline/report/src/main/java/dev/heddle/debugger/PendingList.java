package dev.heddle.debugger;

import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.delivery.Timer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Lists all pending events: messages by sender and receiver, then timers, then work inside the nodes. */
final class PendingList {
    private static final Comparator<Endpoint> BY_NODE = Comparator.<Endpoint>comparingInt(
            e -> e.node() == null ? Integer.MAX_VALUE : e.node().index())
            .thenComparing(Endpoint::name);
    private static final Comparator<Channel> BY_ENDS =
            Comparator.comparing(Channel::from, BY_NODE).thenComparing(Channel::to, BY_NODE);
    private static final String INSIDE = "mailboxes and tasks";
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final World world;
    private final List<PendingItem> items = new ArrayList<>();

    private PendingList(World world) {
        this.world = world;
    }

    static List<PendingItem> of(World world) {
        PendingList list = new PendingList(world);
        world.network().channels().stream().sorted(BY_ENDS).forEach(list::messages);
        list.timers();
        list.ready();
        return List.copyOf(list.items);
    }

    private void messages(Channel channel) {
        int first = items.size() + 1;
        for (int i = 0; i < channel.size(); i++) {
            Message message = channel.get(i);
            String blockedReason = obstacle(channel);
            if (blockedReason.isEmpty() && i >= channel.choices()) {
                blockedReason = "behind " + first;
            }
            add(channel.from() + " -> " + channel.to(), (Handover) message.toEvent(), due(message), blockedReason);
        }
    }

    private String obstacle(Channel channel) {
        if (channel.deliverable()) {
            return "";
        }
        Node to = channel.to().node();
        if (to.up()) {
            return "cut off";
        }
        return to.name() + (to.incarnation() == 0 ? " has not booted" : " is down");
    }

    private void timers() {
        List<Timer> timers = new ArrayList<>(world.armed());
        timers.sort(Comparator.comparing(Timer::owner, BY_NODE)
                .thenComparingLong(Timer::deadlineNanos)
                .thenComparing(timer -> timer.toEvent().line()));
        for (Timer timer : timers) {
            String due = world.simulated() ? due(timer) : untimedDue(timer);
            add("timers", (Handover) timer.toEvent(), due, "");
        }
    }

    private String untimedDue(Timer timer) {
        long millis = (timer.deadlineNanos() - world.nowNanos()) / NANOS_PER_MILLI;
        return millis > 0 ? "due in " + millis + " ms" : "due";
    }

    private void ready() {
        for (Pending ready : world.ready()) {
            add(INSIDE, (Handover) ready.toEvent(), due(ready), "");
        }
        for (Pending queued : world.history().created()) {
            if (queued.isQueued() && !world.ready().contains(queued)) {
                add(INSIDE, (Handover) queued.toEvent(), "", "queued behind other tasks");
            }
        }
    }

    /** Returns the delivery time under simulated time, or an empty string under other timing models. */
    private String due(Pending pending) {
        return world.simulated()
                ? "due at " + Form.seconds(SimulatedTime.dueNanos(pending) - World.EPOCH_NANOS)
                : "";
    }

    private void add(String group, Handover event, String note, String blockedReason) {
        items.add(new PendingItem(items.size() + 1, group, event, note, blockedReason));
    }
}

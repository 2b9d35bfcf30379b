package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.NetworkKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending messages between endpoints.
 *
 * <p>Within a node, messages between two actors stay in order and are never lost. Between nodes, a {@code fifo} network
 * preserves order and loses the messages in flight when a connection breaks. A {@code udp} network does not preserve
 * order, and holds messages that are sent to a node that is down or over a cut link. {@linkplain
 * Message#isRetransmitted Retransmitted} messages wait at a cut link too, and are lost only if the cut lasts more than
 * ten seconds.
 */
public final class Network {
    /** The state of a link. A cut link can be healed, a severed link cannot. */
    private enum LinkState {
        UP, CUT, SEVERED
    }

    /** The longest cut after which retransmitted messages still arrive. */
    private static final long RETRANSMISSION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int NOT_COUNTED = -1;

    private final boolean fifo;
    private final LongSupplier clock;
    private final FaultMarks marks;
    /** The time at which each link was last cut. */
    private final long[][] cutNanos;
    /** The state of each link, by the indexes of its nodes. */
    private final LinkState[][] links;
    private final List<Channel> channels = new ArrayList<>();
    private final Impairments impairments;
    private final SlowPeers slowPeers;
    private final List<Channel> active = new ArrayList<>();
    private int cuts;
    private int severed;
    /** The number of messages that can be delivered now, or {@link #NOT_COUNTED} after a change. */
    private int messageCount;

    public Network(NetworkKind kind, int nodes, LongSupplier clock, FaultMarks marks) {
        this.marks = marks;
        this.clock = clock;
        slowPeers = new SlowPeers(clock, marks);
        impairments = new Impairments(clock);
        cutNanos = new long[nodes][nodes];
        fifo = kind == NetworkKind.FIFO;
        links = new LinkState[nodes][nodes];
    }

    void clear() {
        channels.clear();
        impairments.clear();
        slowPeers.clear();
        active.clear();
        messageCount = NOT_COUNTED;
        for (LinkState[] outgoing : links) {
            Arrays.fill(outgoing, LinkState.UP);
        }
        cuts = 0;
        severed = 0;
    }

    /** Returns true if messages between two actors stay in order and are not lost. */
    public boolean keepsOrder() {
        return fifo;
    }

    public Impairments impairments() {
        return impairments;
    }

    public SlowPeers slowPeers() {
        return slowPeers;
    }

    /** Returns the oldest message that can be delivered now, or null. */
    @Nullable
    Message oldest() {
        Message oldest = null;
        for (int c = 0; c < active.size(); c++) {
            Message first = active.get(c).get(0);
            if (oldest == null || first.serial < oldest.serial) {
                oldest = first;
            }
        }
        return oldest;
    }

    /** Returns every channel that was used in this execution, even if it cannot deliver now. */
    public List<Channel> channels() {
        return Collections.unmodifiableList(channels);
    }

    /** Returns the number of channels that can deliver now. */
    public int activeCount() {
        return active.size();
    }

    /** Returns the i-th channel that can deliver now, in an order that is the same in every run. */
    public Channel active(int i) {
        return active.get(i);
    }

    /** Returns the number of messages that can be delivered now. */
    public int messageCount() {
        if (messageCount == NOT_COUNTED) {
            messageCount = fifo ? active.size() : countMessages();
        }
        return messageCount;
    }

    private int countMessages() {
        int total = 0;
        for (int c = 0; c < active.size(); c++) {
            total += active.get(c).choices();
        }
        return total;
    }

    /** Returns the i-th message that can be delivered now, in an order that is the same in every run. */
    public Message message(int i) {
        if (fifo) {
            return active.get(i).get(0);
        }
        int c = 0;
        int left = i;
        while (left >= active.get(c).choices()) {
            left -= active.get(c).choices();
            c++;
        }
        return active.get(c).get(left);
    }

    /** Returns the number of links that are cut, including severed ones. */
    public int cuts() {
        return cuts;
    }

    /** Returns the number of links that are severed. */
    public int severed() {
        return severed;
    }

    /** Returns true if messages from one node do not reach the other. */
    public boolean isCut(Node from, Node to) {
        return links[from.index()][to.index()] != LinkState.UP;
    }

    /** Returns true if the link is permanently cut. */
    public boolean isSevered(Node from, Node to) {
        return links[from.index()][to.index()] == LinkState.SEVERED;
    }

    /** Returns true if the link is cut and can be healed. */
    public boolean isHealable(Node from, Node to) {
        return isCut(from, to) && !isSevered(from, to);
    }

    /** Returns true if a node has sent a message to another node in this execution. */
    public boolean wasUsed() {
        return channels.stream().anyMatch(channel -> channel.crossing() && channel.from().node() != null);
    }

    /** Returns true if a message to or from a service can be delivered. */
    public boolean hasServiceTraffic() {
        return active.stream().anyMatch(channel -> channel.to().requireNode().isService()
                || (channel.from().node() != null && channel.from().node().isService()));
    }

    /** Adds a message to its channel, or drops it if the connection is broken. */
    void add(Message message) {
        Channel channel = channel(message.from(), message.to());
        message.join(channel.occurrences);
        if (!channel.used) {
            channel.used = true;
            channels.add(channel);
        }
        boolean blocked = blocked(channel);
        if (blocked && lostAtOnce(channel, message)) {
            reportLoss(message);
            return;
        }
        channel.add(message);
        messageCount = NOT_COUNTED;
        if (channel.activeIndex < 0 && !blocked) {
            activate(channel);
        }
    }

    /** Removes a pending message. */
    public void remove(Message message) {
        Channel channel = channelOf(message);
        channel.remove(message);
        messageCount = NOT_COUNTED;
        if (channel.size() == 0) {
            deactivate(channel);
        }
    }

    private static Channel channelOf(Message pending) {
        return Objects.requireNonNull(pending.channel, "the message is not pending");
    }

    /** Replaces a pending message with another in the same position. */
    void replace(Message message, Message other) {
        Channel channel = channelOf(message);
        other.join(channel.occurrences);
        other.serial = message.serial;
        other.operation = message.operation;
        channel.replace(message, other);
    }

    /** Cuts the link from one node to another. */
    public void cut(Node from, Node to) {
        if (from != to && !isCut(from, to)) {
            links[from.index()][to.index()] = LinkState.CUT;
            cuts++;
            from.host().loseContact();
            to.host().loseContact();
            marks.disruptLink(from, to);
            marks.renewWhile(to, FaultMarks.harmToLink(from, to), () -> isCut(from, to));
            cutNanos[from.index()][to.index()] = clock.getAsLong();
            lose(from.index(), to.index(), message -> !message.isRetransmitted());
        }
    }

    /** Permanently cuts the link from one node to another. */
    public void sever(Node from, Node to) {
        cut(from, to);
        if (isHealable(from, to)) {
            links[from.index()][to.index()] = LinkState.SEVERED;
            severed++;
        }
    }

    /** Heals the link from one node to another, unless it is severed. */
    public void heal(Node from, Node to) {
        heal(from.index(), to.index());
    }

    private void heal(int from, int to) {
        if (links[from][to] == LinkState.CUT) {
            links[from][to] = LinkState.UP;
            cuts--;
            boolean timedOut = clock.getAsLong() - cutNanos[from][to] > RETRANSMISSION_NANOS;
            lose(from, to, message -> timedOut);
        }
    }

    /** Heals every link that is not severed. */
    public void healAll() {
        for (int from = 0; from < links.length; from++) {
            for (int to = 0; to < links.length; to++) {
                heal(from, to);
            }
        }
    }

    /** Drops the messages in flight from one node to another on a {@code fifo} network. */
    public void breakConnection(Node from, Node to) {
        lose(from.index(), to.index(), message -> true);
    }

    private void lose(int from, int to, Predicate<Message> selected) {
        List<Message> lost = new ArrayList<>();
        if (fifo) {
            for (Channel channel : channels) {
                if (channel.size() > 0 && usesLink(channel, from, to)) {
                    channel.discard(message -> !message.lossless() && selected.test(message), lost);
                }
            }
        }
        refresh();
        lost.forEach(this::reportLoss);
    }

    private static boolean usesLink(Channel channel, int from, int to) {
        Node sender = channel.from().node();
        return channel.crossing() && sender != null && sender.index() == from
                && channel.to().requireNode().index() == to;
    }

    /**
     * Removes the messages lost in a crash: those within the node, and on a {@code fifo} network those in flight to
     * it. On a {@code udp} network other messages wait for the next incarnation, unless they are lossless.
     */
    void crashed(Node node) {
        List<Message> lost = new ArrayList<>();
        for (Channel channel : channels) {
            if (channel.to().node() == node && channel.size() > 0) {
                channel.discard(message -> fifo || !channel.crossing() || message.lossless(), lost);
            }
        }
        refresh();
        lost.forEach(this::reportLoss);
    }

    private void reportLoss(Message message) {
        marks.lose(message);
        message.lost();
    }

    /** Updates the set of deliverable channels after nodes or cuts change. */
    public void refresh() {
        messageCount = NOT_COUNTED;
        for (Channel c : channels) {
            boolean deliverable = c.size() > 0 && !blocked(c);
            if (deliverable && c.activeIndex < 0) {
                activate(c);
            } else if (!deliverable && c.activeIndex >= 0) {
                deactivate(c);
            }
        }
    }

    void assertConsistent() {
        assert cuts == countLinks(state -> state != LinkState.UP) : "the count of cut links is wrong";
        assert severed == countLinks(state -> state == LinkState.SEVERED) : "the count of severed links is wrong";
        for (int i = 0; i < active.size(); i++) {
            assert active.get(i).activeIndex == i : "a channel's index does not match its position in the active list";
            assert active.get(i).size() > 0 && !blocked(active.get(i)) : "an active channel is empty or blocked";
        }
        assert channels.stream().filter(channel -> channel.size() > 0 && !blocked(channel)).count() == active.size()
                : "a channel with a deliverable message is missing from the active list";
    }

    private long countLinks(Predicate<LinkState> wanted) {
        return Arrays.stream(links).flatMap(Arrays::stream).filter(wanted).count();
    }

    /** Caps the arrival time of all pending messages. */
    void dueBy(long nanos) {
        for (Channel c : channels) {
            for (int i = 0; i < c.size(); i++) {
                c.get(i).dueNanos = Math.min(c.get(i).dueNanos, nanos);
            }
        }
    }

    /** Returns the channel between two endpoints. Creates it if it does not exist. */
    Channel channel(Endpoint from, Endpoint to) {
        Channel channel = from.channelTo(to);
        if (channel == null) {
            channel = new Channel(from, to, fifo || from.node() == to.node());
            from.connect(channel);
        }
        return channel;
    }

    /** Returns true if a message that is sent on a blocked channel is lost, instead of waiting there. */
    private boolean lostAtOnce(Channel channel, Message message) {
        if (message.lossless() || message.isRetransmitted()) {
            return !channel.to().requireNode().up();
        }
        return fifo || cutOff(channel);
    }

    private boolean blocked(Channel c) {
        return !c.to().requireNode().up() || cutOff(c);
    }

    private boolean cutOff(Channel c) {
        return cuts > 0 && c.from().node() != null && c.crossing() && isCut(c.from().node(), c.to().requireNode());
    }

    private void activate(Channel channel) {
        channel.activeIndex = active.size();
        active.add(channel);
    }

    private void deactivate(Channel channel) {
        if (channel.activeIndex < 0) {
            return;
        }
        Channel last = active.removeLast();
        if (last != channel) {
            active.set(channel.activeIndex, last);
            last.activeIndex = channel.activeIndex;
        }
        channel.activeIndex = -1;
    }
}

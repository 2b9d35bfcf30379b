package dev.heddle.akka.cluster;

import akka.actor.ActorCell;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.FSM;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.dispatch.Envelope;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Stall;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.system.cluster.UniqueActor;
import dev.heddle.system.defect.ClusterEvent;
import dev.heddle.system.defect.ClusterHistory;
import dev.heddle.system.defect.MemberHistory;
import dev.heddle.system.defect.MemberState;
import dev.heddle.system.defect.SingletonStart;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The recorder of one clustered actor system's part in the history by which known defects are recognized. */
public final class MemberRecorder implements MemberHistory.Probe {
    private static final String STABLE_AFTER = "cluster.split-brain-resolver.stable-after";
    private static final String REMOVAL_MARGIN = "cluster.down-removal-margin";
    /** The default of {@code stable-after}, for versions without the split-brain resolver. */
    private static final Duration DEFAULT_STABLE_AFTER = Duration.ofSeconds(20);
    /** The messages at which a manager asks again for a lease that it has lost: at once, or when its singleton ends. */
    private static final Set<String> LOST_LEASE = Set.of("LeaseLost", "Terminated");

    /** The prefix of the names of a shard's own children, which are not entities. */
    private static final String SHARD_HELPERS = "RememberEntities";

    private final Cluster cluster;
    private final Node node;
    private final ClusterHistory history;
    private final Function<Address, String> names;
    private final MemberHistory member;
    /** True if the member has joined itself, and so was not admitted by another. */
    private boolean formedCluster;
    /** True if the member was down when its cluster extension stopped, after which its status is "removed". */
    private boolean leftAsDown;
    /** The message at which each singleton's manager has begun to ask for its lease, by the manager's path. */
    private final Map<String, Envelope> leaseTriggers = new HashMap<>();

    /** @param names returns the name of the node at an address */
    public MemberRecorder(ActorSystem system, Node node, ClusterHistory history, Function<Address, String> names) {
        cluster = Cluster.get(system);
        this.node = node;
        this.history = history;
        this.names = names;
        member = new MemberHistory(
                new MemberHistory.Identity(node.name(), MemberList.dataCenter(system), uid()),
                timeouts(system.settings().config().getConfig("akka")), this);
        history.add(member);
        if (!cluster.settings().SeedNodes().isEmpty()) {
            history.add(new ClusterEvent.SeeksCluster());
        }
    }

    private static MemberHistory.Timeouts timeouts(Config library) {
        Duration stableAfter = library.hasPath(STABLE_AFTER) ? library.getDuration(STABLE_AFTER) : DEFAULT_STABLE_AFTER;
        boolean hasMargin = !library.getString(REMOVAL_MARGIN).equalsIgnoreCase("off")
                && !library.getDuration(REMOVAL_MARGIN).isZero();
        return new MemberHistory.Timeouts(stableAfter, hasMargin ? library.getDuration(REMOVAL_MARGIN) : stableAfter);
    }

    private long uid() {
        return cluster.selfUniqueAddress().longUid();
    }

    /** Records a decision of the split-brain resolver, which is about to down the given members. */
    public void decided(Object resolver, Object decision, scala.collection.Iterable<?> downed) {
        history.add(Resolvers.decision(resolver, decision, downed, history.nowNanos()));
    }

    /** Records that the member asks to join the cluster at an address. */
    public void joins(Address address) {
        boolean usesSeedNodes = !cluster.settings().SeedNodes().isEmpty();
        formedCluster = address.equals(cluster.selfAddress());
        history.add(formedCluster ? new ClusterEvent.Formed() : new ClusterEvent.SeeksCluster());
        if (usesSeedNodes && formedCluster) {
            history.seedFormedCluster(member);
        }
    }

    /** Records that the member, as the leader, moves a {@link Member} to {@code Up}. */
    public void promotes(Object promoted) {
        history.add(new ClusterEvent.Formed());
        if (!formedCluster && ((Member) promoted).uniqueAddress().longUid() == uid()) {
            history.joinerPromotedItself(member);
        }
    }

    /** Records a singleton or an entity, which its parent is creating in the current handler. */
    public void started(UniqueActor.Kind kind, ActorCell actor, ActorCell parent) {
        if (kind == UniqueActor.Kind.ENTITY) {
            entityStarted(actor, parent);
            return;
        }
        singletonStarted(actor, parent);
    }

    private void entityStarted(ActorCell entity, ActorCell shard) {
        String path = ActorHost.pathOf(entity);
        if (!entity.self().path().name().startsWith(SHARD_HELPERS)) {
            String coordinator = shard.parent().path().toStringWithoutAddress() + "Coordinator/singleton";
            history.entityStarted(member, path, coordinator, () -> !entity.isTerminated());
        }
    }

    private void singletonStarted(ActorCell singleton, ActorCell manager) {
        String path = ActorHost.pathOf(singleton);
        Envelope trigger = manager.currentMessage();
        Envelope beforeLease = leaseTriggers.remove(ActorHost.pathOf(manager));
        if (LOST_LEASE.contains(kindOf(beforeLease))) {
            history.add(new ClusterEvent.LeaseRegained(path));
        } else if (beforeLease != null) {
            // The lease does not prevent an early start: a manager releases it before its singleton has stopped.
            trigger = beforeLease;
        }
        history.singletonStarted(member, path, reasonIn(trigger), () -> !singleton.isTerminated());
    }

    /** Records that a singleton's manager asks for its lease in the current handler. */
    public void asksForLease(ActorCell manager) {
        Envelope handled = manager.currentMessage();
        boolean isRetry = handled != null && handled.message() instanceof FSM.Timer timer
                && timer.name().equals("lease-retry");
        if (!isRetry) {
            leaseTriggers.put(ActorHost.pathOf(manager), handled);
        }
    }

    /** Records a singleton's proxy that is being created. */
    public void proxyStarted(ActorCell proxy) {
        history.add(new ClusterEvent.ProxyStart(member, path -> SingletonProxies.hasGivenUpOn(proxy, path),
                uid -> SingletonProxies.takesForOldest(proxy, uid)));
    }

    /** Returns the simple name of a message's class, which is in a module that may be missing. */
    private static String kindOf(Envelope handled) {
        return handled == null ? "" : handled.message().getClass().getSimpleName();
    }

    /** @param handled null if the manager is not in a handler */
    private SingletonStart.Reason reasonIn(Envelope handled) {
        return switch (kindOf(handled)) {
            case "HandOverDone$" -> new SingletonStart.HandedOver(names.apply(handled.sender().path().address()));
            case "InitialOldestState" -> new SingletonStart.OldestOnArrival();
            default -> new SingletonStart.OtherReason();
        };
    }

    /** Records that a replicator is about to merge data into one of its envelopes. */
    public void merges(Object local, Object incoming) {
        if (DataEnvelopes.isPrunedByDelta(local, incoming)) {
            history.add(new ClusterEvent.PrunedByDelta());
            StepNotes.note(Note.Kind.LOSS, () -> Clause.of("drops the entries of a node that has been pruned"));
        }
    }

    /** Records that the cluster extension is stopping. */
    public void left() {
        member.left(history.nowNanos());
        leftAsDown = wasDowned();
    }

    /** Returns true if the member has learned that it is down. */
    public boolean wasDowned() {
        return leftAsDown || cluster.selfMember().status() == MemberStatus.down();
    }

    /** Records that the process has crashed or exited. */
    public void exited() {
        member.exited(history.nowNanos());
    }

    @Override
    public MemberState state() {
        Set<Long> known = new HashSet<>();
        MemberState.OwnStatus status = MemberState.OwnStatus.OUTSIDE;
        for (Member other : cluster.state().getMembers()) {
            known.add(other.uniqueAddress().longUid());
            if (other.uniqueAddress().longUid() == uid()) {
                status = ownStatus(other.status());
            }
        }
        return new MemberState(status, known);
    }

    private static MemberState.OwnStatus ownStatus(MemberStatus status) {
        if (status == MemberStatus.joining() || status == MemberStatus.weaklyUp()) {
            return MemberState.OwnStatus.JOINING;
        }
        return status == MemberStatus.up() ? MemberState.OwnStatus.UP : MemberState.OwnStatus.LEAVING;
    }

    @Override
    public List<Stall> stalls() {
        return node.stalls();
    }
}

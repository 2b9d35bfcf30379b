package dev.heddle.akka.cluster;

import akka.actor.ActorCell;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.dispatch.Envelope;
import com.typesafe.config.Config;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Stall;
import dev.heddle.system.cluster.UniqueActor;
import dev.heddle.system.defect.ClusterHistory;
import dev.heddle.system.defect.MemberHistory;
import dev.heddle.system.defect.MemberState;
import dev.heddle.system.defect.SingletonStart;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The recorder of one clustered actor system's part in the history by which known defects are recognized. */
public final class MemberRecorder implements MemberHistory.Probe {
    private static final String STABLE_AFTER = "cluster.split-brain-resolver.stable-after";
    private static final String REMOVAL_MARGIN = "cluster.down-removal-margin";
    /** The default of {@code stable-after}, for versions without the split-brain resolver. */
    private static final Duration DEFAULT_STABLE_AFTER = Duration.ofSeconds(20);

    private final Cluster cluster;
    private final Node node;
    private final ClusterHistory history;
    private final Function<Address, String> names;
    private final MemberHistory member;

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
        if (usesSeedNodes && address.equals(cluster.selfAddress())) {
            history.seedFormedCluster(member);
        }
    }

    /** Records a singleton or an entity, which its parent is creating in the current handler. */
    public void started(UniqueActor.Kind kind, ActorCell actor, ActorCell parent) {
        if (kind == UniqueActor.Kind.ENTITY) {
            member.startsEntity();
            return;
        }
        history.singletonStarted(member, actor.self().path().toStringWithoutAddress(),
                reasonIn(parent.currentMessage()), () -> !actor.isTerminated());
    }

    /** @param handled null if the manager is not in a handler */
    private SingletonStart.Reason reasonIn(Envelope handled) {
        // The classes of these messages are in a module that may be missing.
        String message = handled == null ? "" : handled.message().getClass().getSimpleName();
        return switch (message) {
            case "HandOverDone$" -> new SingletonStart.HandedOver(names.apply(handled.sender().path().address()));
            case "InitialOldestState" -> new SingletonStart.OldestOnArrival();
            default -> new SingletonStart.OtherReason();
        };
    }

    /** Records that the cluster extension is stopping. */
    public void left() {
        member.left(history.nowNanos());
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
        if (status == MemberStatus.joining()) {
            return MemberState.OwnStatus.JOINING;
        }
        boolean isUp = status == MemberStatus.up() || status == MemberStatus.weaklyUp();
        return isUp ? MemberState.OwnStatus.UP : MemberState.OwnStatus.LEAVING;
    }

    @Override
    public List<Stall> stalls() {
        return node.stalls();
    }
}

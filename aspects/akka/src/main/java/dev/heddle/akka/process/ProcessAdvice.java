package dev.heddle.akka.process;

import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.actor.Address;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.UniqueAddress;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.cluster.ConfigResults;
import dev.heddle.akka.cluster.MemberRecorder;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.system.reflection.Internals;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The methods called by the advice on cluster processes. They have no effect on other actor systems. */
public final class ProcessAdvice {
    private ProcessAdvice() {}

    /** Returns the configuration for a new actor system, with the node's address. */
    public static Config config(ClassLoader loader, Config applicationConfig, String name) {
        NodeHost host = NodeHost.running();
        return host == null ? applicationConfig : host.systems.claimAddress(loader, applicationConfig, name);
    }

    /** Called after an actor system has started. */
    public static void afterSystemStart(ActorSystemImpl system) {
        if (ActorHost.current() instanceof RemotingHost host) {
            host.created(system);
        }
    }

    /** Starts Heddle's replacement for a Cluster Bootstrap extension. Returns false if the extension must start. */
    public static boolean tryBootstrap(Object extension) {
        Field system = Stream.of(extension.getClass().getDeclaredFields())
                .filter(field -> ActorSystem.class.isAssignableFrom(field.getType())).findFirst().orElseThrow();
        NodeHost host = NodeHost.running();
        return host != null && host.tryBootstrap((ActorSystem) Internals.read(extension, system.getName()));
    }

    /** Called when the split-brain resolver removes members from the cluster. */
    public static void onDowning(Object resolver, Object decision, scala.collection.Iterable<UniqueAddress> members) {
        if (NodeHost.running() != null) {
            List<Address> addresses = new ArrayList<>();
            members.foreach(member -> addresses.add(member.address()));
            NodeHost.running().recordDowning(decision.toString(), addresses);
        }
        recorder().ifPresent(recorder -> recorder.decided(resolver, decision, members));
    }

    /** Called before a member asks to join the cluster at an address, which may be its own. */
    public static void beforeJoin(Address address) {
        recorder().ifPresent(recorder -> recorder.joins(address));
    }

    /** Called before the leader moves a member to {@code Up}. */
    public static void beforePromotion(Object member) {
        recorder().ifPresent(recorder -> recorder.promotes(member));
    }

    /** Called before the running manager of a singleton asks for its lease. */
    public static void beforeSingletonLease() {
        recorder().ifPresent(recorder -> recorder.asksForLease(Activity.current().actor().cell()));
    }

    /** Called before a replicator merges data into one of its envelopes. */
    public static void beforeMerge(Object local, Object incoming) {
        recorder().ifPresent(recorder -> recorder.merges(local, incoming));
    }

    /** Called before the cluster extension stops. */
    public static void beforeClusterStops(Object extension) {
        recorder(((Cluster) extension).system()).ifPresent(MemberRecorder::left);
    }

    /** Returns the recorder for the running actor, as a process may have several clustered systems. */
    private static Optional<MemberRecorder> recorder() {
        return Optional.ofNullable(Activity.current()).map(Activity::actor)
                .flatMap(actor -> recorder(actor.cell().system()));
    }

    private static Optional<MemberRecorder> recorder(ActorSystem system) {
        return Optional.ofNullable(NodeHost.running()).flatMap(host -> host.recorder(system));
    }

    /** Returns the configuration cache of the running node, or null. */
    public static ConfigResults configResults() {
        return NodeHost.running() == null ? null : NodeHost.running().systems.configResults();
    }

    /** Called after a typed actor was started with {@code systemActorOf}, by Akka or by the application. */
    public static void afterSystemActorOf(Object actor) {
        if (NodeHost.running() != null && isCalledByApplication()) {
            NodeHost.running().startedActor(Adapter.toClassic((akka.actor.typed.ActorRef<?>) actor));
        }
    }

    private static boolean isCalledByApplication() {
        return StackWalker.getInstance().walk(frames -> frames
                .dropWhile(frame -> !frame.getMethodName().equals("systemActorOf"))
                .dropWhile(frame -> frame.getMethodName().startsWith("systemActorOf"))
                .findFirst().filter(caller -> ApplicationCode.contains(caller.getClassName())).isPresent());
    }
}

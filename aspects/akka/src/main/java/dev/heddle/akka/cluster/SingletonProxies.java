package dev.heddle.akka.cluster;

import akka.actor.Actor;
import akka.actor.ActorCell;
import akka.cluster.Member;
import dev.heddle.system.reflection.Internals;
import java.util.List;
import java.util.stream.Stream;
import scala.Option;

/** Access to the state of a {@code ClusterSingletonProxy}, whose module may be missing from the classpath. */
final class SingletonProxies {
    private SingletonProxies() {}

    /** Returns true if a proxy serves the singleton with the given path, has lost it, and does not look for it. */
    static boolean hasGivenUpOn(ActorCell cell, String singleton) {
        Actor proxy = cell.actor();
        if (proxy == null || cell.isTerminated()) {
            return false;
        }
        if (!elements((String[]) Internals.read(proxy, "singletonPath")).equals(elements(singleton.split("/")))) {
            return false;
        }
        boolean knowsOldest = ((scala.collection.Iterable<?>) Internals.read(proxy, "membersByAge")).nonEmpty();
        return knowsOldest && isEmpty(proxy, "singleton") && isEmpty(proxy, "identifyTimer");
    }

    /** Returns true if a proxy expects its singleton on the member with the given uid. */
    static boolean takesForOldest(ActorCell cell, long uid) {
        Actor proxy = cell.actor();
        if (proxy == null) {
            return false;
        }
        Option<?> oldest = ((scala.collection.Iterable<?>) Internals.read(proxy, "membersByAge")).headOption();
        return oldest.nonEmpty() && ((Member) oldest.get()).uniqueAddress().longUid() == uid;
    }

    private static List<String> elements(String[] path) {
        return Stream.of(path).filter(element -> !element.isEmpty()).toList();
    }

    private static boolean isEmpty(Actor proxy, String field) {
        return ((Option<?>) Internals.read(proxy, field)).isEmpty();
    }
}

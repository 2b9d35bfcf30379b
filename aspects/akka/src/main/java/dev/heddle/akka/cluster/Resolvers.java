package dev.heddle.akka.cluster;

import akka.cluster.Member;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.SplitBrainResolverBase;
import dev.heddle.system.defect.ResolverDecision;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/** Reads the state of the split-brain resolver. Akka before 2.6.6 lacks it, so no other class names its types. */
final class Resolvers {
    private Resolvers() {}

    /** Returns the decision that a resolver is taking at a simulated time. */
    static ResolverDecision decision(Object actor, Object decision, scala.collection.Iterable<?> downed, long nanos) {
        SplitBrainResolverBase resolver = (SplitBrainResolverBase) actor;
        DowningStrategy strategy = resolver.strategy();
        return new ResolverDecision(nanos, resolver.selfUniqueAddress().longUid(),
                ((DowningStrategy.Decision) decision).isIndirectlyConnected(),
                toSet(strategy.members(), Resolvers::uid),
                toSet(downed, address -> ((UniqueAddress) address).longUid()),
                toSet(strategy.reachability().records(), Resolvers::report));
    }

    private static long uid(Member member) {
        return member.uniqueAddress().longUid();
    }

    private static ResolverDecision.Report report(Reachability.Record record) {
        return new ResolverDecision.Report(record.observer().longUid(), record.subject().longUid());
    }

    private static <A, B> Set<B> toSet(scala.collection.Iterable<A> elements, Function<A, B> mapping) {
        Set<B> mapped = new HashSet<>();
        elements.foreach(element -> mapped.add(mapping.apply(element)));
        return mapped;
    }
}

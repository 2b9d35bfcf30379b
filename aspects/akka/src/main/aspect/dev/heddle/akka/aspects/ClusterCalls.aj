package dev.heddle.akka.aspects;

import akka.actor.Address;
import akka.cluster.UniqueAddress;
import com.typesafe.config.Config;
import dev.heddle.akka.cluster.ConfigResults;
import dev.heddle.akka.process.ProcessAdvice;
import dev.heddle.loading.Advises;
import scala.collection.immutable.Set;

/**
 * Advice that caches results of Akka Cluster's configuration checks, records joins, downings and departures, and
 * replaces Cluster Bootstrap.
 */
public aspect ClusterCalls {
    @Advises(value = "akka.cluster.JoinConfigCompatChecker$", method = "removeSensitiveKeys")
    Object around(Config config) :
            execution(* akka.cluster.JoinConfigCompatChecker*.removeSensitiveKeys(Config, ..)) && args(config, ..) {
        ConfigResults known = ProcessAdvice.configResults();
        return known == null ? proceed(config) : known.keys(config, () -> proceed(config));
    }

    @Advises(value = "akka.cluster.JoinConfigCompatChecker$", method = "filterWithKeys")
    Object around(Object keys, Config config) :
            execution(* akka.cluster.JoinConfigCompatChecker*.filterWithKeys(..)) && args(keys, config) {
        ConfigResults known = ProcessAdvice.configResults();
        return known == null ? proceed(keys, config) : known.filtered(keys, config, () -> proceed(keys, config));
    }

    @Advises(value = "akka.cluster.sbr.SplitBrainResolverBase", method = "observeDecision")
    before(Object resolver, Object decision, Set<UniqueAddress> members) :
            execution(void akka.cluster.sbr..*.observeDecision(..)) && this(resolver) && args(decision, members, ..) {
        ProcessAdvice.onDowning(resolver, decision, members);
    }

    @Advises(value = "akka.cluster.ClusterCoreDaemon", method = "join")
    before(Address address) : execution(void akka.cluster.ClusterCoreDaemon.join(Address)) && args(address) {
        ProcessAdvice.beforeJoin(address);
    }

    @Advises(value = "akka.cluster.Member", method = "copyUp")
    before(Object member) : execution(* akka.cluster.Member.copyUp(int)) && this(member) {
        ProcessAdvice.beforePromotion(member);
    }

    @Advises(value = "akka.cluster.singleton.ClusterSingletonManager", method = "tryAcquireLease", optional = true)
    before() : execution(* akka.cluster.singleton.ClusterSingletonManage*.tryAcquireLease()) {
        ProcessAdvice.beforeSingletonLease();
    }

    @Advises(value = "akka.cluster.Cluster", method = "shutdown")
    before(Object cluster) : execution(void akka.cluster.Cluster.shutdown()) && this(cluster) {
        ProcessAdvice.beforeClusterStops(cluster);
    }

    @Advises(value = "akka.cluster.ddata.Replicator$Internal$DataEnvelope", method = "merge", optional = true)
    before(Object local, Object incoming) :
            execution(* akka.cluster.ddata..*DataEnvelope.merge(*)) && this(local) && args(incoming) {
        ProcessAdvice.beforeMerge(local, incoming);
    }

    @Advises(value = "akka.management.cluster.bootstrap.ClusterBootstrap", method = "start")
    void around(Object extension) :
            execution(void akka.management.cluster.bootstrap.ClusterBootstra*.start()) && this(extension) {
        boolean replaced = ProcessAdvice.tryBootstrap(extension);
        if (!replaced) {
            proceed(extension);
        }
    }
}

package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/** The singleton proxy's failure to look for the instance that a manager starts after it has regained its lease. */
final class ProxyMissesRegainedLease implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("pekko-lease",
                "a singleton lost its lease, regained it and started again on the same node, but its proxies never"
                        + " look for the new instance",
                "use the resolver's lease-majority strategy in place of the singleton's lease",
                "docs/upstream/pekko-lease.md");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return history.events(ClusterEvent.LeaseRegained.class)
                .anyMatch(regained -> history.events(ClusterEvent.ProxyStart.class)
                        .filter(proxy -> proxy.member().isActive())
                        .anyMatch(proxy -> proxy.hasGivenUpOn().test(regained.singleton())));
    }
}

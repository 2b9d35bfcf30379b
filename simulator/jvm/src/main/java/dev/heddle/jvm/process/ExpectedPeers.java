package dev.heddle.jvm.process;

import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The peers that a process has tried to reach before they were part of the simulation. */
public final class ExpectedPeers {
    /** The simulated time within which a missing peer has to appear; see {@link #expect}. */
    private static final long PEER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final SimulatedProcess process;
    private final Map<String, PeerCheck> peerChecks = new LinkedHashMap<>();

    private ExpectedPeers(SimulatedProcess process) {
        this.process = process;
    }

    public static ExpectedPeers of(SimulatedProcess process) {
        return process.singleton(ExpectedPeers.class.getName(), () -> new ExpectedPeers(process));
    }

    /**
     * Called when the running code has tried to reach a peer that is not in the simulation, such as a real
     * database. A node that is still starting may turn out to be that peer, so an attempt by a process that runs alone
     * is {@linkplain Denials#deny blocked} only after some time, and only if no fault explains it.
     *
     * @param action the attempt, such as "connected to db:5432"
     * @param appeared returns true if the peer now exists
     */
    public void expect(String action, BooleanSupplier appeared) {
        String remedy = "add the peer to the scenario, as a process or a service, such as Postgres.at(url)"
                + " or Kafka.at(address); see docs/guides/dependencies.md";
        if (!process.hasPeers()) {
            Denials.deny(action, "put the connection behind an interface, and give the application an"
                    + " in-memory implementation");
        } else if (!peerChecks.containsKey(action)) {
            Port port = process.jvm().port();
            port.contacts().seeksPeer(process.node());
            Runnable denial = process.prepareDenial(action, remedy);
            Runnable check = () -> {
                if (!port.excuses().isAffected(process.node()) && !appeared.getAsBoolean()) {
                    denial.run();
                }
            };
            peerChecks.put(action, new PeerCheck(appeared, check));
            port.arm(new EnvironmentTimer(process.node(), "peer-check", port.nowNanos() + PEER_NANOS, check));
        }
    }

    /** Blocks attempts to reach {@linkplain #expect peers} that are still missing, without waiting any longer. */
    public void denyMissing() {
        peerChecks.values().forEach(peer -> peer.denial.run());
    }

    /** Returns the first {@linkplain #expect attempt} to reach a peer that is still missing. */
    public Optional<String> firstMissing() {
        return peerChecks.keySet().stream().filter(action -> !peerChecks.get(action).appeared.getAsBoolean())
                .findFirst();
    }

    private record PeerCheck(BooleanSupplier appeared, Runnable denial) {}
}

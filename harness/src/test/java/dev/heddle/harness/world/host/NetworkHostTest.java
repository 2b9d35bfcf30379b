package dev.heddle.harness.world.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.harness.world.host.NetworkHost.DnsFailure;
import org.junit.jupiter.api.Test;

class NetworkHostTest {
    @Test
    void aFailureOfDnsBeginsWithTheNextLookup() {
        NetworkHost host = new NetworkHost();
        host.breakDns(DnsFailure.TIMEOUT, 10);
        assertEquals(DnsFailure.TIMEOUT, host.looksUp(1_000));
        assertEquals(DnsFailure.TIMEOUT, host.looksUp(1_009));
        assertEquals(1_010, host.dnsFailsUntilNanos());
        assertNull(host.looksUp(1_010));
    }
}

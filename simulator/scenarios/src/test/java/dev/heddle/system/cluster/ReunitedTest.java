package dev.heddle.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReunitedTest {
    @Test
    void theEvidenceShowsThatANodeIsNotRunning() {
        assertEquals(List.of(ClusterView.MEMBERS, "notRunning"), Reunited.violation("n1", null, 3).evidence().values());
    }
}

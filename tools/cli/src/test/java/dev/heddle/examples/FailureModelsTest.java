package dev.heddle.examples;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.schedule.Timing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies the claims in examples/protocols/failure-models/README.md. */
class FailureModelsTest {
    private static final String TARGET = "failure-models";

    @Test
    @Tag("long")
    void independentReplicasAreNotLinearizableEvenWithoutFaults() {
        Bundled.of(TARGET, "local").withFaults().isFoundAndBecomes("linearizability", 0, 5, 200);
    }

    @Test
    @Tag("long")
    void unsyncedWritesAreLost() {
        Bundled.of(TARGET, "no-sync").isFoundAndBecomes("linearizability", 0, 8, 1_000);
    }

    @Test
    @Tag("long")
    void sequencerDoesNotToleratePartitions() {
        Bundled.of(TARGET).with("protocol", "sequencer").withFaults(PartitionFault.KIND)
                .isFoundAndBecomes("linearizability", 0, 8, 500);
    }

    @Test
    @Tag("long")
    void majorityDoesNotTolerateRecoveries() {
        Bundled.of(TARGET).with("protocol", "majority").withFaults(Crash.KIND)
                .isFoundAndBecomes("linearizability", 0, 8, 1_000);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"sequencer", "majority", "durable", "checksums"})
    void eachProtocolToleratesItsDeclaredFaults(String protocol) {
        Bundled.of(TARGET).with("protocol", protocol).isSilent(300);
    }

    @Test
    @Tag("long")
    void aCrashAfterACopyWasSentDoesNotLoseItsCounter() {
        Bundled.of(TARGET).in(Timing.ASYNCHRONOUS).allows("boot n1", "boot n2", "boot n3",
                "command c1 -> n1 Write[value=\"v1\"]", "deliver c1 -> n1 Write[value=\"v1\"] #1",
                "deliver n1 -> n1 Query[start=1, number=1] #1",
                "deliver n1 -> n2 Query[start=1, number=1] #1",
                "deliver n1 -> n3 Query[start=1, number=1] #1",
                "deliver n1 -> n1 Holding[start=1, number=1, counter=0, writer=, value=nothing] #1",
                "deliver n2 -> n1 Holding[start=1, number=1, counter=0, writer=, value=nothing] #1",
                "deliver n3 -> n1 Holding[start=1, number=1, counter=0, writer=, value=nothing] #1",
                "crash n1", "recover n1", "command c1 -> n1 Read[]", "deliver c1 -> n1 Read[] #1",
                "deliver n1 -> n1 Query[start=2, number=1] #1",
                "deliver n1 -> n1 Holding[start=2, number=1, counter=1, writer=n1, value=v1] #1");
    }

    @Test
    @Tag("slow")
    void savedSchedulesReplay() throws Exception {
        Bundled.keptSchedulesReplay("examples/protocols/failure-models");
    }
}

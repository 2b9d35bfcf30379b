package dev.heddle.examples.consensus;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.junit.HeddleTest;

/** Each adapter gets its library to serve the workload. The scoreboard searches for the libraries' bugs. */
class AdaptersTest {
    @HeddleTest(targetOptions = "operator=yes", executions = 10)
    Scenario microRaft(Setup setup) {
        return new MicroRaftList().scenario(setup);
    }

    @HeddleTest(withoutFaults = true, executions = 2, settings = "skipProperties=term-survives-restart")
    Scenario jGroupsRaft(Setup setup) {
        return new JGroupsRaftList().scenario(setup);
    }

    @HeddleTest(withoutFaults = true, executions = 1)
    Scenario ratis(Setup setup) {
        return new RatisList().scenario(setup);
    }

    @HeddleTest(targetOptions = "timers=wheel", executions = 3)
    Scenario sofaJRaft(Setup setup) {
        return new JRaftList().scenario(setup);
    }
}

package dev.heddle.examples.consensus;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.LockConfig;
import com.hazelcast.config.QuorumConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IAtomicLong;
import com.hazelcast.core.ILock;
import com.hazelcast.core.IdGenerator;
import com.hazelcast.quorum.QuorumException;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.LeaderReporter;
import dev.heddle.api.Loss;
import dev.heddle.api.Operation;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The lock, the id generator and the counter of three embedded members of Hazelcast 3.8, with short timeouts. */
final class HazelcastPrimitives {
    private static final String MAJORITY = "majority";
    private static final Map<String, String> PROPERTIES = Map.of("phone.home.enabled", "false",
            "version.check.enabled", "false", "max.no.heartbeat.seconds", "5", "heartbeat.interval.seconds", "1",
            "operation.call.timeout.millis", "5000", "wait.seconds.before.join", "0",
            "merge.first.run.delay.seconds", "5", "merge.next.run.delay.seconds", "5", "partition.count", "7");

    Scenario scenario(Setup setup) {
        String type = setup.option("type", "lock|ids|counter", "the data structure and its workload", "lock");
        ClientWorkload workload = switch (type) {
            case "lock" -> ClientWorkload.lock();
            case "ids" -> ClientWorkload.uniqueIds();
            default -> ClientWorkload.counter();
        };
        LeaderReporter master = new LeaderReporter();
        return Scenario.processes(3, () -> {
            HazelcastInstance member = Hazelcast.newHazelcastInstance(config());
            master.leadsWhile(() -> member.getLifecycleService().isRunning()
                    && member.getCluster().getMembers().stream().limit(1).anyMatch(oldest -> oldest.localMember()));
            workload.serve(operation -> switch (type) {
                case "lock" -> onLock(member.getLock(type), operation);
                case "ids" -> nextId(member.getIdGenerator(type));
                default -> onCounter(member.getAtomicLong(type), operation);
            });
        }).uses(master).workload(workload).tolerates(Fault.REPLICATED)
                // The data is in memory, with one backup.
                .atMost(1, Loss.PROCESS, Duration.ofSeconds(30));
    }

    private static Config config() {
        Config config = new Config();
        PROPERTIES.forEach((name, value) -> config.setProperty("hazelcast." + name, value));
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(List.of("n1:5701", "n2:5701", "n3:5701"));
        return config.addQuorumConfig(new QuorumConfig(MAJORITY, true, 2))
                .addLockConfig(new LockConfig("lock").setQuorumName(MAJORITY));
    }

    private static Result onLock(ILock lock, Operation operation) throws InterruptedException {
        try {
            if (operation.type().equals("acquire")) {
                return lock.tryLock(1, TimeUnit.SECONDS) ? Result.ok() : Result.failed("taken");
            }
            lock.unlock();
            return Result.ok();
        } catch (IllegalMonitorStateException notHeld) {
            return Result.failed("not the owner");
        } catch (QuorumException tooFew) {
            return Result.unknown("no quorum");
        }
    }

    private static Result nextId(IdGenerator ids) {
        return Result.ok(ids.newId());
    }

    private static Result onCounter(IAtomicLong counter, Operation operation) {
        return Result.ok(operation.type().equals("read") ? counter.get() : counter.incrementAndGet());
    }
}

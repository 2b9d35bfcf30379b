import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import java.io.File;

/** A server that cannot restart after a crash, because its lock file is still there. It passes without faults. */
public class StaleLock {
    public static Scenario scenario() {
        return Scenario.processes(Scenario.process("server", arguments -> {
            if (!new File("lock").createNewFile()) {
                throw new AssertionError("locked");
            }
            Thread.sleep(1_000_000);
        })).tolerates(Fault.CRASH);
    }
}

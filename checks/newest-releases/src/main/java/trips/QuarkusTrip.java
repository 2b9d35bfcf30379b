package trips;

import dev.heddle.api.Scenario;
import dev.heddle.api.Session;
import io.quarkus.bootstrap.runner.QuarkusEntryPoint;
import java.time.Duration;

/** A packaged Quarkus service, which has to reply before and after a crash. */
class QuarkusTrip {
    private static final Duration RESTART = Duration.ofSeconds(15);

    static Scenario scenario() {
        return Scenario.processes(Scenario.process("app", QuarkusEntryPoint::main))
                .client("caller", QuarkusTrip::askAroundCrash).maxCommands(1).rounds(1);
    }

    private static void askAroundCrash(Session session) throws Exception {
        RoundTrips.ask(session);
        session.http("http://app:" + RoundTrips.PORT).post("/crash", "");
        Thread.sleep(RESTART.toMillis());
        RoundTrips.ask(session);
    }
}

package dev.heddle.examples.explanations;

import static dev.heddle.api.Fault.HTTP_ERROR;
import static dev.heddle.api.Property.staysAvailable;

import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import java.time.Duration;

/** A failure whose cause is a bad state, and whose only trace is in the log at DEBUG. */
class KeptPermit {
    static Scenario scenario(Setup setup) {
        boolean isSlowToLog = setup.bug("slow-log", "takes time to prepare a line at DEBUG");
        return Scenario.processes(1, () -> new RateService(isSlowToLog).start())
                .uses(HttpService.of("http://bank:8080", request -> new HttpReply(200, "1.08")))
                .clientsSend(rng -> "GET /rate")
                .check(staysAvailable(Duration.ofSeconds(10)))
                .tolerates(HTTP_ERROR);
    }
}

package dev.heddle.examples.network;

import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import dev.heddle.api.http.ServiceRequest;
import java.util.function.Function;

/** A scenario that starts one of the {@link Probes} after two seconds, and throws its result as an exception. */
final class ProbeScenario {
    private static final class Server implements Function<ServiceRequest, HttpReply> {
        private int effects;

        @Override
        public HttpReply apply(ServiceRequest call) {
            effects += call.path().equals("/work") ? 1 : 0;
            return new HttpReply(200, call.path().equals("/work") ? "done" : effects + " effects");
        }
    }

    static Scenario scenario(Setup setup) {
        String program = setup.option("program", "NAME", "a method of Probes", "fetch");
        return Scenario.processes(Scenario.process("app", arguments -> {
            Thread.sleep(2_000 - System.currentTimeMillis() % 60_000);
            throw new AssertionError(Probes.run(program));
        }), Scenario.process("echo", arguments -> Probes.echo(null)))
                .uses(HttpService.stateful("http://svc:8080", Server::new));
    }
}

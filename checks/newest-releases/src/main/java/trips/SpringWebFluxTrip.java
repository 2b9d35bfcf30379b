package trips;

import dev.heddle.api.Scenario;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** A Spring Boot application on Reactor Netty. */
@EnableAutoConfiguration
@RestController
class SpringWebFluxTrip {
    static Scenario scenario() {
        return RoundTrips.served(SpringWebFluxTrip::serve);
    }

    private static void serve() throws Exception {
        SpringApplication.run(SpringWebFluxTrip.class);
    }

    @GetMapping(RoundTrips.PATH)
    Mono<String> reply() {
        return Mono.just(RoundTrips.REPLY).delayElement(Duration.ofMillis(10));
    }
}

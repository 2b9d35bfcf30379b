package trips;

import dev.heddle.api.Scenario;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A Spring Boot application on Tomcat. */
@EnableAutoConfiguration
@RestController
class SpringMvcTrip {
    static Scenario scenario() {
        return RoundTrips.served(SpringMvcTrip::serve);
    }

    private static void serve() throws Exception {
        SpringApplication.run(SpringMvcTrip.class);
    }

    @GetMapping(RoundTrips.PATH)
    String reply() {
        return RoundTrips.REPLY;
    }
}

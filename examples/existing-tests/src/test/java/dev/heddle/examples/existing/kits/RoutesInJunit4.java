package dev.heddle.examples.existing.kits;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.testkit.JUnitRouteTest;
import org.junit.Test;

/** A route test that uses JUnit 4 rules and a timeout. */
public class RoutesInJunit4 extends JUnitRouteTest {
    @Test(timeout = 10_000)
    public void answersFromAFuture() {
        testRoute(path("price", () -> onSuccess(
                CompletableFuture.supplyAsync(() -> "12", system().dispatcher()), this::complete)))
                .run(HttpRequest.GET("/price")).assertStatusCode(200).assertEntity("12");
    }
}

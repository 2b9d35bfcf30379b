package dev.heddle.examples.shop;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.pattern.Patterns;

/** The payment service client. It retries failed requests. */
final class Payments {

    private static final int ATTEMPTS = 3;

    private final ActorSystem<?> system;
    private final Config config;

    Payments(ActorSystem<?> system) {
        this.system = system;
        config = system.settings().config().getConfig("shop.payments");
    }

    CompletionStage<Void> charge(String order, int cents) {
        return Patterns.retry(() -> attempt(order, cents), ATTEMPTS, Duration.ofSeconds(1), system);
    }

    private CompletionStage<Void> attempt(String order, int cents) {
        HttpRequest request = HttpRequest.POST(config.getString("url") + "/charges/" + order).withEntity("" + cents);
        if (config.getBoolean("send-idempotency-key")) {
            request = request.addHeader(RawHeader.create("Idempotency-Key", order));
        }
        return Http.get(system).singleRequest(request).thenAccept(response -> {
            response.discardEntityBytes(system);
            if (response.status().isFailure()) {
                throw new IllegalStateException("the payment service returned status " + response.status());
            }
        });
    }
}

package dev.heddle.examples.shop;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SERVICE;
import static dev.heddle.api.Fault.SLOW_SERVICE;

import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.http.HttpService;
import dev.heddle.api.http.ServiceRequest;
import dev.heddle.api.jdbc.H2Database;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Three nodes of the shop, with its database and its payment service. */
final class WebShopScenario {

    /** The payment service. It ignores a request whose key it has seen before. */
    static final class PaymentService implements Function<ServiceRequest, HttpReply> {
        private final Set<String> keys = new TreeSet<>();
        private final List<String> charges = new ArrayList<>();

        @Override
        public HttpReply apply(ServiceRequest call) {
            String key = call.headers().get("Idempotency-Key");
            if (key == null || keys.add(key)) {
                charges.add(call.path());
            }
            return new HttpReply(200, "charged");
        }
    }

    static Scenario correct() {
        return shop(false, false);
    }

    /** A payment is retried without an idempotency key. */
    static Scenario noKey() {
        return shop(true, false);
    }

    /** The projection saves its offset after the transaction. */
    static Scenario atLeastOnce() {
        return shop(false, true);
    }

    private static Scenario shop(boolean noKey, boolean atLeastOnce) {
        var payments = HttpService.stateful("http://payments.example.com", PaymentService::new);
        var database = H2Database.at("jdbc:h2:mem:shop", "RUNSCRIPT FROM 'classpath:schema.sql'");
        return Scenario.processes(3, () -> WebShop.main(new String[0]))
                .uses(payments, database)
                .config("shop { payments.send-idempotency-key = " + !noKey
                        + ", sales.exactly-once = " + !atLeastOnce + " }")
                .clientsSend(rng -> "POST /orders/" + rng.number() + " 100")
                .maxCommands(8)
                .never("charged-twice", s -> hasDuplicates(s.of(payments).charges))
                .eventually("each-sale-once", Duration.ofMinutes(2), s -> {
                    List<List<Object>> sales = s.of(database).get("sales");
                    long paid = s.replies(HttpReply.class).stream().filter(answer -> answer.status() == 200).count();
                    return sales.size() >= paid && !hasDuplicates(sales);
                })
                .tolerates(CRASH, PARTITION, SERVICE, SLOW_SERVICE);
    }

    private static boolean hasDuplicates(List<?> values) {
        return Set.copyOf(values).size() < values.size();
    }
}

package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/** Programs whose saved schedules have fallen behind their code. The option "edit" with "fixed" selects the fix. */
public final class EditedTill {
    private EditedTill() {}

    record Pay(String user, int amount) {}

    static final class Till extends AbstractActor {
        final AtomicInteger balance = new AtomicInteger();
        final AtomicInteger paid = new AtomicInteger();
        private final boolean isFixed;

        Till(boolean isFixed) {
            this.isFixed = isFixed;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Pay.class, pay -> new Thread(() -> add(pay.amount)).start()).build();
        }

        private void add(int amount) {
            if (isFixed) {
                balance.addAndGet(amount);
            } else {
                int before = balance.get();
                balance.set(before + amount);
            }
            paid.addAndGet(amount);
        }
    }

    private static boolean isFixed(Setup setup) {
        return setup.option("edit", "NAME", "the version of the program", "none").equals("fixed");
    }

    /** Two threads read the balance before either writes it. */
    static Scenario racy(Setup setup) {
        boolean isFixed = isFixed(setup);
        var till = node("till", _ -> new Till(isFixed));
        return Scenario.of(till).clientsSend(till, rng -> new Pay("ann", rng.between(1, 5)))
                .always("nothing-lost", s -> s.of(till).balance.get() >= s.of(till).paid.get());
    }

    /** A service that takes twenty seconds to start, and accepts an amount of 0. */
    static Scenario slowStart(Setup setup) {
        boolean isFixed = isFixed(setup);
        return Scenario.processes(1, () -> serve(isFixed))
                .clientsSend(rng -> "POST /pay {\"amount\":" + rng.between(0, 5) + "}")
                .never("pays-nothing",
                        s -> s.replies(HttpReply.class).stream().anyMatch(reply -> reply.body().equals("paid 0")));
    }

    private static void serve(boolean isFixed) throws IOException, InterruptedException {
        Thread.sleep(20_000);
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            boolean paysNothing = !isFixed && request.equals("{\"amount\":0}");
            byte[] reply = (paysNothing ? "paid 0" : "done").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, reply.length);
            exchange.getResponseBody().write(reply);
            exchange.close();
        });
        server.start();
    }
}

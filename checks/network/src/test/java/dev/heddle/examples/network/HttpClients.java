package dev.heddle.examples.network;

import com.typesafe.config.ConfigFactory;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.util.Timeout;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;

/** An application that fetches six exchange rates over TLS, with one of four libraries. */
final class HttpClients {
    private static final String URL = "https://rates.example.com/eur";
    private static final int RATES = 6;

    enum Library {
        APACHE, OKHTTP, JDK, PEKKO
    }

    interface Ledger {
        void add(String rate);

        List<String> rates();
    }

    private record LedgerInMemory(List<String> rates) implements Ledger {
        @Override
        public void add(String rate) {
            rates.add(rate);
        }
    }

    static Scenario scenario(Library library, boolean timeouts, boolean retries) {
        var ledger = Scenario.fake(Ledger.class, () -> new LedgerInMemory(new ArrayList<>()));
        return Scenario.processes(1, () -> fetchAll(client(library, timeouts), retries, ledger.client()))
                .uses(HttpService.of("https://rates.example.com", call -> new HttpReply(200, "1.08")))
                .always("whole-rates", s -> s.of(ledger).rates().stream().allMatch("1.08"::equals))
                .eventually("all-rates", Duration.ofMinutes(2), s -> s.of(ledger).rates().size() == RATES)
                .tolerates(Fault.SERVICE, Fault.SLOW_SERVICE, Fault.RESET, Fault.HANG, Fault.HALF_OPEN,
                        Fault.HTTP_ERROR, Fault.DNS);
    }

    private static void fetchAll(Callable<String> client, boolean retries, Ledger ledger) throws InterruptedException {
        for (int fetched = 0; fetched < RATES; Thread.sleep(3_000)) {
            try {
                ledger.add(client.call());
                fetched++;
            } catch (Exception failed) {
                fetched += retries ? 0 : 1;
            }
        }
        Thread.sleep(Long.MAX_VALUE);
    }

    private static Callable<String> client(Library library, boolean timeouts) {
        Duration limit = Duration.ofSeconds(timeouts ? 5 : 0);
        return switch (library) {
            case APACHE -> apache(limit);
            case OKHTTP -> okHttp(limit);
            case JDK -> jdk(limit);
            case PEKKO -> pekko(limit);
        };
    }

    private static String body(int status, String body) throws IOException {
        return new HttpReply(status, body).expect(200).body();
    }

    private static Callable<String> apache(Duration limit) {
        var pool = PoolingHttpClientConnectionManagerBuilder.create().setDefaultConnectionConfig(ConnectionConfig
                .custom().setConnectTimeout(Timeout.of(limit)).setSocketTimeout(Timeout.of(limit)).build())
                .setDefaultTlsConfig(TlsConfig.custom().setHandshakeTimeout(Timeout.of(limit)).build()).build();
        var client = HttpClientBuilder.create().setConnectionManager(pool).build();
        return () -> client.execute(new HttpGet(URL), response -> body(response.getCode(),
                new String(response.getEntity().getContent().readAllBytes(), StandardCharsets.UTF_8)));
    }

    private static Callable<String> okHttp(Duration limit) {
        var client = new OkHttpClient.Builder().connectTimeout(limit).readTimeout(limit).writeTimeout(limit).build();
        return () -> {
            try (var response = client.newCall(new Request.Builder().url(URL).build()).execute()) {
                return body(response.code(), response.body().string());
            }
        };
    }

    /** The request timeout covers only the response headers, so the whole call needs a separate timeout. */
    private static Callable<String> jdk(Duration limit) {
        HttpClient client = HttpClient.newHttpClient();
        return () -> {
            var call = client.sendAsync(HttpRequest.newBuilder(URI.create(URL)).build(),
                    HttpResponse.BodyHandlers.ofString());
            try {
                HttpResponse<String> response =
                        limit.isZero() ? call.get() : call.get(limit.toSeconds(), TimeUnit.SECONDS);
                return body(response.statusCode(), response.body());
            } finally {
                call.cancel(true);
            }
        };
    }

    private static Callable<String> pekko(Duration limit) {
        ActorSystem system = ActorSystem.create("rates", ConfigFactory.parseString(
                "pekko.http.client.idle-timeout = " + (limit.isZero() ? "infinite" : limit.toSeconds() + "s")
                        + ", pekko.http.host-connection-pool.max-connection-backoff = 5s"));
        return () -> {
            var response = Http.get(system).singleRequest(org.apache.pekko.http.javadsl.model.HttpRequest.create(URL))
                    .toCompletableFuture().get();
            var entity = response.entity().toStrict(10_000, system).toCompletableFuture().get();
            return body(response.status().intValue(), entity.getData().utf8String());
        };
    }
}

package trips;

import dev.heddle.api.Scenario;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.BasicHttpClientResponseHandler;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;

/** A request with Apache HttpClient. */
final class ApacheHttpTrip {
    static Scenario scenario() {
        return RoundTrips.callingHttp(ApacheHttpTrip::call);
    }

    private static String call() throws Exception {
        try (CloseableHttpClient client = HttpClients.createDefault()) {
            return client.execute(new HttpGet(RoundTrips.PEER_URL), new BasicHttpClientResponseHandler());
        }
    }
}

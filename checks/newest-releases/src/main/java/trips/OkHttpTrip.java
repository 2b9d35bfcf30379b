package trips;

import dev.heddle.api.Scenario;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/** A request with OkHttp. */
final class OkHttpTrip {
    static Scenario scenario() {
        return RoundTrips.callingHttp(OkHttpTrip::call);
    }

    private static String call() throws Exception {
        Request request = new Request.Builder().url(RoundTrips.PEER_URL).build();
        try (Response response = new OkHttpClient().newCall(request).execute()) {
            return response.body().string();
        }
    }
}

package trips;

import dev.heddle.api.Scenario;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;

/** An embedded Jetty server. */
final class JettyTrip {
    static Scenario scenario() {
        return RoundTrips.served(JettyTrip::serve);
    }

    private static void serve() throws Exception {
        Server server = new Server(RoundTrips.PORT);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback done) {
                Content.Sink.write(response, true, RoundTrips.REPLY, done);
                return true;
            }
        });
        server.start();
    }
}

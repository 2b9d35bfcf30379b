package trips;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The routes of the service. */
@Path("/")
public class Replies {
    private static volatile boolean isCrashing;

    @GET
    @Path("ping")
    public String ping() {
        return isCrashing ? "the crash is still to come" : "pong";
    }

    @POST
    @Path("crash")
    public void crash() {
        isCrashing = true;
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(0));
    }
}

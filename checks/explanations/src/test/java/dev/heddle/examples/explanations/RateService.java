package dev.heddle.examples.explanations;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A service that asks a bank for its rate, one request at a time. If the bank fails, it keeps the permit. */
final class RateService {
    private static final Logger LOG = LoggerFactory.getLogger(RateService.class);
    private static final java.util.logging.Logger AUDIT = java.util.logging.Logger.getLogger("audit");

    private final Semaphore permits = new Semaphore(1);
    private final boolean isSlowToLog;

    /** @param isSlowToLog true if preparing a line at DEBUG takes time, which changes the execution */
    RateService(boolean isSlowToLog) {
        this.isSlowToLog = isSlowToLog;
    }

    void start() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", this::serve);
        server.start();
    }

    private void serve(HttpExchange exchange) throws IOException {
        if (isSlowToLog && LOG.isDebugEnabled()) {
            LockSupport.parkNanos(5_000_000);
        }
        exchange.sendResponseHeaders(permits.tryAcquire() && askBank() ? 200 : 503, -1);
        exchange.close();
    }

    private boolean askBank() {
        try (InputStream rate = URI.create("http://bank:8080/rate").toURL().openStream()) {
            rate.readAllBytes();
            permits.release();
            return true;
        } catch (IOException failure) {
            LOG.debug("the bank has failed, with password={}", "hunter2", failure);
            AUDIT.log(Level.FINE, "no rate for the token {0}", "ab12cd34ef56gh78");
            return false;
        }
    }
}

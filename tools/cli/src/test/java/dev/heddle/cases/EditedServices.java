package dev.heddle.cases;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import dev.heddle.api.http.ServiceRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Small services whose bugs need a fault at one call. The option "edit" selects a later version of a service: "slower",
 * "faster", "fixed", or "renamed", a fix whose calls have another path.
 */
public final class EditedServices {
    private static final long WORK_NANOS = 5_000_000;
    private static final long SLOWDOWN_NANOS = 20_000_000;

    private final String edit;

    private interface Handler {
        void handle(EditedServices service, String id) throws IOException;
    }

    private static final class Book implements Function<ServiceRequest, HttpReply> {
        final Set<String> entries = new TreeSet<>();

        @Override
        public HttpReply apply(ServiceRequest request) {
            entries.addAll(List.of(request.body().split(" ")));
            return new HttpReply(200, "");
        }

        boolean isBalanced() {
            return count("debit") == count("credit");
        }

        private long count(String kind) {
            return entries.stream().filter(entry -> entry.startsWith(kind)).count();
        }
    }

    private EditedServices(String edit) {
        this.edit = edit;
    }

    /** Gives up on the credit. The fix books both entries with the first call. */
    static Scenario halfTransfer(Setup setup) {
        return serving(setup, (service, id) -> {
            service.bookSurely(service.isFixed() ? "debit" + id + " credit" + id : "debit" + id);
            service.book("credit" + id);
        });
    }

    /** The edit "fee" adds a similar call before the one that must fail. */
    static Scenario namedCredit(Setup setup) {
        return serving(setup, (service, id) -> {
            if (service.edit.equals("fee")) {
                service.bookSurely("debit" + id);
            }
            service.bookSurely("debit" + id);
            service.credit(id);
        });
    }

    private void credit(String id) {
        book("credit" + id);
    }

    /** Retries the credit under a new key, although the first attempt may have succeeded. */
    static Scenario newKey(Setup setup) {
        return serving(setup, (service, id) -> {
            service.bookSurely("debit" + id);
            if (!service.book("credit" + id)) {
                service.bookSurely(service.isFixed() ? "credit" + id : "credit-again" + id);
            }
        });
    }

    /** Overwrites a file in place. The fix tolerates an empty file. */
    static Scenario emptyFile(Setup setup) {
        return serving(setup, (service, id) -> {
            service.work();
            Files.writeString(Path.of("last-id"), id);
        });
    }

    /** Skips the credit if it cannot save a file. */
    static Scenario unsaved(Setup setup) {
        return serving(setup, (service, id) -> {
            service.bookSurely(service.isFixed() ? "debit" + id + " credit" + id : "debit" + id);
            service.work();
            Files.writeString(Path.of("receipt"), id);
            service.bookSurely("credit" + id);
        });
    }

    private static Scenario serving(Setup setup, Handler handler) {
        String edit = setup.option("edit", "NAME", "the version of the service", "none");
        var book = HttpService.stateful("http://book:80", Book::new);
        int replicas = edit.equals("replicated") ? 2 : 1;
        return Scenario.processes(replicas, () -> new EditedServices(edit).serve(handler)).uses(book)
                .clientsSend(rng -> "POST /transfers/" + rng.number()).tolerates(Fault.SERVICE)
                .eventually("balanced", Duration.ofSeconds(30), s -> s.of(book).isBalanced());
    }

    private void serve(Handler handler) throws IOException {
        Path file = Path.of("last-id");
        if (!isFixed() && Files.exists(file) && Files.size(file) == 0) {
            throw new AssertionError("the file is empty");
        }
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            handler.handle(this, exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    private boolean isFixed() {
        return edit.equals("fixed") || edit.equals("renamed");
    }

    private void work() {
        if (!edit.equals("faster")) {
            LockSupport.parkNanos(WORK_NANOS);
        }
        if (edit.equals("slower") || isFixed()) {
            LockSupport.parkNanos(SLOWDOWN_NANOS);
        }
    }

    private void bookSurely(String entry) {
        while (!book(entry)) {
            LockSupport.parkNanos(1_000_000_000);
        }
    }

    private boolean book(String entry) {
        work();
        if (edit.equals("none")) {
            return post("/entries", entry);
        }
        // Every later version makes the call from another line.
        return post(edit.equals("renamed") ? "/bookings" : "/entries", entry);
    }

    private static boolean post(String path, String body) {
        String request = "POST " + path + " HTTP/1.1\r\nHost: book\r\nContent-Length: " + body.length() + "\r\n\r\n";
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("book", 80), 500);
            socket.setSoTimeout(500);
            socket.getOutputStream().write((request + body).getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8).endsWith("200");
        } catch (IOException failed) {
            return false;
        }
    }
}

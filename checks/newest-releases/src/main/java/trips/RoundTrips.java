package trips;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.ApplicationMain;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Scenario;
import dev.heddle.api.Session;
import dev.heddle.api.postgres.Postgres;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** The scenarios in which a client asks an application for a reply, which has to pass through a library. */
final class RoundTrips {
    static final int PORT = 8080;
    static final String PATH = "/ping";
    static final String REPLY = "pong";
    static final String PEER = "peer";
    static final String PEER_URL = "http://" + PEER + ":" + PORT + PATH;
    static final String JDBC_URL = "jdbc:postgresql://db/trips?user=app&password=secret";
    static final String QUERY = "SELECT word FROM replies";

    private RoundTrips() {}

    /** Returns the scenario for a library that serves HTTP itself. */
    static ProcessScenario served(ApplicationMain server) {
        return of(Scenario.process("app", arguments -> server.run()));
    }

    /** Returns the scenario for an application that gets its reply from a call. */
    static ProcessScenario calling(Callable<String> call) {
        return served(() -> serve(call));
    }

    /** Like {@link #calling}, with a second process on the host {@link #PEER}. */
    static Scenario callingPeer(Callable<String> call, ApplicationMain peer) {
        return of(Scenario.process("app", arguments -> serve(call)), Scenario.process(PEER, arguments -> peer.run()));
    }

    /** Like {@link #calling}, with a server at {@link #PEER_URL}. */
    static Scenario callingHttp(Callable<String> call) {
        return callingPeer(call, () -> serve(() -> REPLY));
    }

    /** Like {@link #calling}, with a database in which {@link #QUERY} finds the reply. */
    static Scenario callingPostgres(Callable<String> call) {
        return calling(call).uses(Postgres.at(JDBC_URL).sql("CREATE TABLE replies AS SELECT '" + REPLY + "' AS word"));
    }

    static String query(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(QUERY);
                ResultSet rows = statement.executeQuery()) {
            rows.next();
            return rows.getString(1);
        }
    }

    private static ProcessScenario of(ProcessSpec... processes) {
        return Scenario.processes(processes).client("caller", RoundTrips::ask).maxCommands(1).rounds(1);
    }

    static void ask(Session session) throws IOException {
        HttpReply reply = session.http("http://app:" + PORT).timeout(Duration.ofMinutes(1)).get(PATH);
        if (!reply.body().equals(REPLY)) {
            throw new AssertionError("the reply was " + reply);
        }
    }

    private static void serve(Callable<String> call) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
        server.createContext(PATH, exchange -> {
            byte[] body = resultOf(call).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    /** Returns a failure as the reply, because the JDK's server would swallow it. */
    private static String resultOf(Callable<String> call) {
        try {
            return call.call();
        } catch (Exception failure) {
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            return trace.toString();
        }
    }
}

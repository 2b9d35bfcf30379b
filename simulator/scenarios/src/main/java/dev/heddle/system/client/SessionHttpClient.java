package dev.heddle.system.client;

import dev.heddle.api.HttpReply;
import dev.heddle.api.HttpSession;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.http.HttpMessage;
import dev.heddle.system.http.HttpParser;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** The built-in HTTP client. The JDK's clients are no substitute, because they silently retry requests. */
final class SessionHttpClient implements HttpSession {
    private static final int BUFFER_BYTES = 8_192;

    private final RunningSession session;
    private final RunningSession.Call<URI, IOException> servers;
    private final Map<String, String> headers = HttpMessage.newHeaders();
    private final CookieJar cookies = new CookieJar();
    private int timeoutMillis = 30_000;

    /** @param servers returns the server for each request */
    SessionHttpClient(RunningSession session, RunningSession.Call<URI, IOException> servers) {
        this.session = session;
        this.servers = servers;
    }

    @Override
    public HttpSession header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    @Override
    public HttpSession timeout(Duration limit) {
        if (limit.toMillis() < 1) {
            throw HookError.wrong("the client " + session.machine, "has a timeout of " + limit + "; use 1ms or more");
        }
        timeoutMillis = Math.toIntExact(limit.toMillis());
        return this;
    }

    @Override
    public HttpReply sendText(String method, String path, String text) throws IOException {
        // A read-back needs the headers and cookies of this call, even after the session has logged out.
        SessionHttpClient reader = new SessionHttpClient(session, servers);
        reader.headers.putAll(headers);
        reader.timeoutMillis = timeoutMillis;
        return session.record((method + " " + path + " " + text).strip(), reader, () -> {
            HttpReply reply = exchange(method, path, text);
            reader.cookies.preserve(cookies);
            return reply;
        });
    }

    HttpReply exchange(String method, String path, String body) throws IOException {
        URI server = servers.run();
        Map<String, String> all = HttpMessage.newHeaders();
        all.put("Host", server.getAuthority());
        cookies.headerFor(path).ifPresent(header -> all.put("Cookie", header));
        all.putAll(headers);
        try (Socket socket = new Socket()) {
            Socket stream = connect(socket, server);
            stream.getOutputStream().write(HttpMessage.of(method + " " + path + " HTTP/1.1", all, body).bytes());
            HttpMessage response = receive(stream, new HttpParser(method.equals("HEAD")));
            cookies.store(path, response.headers().getOrDefault("Set-Cookie", "").lines().toList());
            return new HttpReply(Integer.parseInt(response.word(1)), response.text(), response.headers());
        }
    }

    /** Connects a socket, and returns the socket to read and write. */
    private Socket connect(Socket socket, URI server) throws IOException {
        boolean tls = server.getScheme().equals("https");
        int port = server.getPort() >= 0 ? server.getPort() : server.toURL().getDefaultPort();
        socket.connect(new InetSocketAddress(server.getHost(), port), timeoutMillis);
        socket.setSoTimeout(timeoutMillis);
        if (!tls) {
            return socket;
        }
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[] {new AnyCertificate()}, null);
            return context.getSocketFactory().createSocket(socket, server.getHost(), port, true);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static HttpMessage receive(Socket socket, HttpParser parser) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        while (true) {
            int count = socket.getInputStream().read(buffer);
            if (count < 0) {
                parser.end();
            } else {
                parser.add(Arrays.copyOf(buffer, count));
            }
            HttpMessage response = parser.next();
            if (response != null) {
                return response;
            } else if (count < 0) {
                throw new EOFException("the connection was closed before the end of the response");
            }
        }
    }

    /** The trust manager for a client that can reach only simulated servers. */
    private static final class AnyCertificate implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

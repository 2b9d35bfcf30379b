package dev.heddle.report.browser;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A headless Chromium process with a fresh profile. */
final class Chromium implements AutoCloseable {
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");
    private static final Pattern ADDRESS = Pattern.compile("DevTools listening on (ws://\\S+)");
    private static final long PATIENCE_SECONDS = 60;

    private final Process process;
    private final Path profile;
    private final WebSocket socket;
    private final AtomicInteger calls = new AtomicInteger();
    private final Map<Integer, CompletableFuture<Json>> answers = new ConcurrentHashMap<>();
    private final List<Json> events = new CopyOnWriteArrayList<>();
    private final String tab;
    private String session;

    private Chromium(Process process, Path profile, String address) {
        this.process = process;
        this.profile = profile;
        socket = HttpClient.newHttpClient().newWebSocketBuilder()
                .buildAsync(URI.create(address), new MessageListener()).join();
        tab = call(null, "Target.createTarget", "{\"url\":\"about:blank\"}").get("targetId").text();
    }

    static Chromium start() throws IOException {
        Path profile = Files.createTempDirectory("heddle-chromium-");
        Process process = new ProcessBuilder(executable(), "--headless=new", "--no-sandbox", "--disable-gpu",
                "--disable-dev-shm-usage", "--no-first-run", "--disable-background-networking",
                "--remote-debugging-port=0", "--user-data-dir=" + profile, "about:blank")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        BufferedReader reader =
                new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
        String line = reader.readLine();
        while (line != null) {
            Matcher matcher = ADDRESS.matcher(line);
            if (matcher.find()) {
                Thread rest = new Thread(() -> reader.lines().forEach(ignored -> {}));
                rest.setDaemon(true);
                rest.start();
                return new Chromium(process, profile, matcher.group(1));
            }
            line = reader.readLine();
        }
        throw new IOException("Chromium ended before it could be talked to");
    }

    private static String executable() {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(":"))
                .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst();
        return found.orElseThrow(() -> new IllegalStateException(
                "these tests need Chromium: install it (apt-get install -y chromium), or run the build without them"))
                .toString();
    }

    /** Returns a page of the given size. It replaces the last one, because a new tab would start a new process. */
    Page page(int width, int height) {
        if (session != null) {
            call(null, "Target.detachFromTarget", "{\"sessionId\":\"" + session + "\"}");
        }
        session = call(null, "Target.attachToTarget", "{\"targetId\":\"" + tab + "\",\"flatten\":true}")
                .get("sessionId").text();
        return new Page(this, session, width, height);
    }

    /** Calls a DevTools protocol method and returns its result. */
    Json call(String session, String method, String parameters) {
        int id = calls.incrementAndGet();
        CompletableFuture<Json> answer = new CompletableFuture<>();
        answers.put(id, answer);
        String text = "{\"id\":" + id + (session == null ? "" : ",\"sessionId\":\"" + session + "\"")
                + ",\"method\":\"" + method + "\",\"params\":" + parameters + "}";
        socket.sendText(text, true).join();
        try {
            Json message = answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (message.has("error")) {
                throw new IllegalStateException(method + ": " + message.get("error").get("message").text());
            }
            return message.get("result");
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException(method + " has no reply", e);
        }
    }

    /** Returns the events received so far for a session, in order. */
    List<Json> events(String session) {
        return events.stream().filter(e -> e.has("sessionId") && e.get("sessionId").text().equals(session)).toList();
    }

    @Override
    public void close() throws IOException {
        // Child processes write to the profile until they exit.
        List<ProcessHandle> others = process.descendants().toList();
        process.destroy();
        try {
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        others.forEach(ProcessHandle::destroyForcibly);
        others.forEach(other -> other.onExit().join());
        try (Stream<Path> files = Files.walk(profile)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
    }

    /** Receives messages from the browser. */
    private final class MessageListener implements WebSocket.Listener {
        private final StringBuilder buffer = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            buffer.append(part);
            if (last) {
                Json message = Json.parse(buffer.toString());
                buffer.setLength(0);
                if (message.has("id")) {
                    answers.remove((int) message.get("id").number()).complete(message);
                } else {
                    events.add(message);
                }
            }
            from.request(1);
            return null;
        }
    }
}

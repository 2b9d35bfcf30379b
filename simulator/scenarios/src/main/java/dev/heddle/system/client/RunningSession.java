package dev.heddle.system.client;

import dev.heddle.api.ExpectedStatus;
import dev.heddle.api.HttpReply;
import dev.heddle.api.HttpSession;
import dev.heddle.api.Session;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.WireExchange;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.command.SeededSource;
import dev.heddle.system.command.SessionEnd;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** A client session. */
final class RunningSession implements Session {
    private static final int TOO_MANY_REQUESTS = 429;

    final Node machine;
    private final Sessions sessions;
    private final SessionPlan plan;
    private final int number;
    /** The random generator for the running step, or for code outside of steps. */
    private Rng rng;
    private long seed;
    /** The number of loops started at the current nesting level. */
    private int loops;
    private final long connectsBefore;
    private final long contactsBefore;
    private final int exchangesBefore;
    private Reply last;
    /** The operation that each reply belongs to. */
    private final IdentityHashMap<HttpReply, Integer> operations = new IdentityHashMap<>();
    /** The requests whose latest response has an HTTP status of 500 or above, with that response. */
    private final Map<String, Reply> serverErrors = new LinkedHashMap<>();

    /** A call that may throw one kind of checked exception. */
    interface Call<T, E extends Exception> {
        T run() throws E;
    }

    RunningSession(Sessions sessions, SessionPlan plan, int number, Node machine) {
        this.sessions = sessions;
        this.plan = plan;
        this.number = number;
        this.machine = machine;
        seed = plan.seed();
        rng = new Rng(seed);
        connectsBefore = machine.host().connects();
        exchangesBefore = sessions.port.exchanges().size();
        contactsBefore = machine.host().peerContacts();
    }

    /** Returns the result as defined by {@link SessionEnd#result}. */
    Reply result() {
        if (last == null && machine.host().connects() > connectsBefore && !hasReachedPeer()) {
            ConnectException refusal = new ConnectException("no server has accepted a connection");
            return new Reply(refusal.getMessage(), refusal, true, Reply.NO_STATUS);
        }
        return serverErrors.values().stream().findFirst().orElse(last);
    }

    /** Returns true if the last call returned a status that a fault can cause. */
    boolean lastCallGotErrorStatus() {
        if (last != null && last.status() != Reply.NO_STATUS) {
            return isErrorStatus(last.status());
        }
        // The client's own library has made the call. Its connection does not show which session it belongs to.
        List<WireExchange> exchanges = sessions.port.exchanges();
        return exchanges.subList(exchangesBefore, exchanges.size()).stream()
                .anyMatch(exchange -> isErrorStatus(exchange.status()));
    }

    private static boolean isErrorStatus(int status) {
        return status >= HttpURLConnection.HTTP_INTERNAL_ERROR || status == TOO_MANY_REQUESTS;
    }

    /** Returns true if the client's machine has reached a peer during this session, perhaps for another session. */
    boolean hasReachedPeer() {
        return machine.host().peerContacts() > contactsBefore;
    }

    @Override
    public int between(int low, int high) {
        int drawn = new SeededSource(rng, number).between(low, high);
        return makesSimplestChoices() ? low : drawn;
    }

    @Override
    public boolean chance(double probability) {
        return makesSimplestChoices() ? probability >= 1 : rng.chance(probability);
    }

    /** Returns true if each number is its lower bound, and nothing happens by chance. */
    private boolean makesSimplestChoices() {
        return plan.seed() == 0;
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public void repeat(Step step) throws Exception {
        Rng outer = rng;
        long outerSeed = seed;
        loops++;
        int outerLoops = loops;
        try {
            for (int repetition : plan.steps()) {
                seed = Mix64.mix(Mix64.mix(outerSeed, outerLoops), repetition);
                rng = new Rng(seed);
                loops = 0;
                step.run();
            }
        } finally {
            rng = outer;
            seed = outerSeed;
            loops = outerLoops;
        }
    }

    @Override
    public HttpSession http() {
        return new SessionHttpClient(this, this::anyNode);
    }

    private URI anyNode() throws ConnectException {
        List<InetSocketAddress> open = sessions.application.open();
        if (open.isEmpty()) {
            sessions.port.contacts().seeksPeer(machine);
            throw new ConnectException("no application node is listening on a port");
        }
        long hostCount = open.stream().map(InetSocketAddress::getHostString).distinct().count();
        if (hostCount < open.size()) {
            throw HookError.wrong("the client " + machine, "does not specify a server, and the application listens on "
                    + open.stream().map(RunningSession::url).toList() + "; pass one of these to http(…)");
        }
        return url(open.get(between(0, open.size() - 1)));
    }

    private static URI url(InetSocketAddress address) {
        return URI.create("http://" + address.getHostString() + ":" + address.getPort());
    }

    @Override
    public HttpSession http(String url) {
        if (!url.matches("https?://[\\w.-]+(:[0-9]{1,5})?/?")) {
            throw HookError.wrong("the client " + machine,
                    "has an invalid URL '" + url + "'; expected a URL like http://n1:8080");
        }
        return new SessionHttpClient(this, () -> URI.create(url));
    }

    @Override
    public <T> T call(Object request, Callable<T> code) throws Exception {
        return record(Objects.requireNonNull(request, "request"), null, code::call);
    }

    /**
     * Runs a call, and adds it to the history that properties read.
     *
     * @param http the built-in client that makes the call, or null
     */
    <T, E extends Exception> T record(Object request, HttpSession http, Call<T, E> code) throws E {
        String text = request instanceof String plain ? plain
                : Carrier.withoutEffect(() -> StableText.of(ObjectText.exact(request)));
        String name = machine.name() + "/session-" + number;
        int operation = sessions.port.called(name, machine, text);
        sessions.commands.calls().add(operation, text, request, http);
        StepNotes.note(Note.Kind.EVENT, () -> Clause.of(Clause.Type.REQUEST, "calls %s", Excerpt.ofValue(text)));
        T returned = run(code, result -> {
            last = result;
            if (!(result.value() instanceof Exception)) {
                updateServerErrors(text, result);
            }
            sessions.port.returned(operation, name, machine, result);
            StepNotes.note(Note.Kind.EVENT, () -> Clause.of("gets %s", Excerpt.ofValue(result.text())));
        });
        if (returned instanceof HttpReply reply) {
            operations.put(reply, operation);
            ExpectedStatus.listen(this::onExpectedStatus);
        }
        return returned;
    }

    private void updateServerErrors(String request, Reply response) {
        if (response.error()) {
            serverErrors.put(request, response);
        } else {
            serverErrors.remove(request);
        }
    }

    private void onExpectedStatus(HttpReply reply) {
        Integer operation = operations.get(reply);
        if (operation != null) {
            sessions.port.expectedStatus(operation);
        }
    }

    /** Runs a read-back query, which other properties do not see. */
    void query(Callable<?> code) throws Exception {
        run(code::call, result -> last = result);
    }

    private <T, E extends Exception> T run(Call<T, E> code, Consumer<Reply> ended) throws E {
        try {
            T result = code.run();
            int status = HttpStatus.of(result);
            boolean isError = status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
            Reply kept = sessions.commands.reply(result == null ? "null" : result, isError);
            ended.accept(new Reply(kept.text(), kept.value(), isError, status));
            return result;
        } catch (Exception e) {
            String text = StableText.of(e.getClass().getSimpleName() + ": " + e.getMessage());
            ended.accept(new Reply(text, e, true, Reply.NO_STATUS));
            throw e;
        }
    }
}

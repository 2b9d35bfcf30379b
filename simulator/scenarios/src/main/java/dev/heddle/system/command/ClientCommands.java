package dev.heddle.system.command;

import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.HttpReply;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.RandomSource;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.codec.CommandText;
import dev.heddle.system.codec.Translation;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.workload.WorkloadCommands;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that the clients of a scenario send. */
public final class ClientCommands {
    /** The suffix added to the text of a reply that is incompatible with the scenario's class of the same name. */
    private static final String MISFIT = " (of another version)";

    private final List<CommandSource> sources = new ArrayList<>();
    private final List<Class<?>> allowed = new ArrayList<>();

    /** The sources of the list's commands. */
    private final List<CommandSource> listed = new ArrayList<>();
    /** The requests of a file. Unlike commands in order, they need no sample to be described. */
    private final List<ListedRequest> ofFile = new ArrayList<>();
    private RequestList list = RequestList.EMPTY;
    private BiFunction<RandomSource, Client, ?> probe;
    /** The custom commands, or the commands built from {@link #sources}; null if there are none. */
    private Commands commands;
    private final SessionCalls calls = new SessionCalls();
    private Client nobody;
    private CommandText copies;

    /** Adds a kind of command that clients send to the nodes in {@code to}. */
    public void add(List<String> nodes, List<? extends NodeSpec<?>> to, BiFunction<RandomSource, Client, ?> message) {
        sources.addAll(sourcesOf(nodes, to, message));
    }

    /** Adds the next command of the scenario's list. */
    public void addListed(
            List<String> nodes, List<? extends NodeSpec<?>> to, BiFunction<RandomSource, Client, ?> message) {
        listed.addAll(sourcesOf(nodes, to, message));
    }

    /** Adds the next request of the scenario's file. Its name is its command. */
    public void addListed(ListedRequest request) {
        requireOneSource(commands == null);
        listed.add(new CommandSource(request.receivers(), "", (random, client) -> request.name()));
        ofFile.add(request);
    }

    private List<CommandSource> sourcesOf(
            List<String> nodes, List<? extends NodeSpec<?>> to, BiFunction<RandomSource, Client, ?> message) {
        requireOneSource(commands == null);
        for (NodeSpec<?> node : to) {
            if (!nodes.contains(node.name())) {
                throw new IllegalArgumentException("clients send commands to '" + node.name()
                        + "', which is not a node in the scenario; add it to Scenario.of(…)");
            }
        }
        Function<NodeSpec<?>, String> path = node -> node instanceof NodeSpec.Child<?> child ? child.path() : "";
        return to.stream().collect(Collectors.groupingBy(path, LinkedHashMap::new, Collectors.toList())).entrySet()
                .stream()
                .map(group -> new CommandSource(
                        group.getValue().stream().map(NodeSpec::name).toList(), group.getKey(), message))
                .toList();
    }

    /** Allows classes in commands, in addition to those that {@link CommandClasses} learns. */
    public void allow(List<Class<?>> classes) {
        allowed.addAll(classes);
    }

    /** Sets a custom {@link Commands} implementation. */
    public void setCustom(Commands value) {
        requireOneSource(commands == null && sources.isEmpty() && listed.isEmpty() && probe == null);
        commands = value;
    }

    private static void requireOneSource(boolean alone) {
        if (!alone) {
            throw new IllegalArgumentException("commands(…) must be the only source of commands; call it once, and"
                    + " remove clientsSend, clientsAsk and repliesAgain");
        }
    }

    /** Sets a command that a healthy system responds to. */
    public void probe(BiFunction<RandomSource, Client, ?> command) {
        requireOneSource(commands == null);
        if (probe != null) {
            throw new IllegalArgumentException("repliesAgain may be called only once per scenario");
        }
        probe = command;
    }

    /** Finalizes the commands once the scenario is defined and its actor library is known. */
    public void complete(ClassLoader loader, Addresses addresses) {
        nobody = addresses.nobody();
        copies = new CommandText(List.of(), loader, addresses);
        if (!sources.isEmpty() || !listed.isEmpty()) {
            List<CommandSource> all = Stream.concat(sources.stream(), listed.stream()).toList();
            DrawnCommands drawn = new DrawnCommands(all, probe, loader, addresses);
            list = new RequestList(
                    ofFile.isEmpty() ? listed.stream().map(source -> describe(source, drawn)).toList() : ofFile);
            allowed.forEach(drawn::allow);
            commands = drawn;
        }
    }

    private static ListedRequest describe(CommandSource source, DrawnCommands drawn) {
        String text = Secrets.mask(drawn.text(source, new SeededSource(new Rng(0), 0)));
        ListedRequest.Semantics semantics =
                CommandSampler.hasReplyAddress(text) ? ListedRequest.Semantics.ASK : ListedRequest.Semantics.TELL;
        return new ListedRequest(text, RequestKinds.of(text), semantics, source.nodes(), ListedRequest.Links.NONE);
    }

    public RequestList list() {
        return list;
    }

    /** Returns true if the scenario has no other commands than its list. */
    public boolean isOnlyList() {
        return sources.isEmpty() && !listed.isEmpty();
    }

    /**
     * Returns the kinds of command, which it learns from samples.
     *
     * @param maxCommands the most commands in an execution, or -1
     * @param statuses the declared HTTP statuses, by request
     */
    public RequestCatalog catalog(int maxCommands, Map<String, Integer> statuses) {
        CommandSampler sampler = new CommandSampler(maxCommands);
        if (commands instanceof DrawnCommands drawn) {
            sources.forEach(source -> sampler.sample(draws -> drawn.text(source, draws), source.nodes()));
        } else if (commands != null) {
            sampler.sample(draws -> Hooks.call("Commands.next", () -> commands.next(draws)), List.of());
        }
        return sampler.catalog(statuses);
    }

    /** Returns all commands, or null if there are none. */
    public Commands all() {
        return commands;
    }

    /** Returns the placeholder client for commands that are only written or inspected, and never sent. */
    public Client nobody() {
        return nobody;
    }

    /** Returns the next command with its receivers, or null if there is none. */
    public Workload.Draw next(RandomSource draws, int count) {
        if (isOnlyList()) {
            // The first pass creates what the later requests need.
            List<ListedRequest> requests = list.requests();
            int index = count < requests.size() ? count : draws.between(0, requests.size() - 1);
            ListedRequest next = requests.get(index);
            return new Workload.Draw(next.name(), next.receivers()::contains);
        }
        return commands instanceof DrawnCommands drawn ? drawn.draw(sources, draws)
                : withLikelyReceivers(commands.next(draws));
    }

    /** Returns a probe with its receivers, or null if there is none. */
    public Workload.Draw probe(int count) {
        return withLikelyReceivers(commands.probe(count));
    }

    private Workload.Draw withLikelyReceivers(String text) {
        return text == null ? null : new Workload.Draw(text, node -> isLikelyReceiver(text, node));
    }

    /** Returns true if a node is suitable for a command that has no designated receivers, such as a query. */
    public boolean isLikelyReceiver(String text, String node) {
        return commands instanceof DrawnCommands drawn ? drawn.getsSimilar(text, node) : sends(text, node);
    }

    /** See {@link Workload#canRedirect}. */
    public boolean canRedirect(String text, String from, String to) {
        return commands instanceof DrawnCommands drawn ? drawn.canRedirect(text, from, to) : sends(text, to);
    }

    private boolean sends(String text, String node) {
        return Hooks.call("Commands.sends", () -> commands.sends(text, node));
    }

    public SessionCalls calls() {
        return calls;
    }

    /** Returns the message for a command string, or the request for a session's call. */
    public Object command(String text) {
        return calls.get(text) != null ? calls.get(text) : commands.message(text, nobody);
    }

    /** Returns the text of a query that checks a command. */
    public String queryText(Object query, String command) {
        return all() instanceof DrawnCommands drawn ? drawn.route(query, drawn.receiver(command)) : query.toString();
    }

    /** Converts a reply in the scenario's own classes to the reply that the client receives. */
    public Reply reply(Object reply, boolean error) {
        if (commands instanceof WorkloadCommands workload) {
            return workload.reply(reply, text(reply), error);
        }
        int status = reply instanceof HttpReply http ? http.status() : Reply.NO_STATUS;
        return new Reply(text(reply), KeptReply.of(reply, copies), error, status);
    }

    /** Converts the reply of a process that has its own classpath to the reply that the client receives. */
    public Reply translatedReply(Object reply, boolean error, Translation translation) {
        Object copy;
        try {
            copy = translation.toScenario(reply, nobody::address);
        } catch (IllegalArgumentException e) {
            return uncopied(reply, error, translation);
        }
        return reply(copy, error);
    }

    private Reply uncopied(Object reply, boolean error, Translation translation) {
        if (!isOfOtherVersion(reply, translation)) {
            return reply(reply, error);
        }
        if (!(commands instanceof DrawnCommands)) {
            throw misfit(ObjectText.of(reply));
        }
        String text = translation.isValue(reply) ? ObjectText.of(reply) + MISFIT : text(reply);
        return new Reply(text, KeptReply.ofOtherVersion(reply), error, Reply.NO_STATUS);
    }

    private static boolean isOfOtherVersion(Object uncopied, Translation translation) {
        if (translation.hasOtherClassFor(uncopied)) {
            return true;
        }
        // If both sides have the class, as with a list, the copy failed because the contents are from another version.
        return translation.isKnownToScenario(uncopied) && translation.isValue(uncopied);
    }

    private String text(Object reply) {
        if (reply instanceof HttpReply http && commands instanceof DrawnCommands) {
            // Omit the headers, which are long and differ between otherwise equal replies.
            return "HttpReply[status=" + http.status() + ", body=" + CommandText.quote(http.body()) + "]";
        }
        return commands == null
                ? String.valueOf(reply)
                : Hooks.call("Commands.response", () -> commands.response(reply));
    }

    private static HookError misfit(String reply) {
        return HookError.wrong("the scenario", "reads the reply " + reply + ", which cannot be converted to the"
                + " scenario's version of that class; use replies that are the same in all versions, such as strings"
                + " or HTTP");
    }
}

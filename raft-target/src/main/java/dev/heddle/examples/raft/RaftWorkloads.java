package dev.heddle.examples.raft;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Operation;
import dev.heddle.api.Result;
import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.ClientRead;
import dev.heddle.raft.client.ClientReply;
import dev.heddle.raft.client.TransferLeadership;
import dev.heddle.raft.log.ClientCommand;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The ready-made list and register, as messages to the bundled Raft. */
final class RaftWorkloads {
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private RaftWorkloads() {}

    static ClientWorkload of(RaftOptions options, List<String> servers) {
        boolean isList = options.clients() == RaftOptions.Clients.LIST;
        ClientWorkload workload = isList ? ClientWorkload.list() : ClientWorkload.register();
        if (options.admin()) {
            workload.operator("transfer", "remove-member", "add-member");
        }
        return workload.asMessages((operation, client) -> message(operation, isList, servers),
                reply -> result((ClientReply) reply));
    }

    private static Object message(Operation operation, boolean isList, List<String> servers) {
        // Only a command with a session returns its result.
        String session = "s" + operation.value();
        return switch (operation.type()) {
            case "append" -> new ClientCommand(session, 1, "append " + operation.value());
            case "write" -> new ClientCommand(session, 1, "put k " + operation.value());
            case "compare-and-set" ->
                new ClientCommand(session, 1, "cas k " + operation.expected() + " " + operation.value());
            case "transfer" -> new TransferLeadership(operation.member());
            case "add-member" -> new ChangeMembership(servers);
            case "remove-member" ->
                new ChangeMembership(servers.stream().filter(server -> !server.equals(operation.member())).toList());
            default -> new ClientRead(isList ? Requests.READ : "get k");
        };
    }

    private static Result result(ClientReply reply) {
        if (reply instanceof ClientReply.Result read) {
            return read.text().equals("none")
                    ? Result.ok(0)
                    : Result.ok(NUMBER.matcher(read.text()).results().map(MatchResult::group).map(Integer::valueOf)
                            .toList());
        }
        if (reply instanceof ClientReply.Committed committed) {
            return "failed".equals(committed.result()) ? Result.failed("it holds another value") : Result.ok();
        }
        return reply instanceof ClientReply.TransferBegun ? Result.ok() : Result.failed(reply.toString());
    }
}

package dev.heddle.cli;

import dev.heddle.api.HttpReply;
import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.extensions.init.RequestOutcomes;
import dev.heddle.extensions.init.RequestOutcomes.Row;
import dev.heddle.extensions.trials.check.ScriptJudge;
import dev.heddle.extensions.trials.plan.serial.SerialRun;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.world.World;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.requests.draft.RequestDraft.SeenReply;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.system.command.KeptReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The child of a {@link FirstRun}: sends a scenario's requests once, and saves their outcomes. */
@Command(name = SendCommand.NAME, hidden = true)
final class SendCommand extends Subcommand {
    static final String NAME = "send-requests";

    private static final long SEED = 1;

    @Parameters(index = "0")
    private String scenario;

    @Parameters(index = "1")
    private Path result;

    @Mixin
    private ClassPathOption classPath;

    @Override
    CommandHelp help() {
        return new CommandHelp();
    }

    @Override
    public Integer call() throws IOException {
        SettingValues values = SettingValues.NONE.with(Settings.PROPERTIES, "no-uncaught-exception");
        SearchSettings search = new SearchSettings(values);
        try (ResolvedTarget opened = environment().open(search.header(scenario, SEED, Map.of()), classPath, values);
                Coordinator coordinator = HangGuard.open(() -> new Coordinator(opened.target(),
                        opened.target().invariants(opened.invariants()), search.search(opened).run()))) {
            status().begins("sending the requests");
            RequestOutcomes outcomes = HangGuard.call(() -> send(coordinator), coordinator::heartbeat);
            Files.writeString(result, JsonMapper.DEFAULT.write(outcomes));
        }
        return ExitCode.OK;
    }

    private static RequestOutcomes send(Coordinator coordinator) {
        if (coordinator.target().workload().requestList().isEmpty()) {
            return RequestOutcomes.NONE;
        }
        List<Exchange> exchanges = SerialRun.of(coordinator.judge(ScriptJudge.class), SEED).exchanges();
        Map<String, Row> replies = firstReplies(coordinator.world());
        return new RequestOutcomes(exchanges.stream().map(exchange -> row(exchange, replies)).toList(), Map.of());
    }

    private static Row row(Exchange exchange, Map<String, Row> replies) {
        String label = exchange.send().name();
        if (exchange.status() > 0 && replies.containsKey(label)) {
            return replies.get(label);
        }
        String reason =
                exchange.fate() == Exchange.Fate.NOT_SENT ? "not sent, as an earlier reply lacks a value" : "no reply";
        return new Row(label, 0, new SeenReply(reason, Map.of()), Optional.empty());
    }

    /** Returns the first reply to each request. An exchange has only an excerpt of its reply. */
    private static Map<String, Row> firstReplies(World world) {
        List<ClientEvent> events = world.clients();
        Map<Integer, Integer> starts = new HashMap<>();
        Map<String, Row> replies = new HashMap<>();
        for (int i = 0; i < events.size(); i++) {
            starts.putIfAbsent(events.get(i).operation(), i);
            if (events.get(i) instanceof ClientEvent.Replied replied
                    && KeptReply.originalIn(replied.reply()) instanceof HttpReply reply) {
                int start = starts.get(replied.operation());
                String label = events.get(start).text();
                SeenReply seen = new SeenReply(reply.body(), reply.headers());
                replies.putIfAbsent(label, new Row(label, reply.status(), seen, exceptionBetween(start, i, world)));
            }
        }
        return replies;
    }

    /** Returns the first exception that was logged for a request. A framework may log just after its reply. */
    private static Optional<String> exceptionBetween(int request, int reply, World world) {
        return world.loggedExceptions().all().stream()
                .filter(logged -> request < logged.moment().clientEvents())
                .filter(logged -> logged.moment().clientEvents() <= reply + 1)
                .map(logged -> logged.quote()).findFirst();
    }
}

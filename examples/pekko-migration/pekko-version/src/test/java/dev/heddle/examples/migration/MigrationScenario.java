package dev.heddle.examples.migration;

import static dev.heddle.api.Fault.SURGE;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.reunites;

import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Program;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.States;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The rolling move of {@link TicketService} from Akka to Pekko. Paths are relative to this module's directory. */
public final class MigrationScenario {
    static final String DEFAULT_PROTOCOL = "pekko.remote.protocol-name = pekko";
    static final String DEFAULT_PORT = "pekko.remote.artery.canonical.port = 17355";

    private MigrationScenario() {}

    public static Scenario scenario(Setup setup) {
        ProcessScenario move = move("");
        if (setup.bug("default-protocol", "Pekko keeps its own URL scheme, pekko://")) {
            move.config(DEFAULT_PROTOCOL);
        }
        if (setup.bug("default-port", "Pekko keeps its own port, 17355")) {
            move.config(DEFAULT_PORT);
        }
        // Only the real Artery shows whether the two libraries understand each other's bytes.
        return move.realRemoting();
    }

    /** @param settings HOCON that overrides the application's settings */
    static ProcessScenario move(String settings) {
        Program akka = Program.inJars(TicketService.class.getName(),
                "../akka-version/target/classes:../akka-version/target/lib/*");
        return Scenario.processes(4, () -> TicketService.main(new String[0]))
                .upgradesFrom(akka)
                .config(settings)
                .tolerates(SURGE)
                .clientsSend(rng -> "POST /queue" + rng.between(1, 3))
                .always("handed-out-once", MigrationScenario::areTicketsDistinct)
                .check(staysAvailable(Duration.ofMinutes(1)))
                .check(reunites(Duration.ofMinutes(1)));
    }

    private static boolean areTicketsDistinct(States states) {
        List<String> tickets =
                states.replies(HttpReply.class).stream().filter(HttpReply::isSuccess).map(HttpReply::body).toList();
        return Set.copyOf(tickets).size() == tickets.size();
    }
}

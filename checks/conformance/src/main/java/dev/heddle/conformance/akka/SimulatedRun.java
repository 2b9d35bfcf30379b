package dev.heddle.conformance.akka;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.ActorSystem;
import akka.actor.Address;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.conformance.ProgramMethod;
import dev.heddle.conformance.ReportedOutcome;
import dev.heddle.system.Invariants;
import java.util.List;
import java.util.stream.IntStream;

/** The scenario that runs a program in Heddle. */
final class SimulatedRun {
    private static final String SYSTEM = "conformance";

    private enum Start {
        MAIN, ACTOR
    }

    private SimulatedRun() {}

    static Scenario scenario(Setup setup) {
        String name = setup.option("program", "NAME", "the program to run", "patterns.ClassicActors.ask");
        Start start = setup.option("start", "the code that calls the program", Start.MAIN);
        ProgramMethod program = ProgramMethod.named(SimulatedRun.class.getPackageName(), name);
        ReportedOutcome outcome = new ReportedOutcome();
        return (start == Start.MAIN ? processes(program, outcome) : oneActor(program, outcome))
                .check(Invariants.properties(outcome.isAllowedBy(program)))
                .checkOnRequest(Invariants.properties(outcome.noneYet()));
    }

    private static Scenario processes(ProgramMethod program, ReportedOutcome outcome) {
        int nodes = program.declaration().nodes();
        List<Address> addresses = nodes == 1 ? List.of()
                : IntStream.rangeClosed(1, nodes).mapToObj(node -> new Address("akka", SYSTEM, "n" + node, 2551))
                        .toList();
        List<String> seeds = addresses.stream().map(address -> "\"" + address + "\"").toList();
        Config config = ConfigFactory.parseString("akka { cluster.seed-nodes = " + seeds + " }")
                .withFallback(Host.config(program.declaration())).withFallback(ConfigFactory.load());
        return Scenario.processes(nodes, node -> {
            ActorSystem system = Host.createSystem(SYSTEM, node, config);
            outcome.report(program.run(new Host(system, node, addresses)));
        });
    }

    private static Scenario oneActor(ProgramMethod program, ReportedOutcome outcome) {
        Reactions.Handler run =
                (context, message) -> outcome.report(program.run(new Host(context.getSystem(), 1, List.of())));
        return Scenario.of(node("n1", node -> Reactions.props(run)).receivesFirst(node -> "run"))
                .config(Host.config(program.declaration()).root().render(ConfigRenderOptions.concise()));
    }
}

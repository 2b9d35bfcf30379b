package dev.heddle.harness.run;

import java.util.List;

/**
 * The parts of a target for which a pass needs evidence, apart from its commands, faults and invariants.
 *
 * @param processes the names of the application's processes, each of which must come up
 * @param upgraded the names of the processes that start only in an upgrade
 * @param clients the names of the clients that are written as code, each of which must complete a session
 * @param waivers the names of the obligations that the target waives
 */
public record Declarations(List<String> processes, List<String> upgraded, List<String> clients, List<String> waivers) {
    public static final Declarations NONE = new Declarations(List.of(), List.of(), List.of(), List.of());

    public Declarations {
        processes = List.copyOf(processes);
        upgraded = List.copyOf(upgraded);
        clients = List.copyOf(clients);
        waivers = List.copyOf(waivers);
    }
}

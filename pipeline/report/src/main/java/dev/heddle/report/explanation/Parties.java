package dev.heddle.report.explanation;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.log.HeapInspector;
import dev.heddle.harness.world.log.Note;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The names of the actors and processes whose objects a {@link HeapInspector} reads. */
final class Parties {
    private Parties() {}

    /** Returns the actors that have run in the step that just ended, and their process. */
    static Set<String> ofStep(World world, List<Note> notes) {
        Set<String> parties = new TreeSet<>();
        Node node = world.acted() < 0 ? null : world.nodes().get(world.acted());
        if (node != null && !node.isServer()) {
            parties.add(node.name());
            notes.stream().filter(note -> note.kind() == Note.Kind.ACTOR).map(Note::about).forEach(parties::add);
        }
        return parties;
    }

    /** Returns the parties that are running in any of the given roles. */
    static List<String> inRoles(World world, Set<String> roles) {
        Stream<String> nodes = world.nodes().stream().filter(node -> node.up() && !node.isServer()).map(Node::name);
        return Stream.concat(nodes, world.log().heap().actors().stream()).distinct()
                .filter(party -> roles.contains(roleOf(party))).toList();
    }

    /** Returns the part of a name that is the same on all nodes of one kind. */
    static String roleOf(String party) {
        return party.contains("/") ? party.substring(party.indexOf('/')) : ShortForms.template(party);
    }

    /** Returns true if an actor or thread is a party, or belongs to its process. */
    static boolean includes(String party, String owner) {
        return party.equals(owner) || party.equals(Event.nodeOf(owner));
    }
}

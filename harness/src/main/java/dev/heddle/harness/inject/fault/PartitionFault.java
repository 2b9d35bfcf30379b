package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.LinkAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Network;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The network partition fault, which cuts links between nodes, in one or both directions, and heals them. */
public final class PartitionFault {
    /** The maximum number of nodes that are assigned a side at random, so that the number of splits fits in an int. */
    private static final int MAX_CHOSEN = 20;

    private static final Move CUT = new Move.WhileBusy("cut", 0.001, 0.05) {
        @Override
        public int count(World world) {
            return world.size() * (world.size() - 1) - world.network().cuts();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return LinkAction.onLink(world.nodes(), (from, to) -> !world.network().isCut(from, to), i, Cut::new);
        }
    };
    public static final Move SPLIT = new Move.WhileBusy("split", 0.001, 0.05) {
        @Override
        public int count(World world) {
            return world.size() < 2 ? 0 : (1 << Math.min(world.size() - 1, MAX_CHOSEN)) - 1;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            List<String> with = new ArrayList<>();
            List<String> without = new ArrayList<>();
            for (Node node : world.nodes()) {
                boolean first =
                        node.index() == 0 || (node.index() <= MAX_CHOSEN && (i >> (node.index() - 1) & 1) == 1);
                (first ? with : without).add(node.name());
            }
            return new Partition(List.of(with, without));
        }
    };
    /** The name of the move that heals links. */
    public static final String HEAL_MOVE = "heal";

    private static final Move HEAL = new Move.Repair(HEAL_MOVE, 0.005, 0.3) {
        @Override
        public int count(World world) {
            int cuts = healable(world.network());
            return cuts == 0 ? 0 : cuts + 1;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            if (i == healable(world.network())) {
                return new HealAll();
            }
            return LinkAction.onLink(world.nodes(), world.network()::isHealable, i, Heal::new);
        }
    };
    public static final FaultKind KIND = new FaultKind(
            "partition",
            List.of(
                    LinkAction.verb("cut", Cut::new),
                    new Verb("heal n1 -> n2",
                            (form, rest) -> rest.equals("all") ? new HealAll() : form.pair(rest, Heal::new)),
                    new Verb("partition n1 n2 | n3 n4", PartitionFault::partition)),
            List.of(CUT, SPLIT, HEAL))
            .inFamily(FaultKind.ISOLATION)
            .onlyIf(world -> world.size() > 1).actingOn(world -> world.network().wasUsed());

    private PartitionFault() {}

    private static Partition partition(Form form, String rest) {
        List<List<String>> groups = new ArrayList<>();
        for (String group : rest.split(" \\| ", -1)) {
            groups.add(Arrays.stream(group.split(" ", -1)).map(form::name).toList());
        }
        if (groups.size() < 2) {
            throw form.mismatch();
        }
        return new Partition(groups);
    }

    private static int healable(Network network) {
        return network.cuts() - network.severed();
    }

    /** Cuts the link from one node to another. */
    public record Cut(String from, String to) implements LinkAction {
        @Override
        public String line() {
            return "cut " + from + " -> " + to;
        }

        @Override
        public String words(UnaryOperator<String> shown) {
            return "the link " + from + " -> " + to + " is cut";
        }

        @Override
        public ExternalAction repair() {
            return new HealAll();
        }

        @Override
        public List<Event> milderForms() {
            return List.of(new Reset(from, to));
        }

        @Override
        public boolean possible(Network network, Node source, Node target) {
            return !network.isCut(source, target);
        }

        @Override
        public void applyTo(World world) {
            world.network().cut(world.requireNode(from), world.requireNode(to));
        }
    }

    /** An event that heals the link from one node to another. */
    public record Heal(String from, String to) implements LinkAction {
        @Override
        public String line() {
            return "heal " + from + " -> " + to;
        }

        @Override
        public boolean isRepair() {
            return true;
        }

        @Override
        public String words(UnaryOperator<String> shown) {
            return "the link " + from + " -> " + to + " is healed";
        }

        @Override
        public boolean ends(Event earlier) {
            return earlier.equals(new Cut(from, to));
        }

        @Override
        public boolean possible(Network network, Node source, Node target) {
            return network.isHealable(source, target);
        }

        @Override
        public void applyTo(World world) {
            world.network().heal(world.requireNode(from), world.requireNode(to));
        }
    }

    /** An event that heals every link that is cut but not severed. */
    public record HealAll() implements ExternalAction {
        @Override
        public String line() {
            return "heal all";
        }

        @Override
        public boolean isRepair() {
            return true;
        }

        @Override
        public String words(UnaryOperator<String> shown) {
            return "all cut links are healed";
        }

        @Override
        public List<String> nodes() {
            return List.of();
        }

        @Override
        public boolean ends(Event earlier) {
            return earlier instanceof Cut || earlier instanceof Partition;
        }

        @Override
        public boolean possible(World world) {
            return true;
        }

        @Override
        public void applyTo(World world) {
            world.network().healAll();
        }
    }

    /** An event that cuts all links between nodes in different groups, in both directions. */
    public record Partition(List<List<String>> groups) implements ExternalAction {
        public Partition {
            groups = groups.stream().map(List::copyOf).toList();
        }

        @Override
        public String line() {
            return "partition " + String.join(" | ", groups(" "));
        }

        private List<String> groups(String between) {
            return groups.stream().map(group -> String.join(between, group)).toList();
        }

        @Override
        public String words(UnaryOperator<String> shown) {
            return "network partition: " + String.join(" / ", groups(", "));
        }

        @Override
        public List<String> nodes() {
            return groups.stream().flatMap(List::stream).toList();
        }

        /** Returns the smallest group. */
        @Override
        public List<String> victims() {
            return Collections.min(groups, Comparator.comparingInt(List::size));
        }

        @Override
        public @Nullable Event withoutNode(String node) {
            List<List<String>> left = groups.stream()
                    .map(group -> group.stream().filter(n -> !n.equals(node)).toList())
                    .filter(group -> !group.isEmpty())
                    .toList();
            return left.size() < 2 ? null : new Partition(left);
        }

        @Override
        public ExternalAction repair() {
            return new HealAll();
        }

        /** Returns true if the partition separates two servers, or isolates a server from several other nodes. */
        @Override
        public boolean hitsServers(World world) {
            List<List<String>> withServers = groups.stream()
                    .filter(group -> group.stream().map(world::node).anyMatch(Node::isServer)).toList();
            return withServers.size() > 1
                    || (withServers.size() == 1 && withServers.get(0).size() == 1 && nodes().size() > 2);
        }

        /** Returns resets of all connections between the groups. */
        @Override
        public List<Event> milderForms() {
            List<Event> resets = new ArrayList<>();
            forEachLink((from, to) -> resets.add(new Reset(from, to)));
            return resets;
        }

        private void forEachLink(BiConsumer<String, String> action) {
            for (List<String> group : groups) {
                for (List<String> other : groups) {
                    for (int i = 0; group != other && i < group.size(); i++) {
                        for (String to : other) {
                            action.accept(group.get(i), to);
                        }
                    }
                }
            }
        }

        @Override
        public boolean possible(World world) {
            List<String> all = nodes();
            return all.stream().allMatch(name -> world.node(name) != null)
                    && all.stream().distinct().count() == all.size();
        }

        @Override
        public void applyTo(World world) {
            forEachLink((from, to) -> world.network().cut(world.requireNode(from), world.requireNode(to)));
        }
    }
}

package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Impairments;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.host.Impairment;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An {@link Impairment} of the packets from one node to another.
 *
 * @param amount a number in the impairment's unit, or 0 if it has none
 * @param packet the position of the first packet that it can affect, where 1 is the next
 */
public record NetworkFault(Impairment impairment, String from, String to, long amount, int packet)
        implements ExternalAction {
    /** A peer whose machine responds but whose process does not. */
    static final FaultKind HANG = FaultKind.of("hang", Impairment.HANG, Impairment.STALL_REPLY);

    /** A connection whose packets are dropped, so that neither side notices that it is dead. */
    static final FaultKind HALF_OPEN = FaultKind.of("half-open",
            Impairment.LOSE_CONNECT, Impairment.LOSE_CLOSE, Impairment.BLACK_HOLE, Impairment.FORGET_IDLE);

    static final FaultKind HTTP_ERROR = FaultKind.of("http-error", Impairment.ERROR_BEFORE, Impairment.ERROR_AFTER);

    /** The impairments that occur even without a fault. */
    public static final List<Impairment> ORDINARY =
            Stream.of(Impairment.values()).filter(Impairment::isOrdinary).toList();

    static final List<Verb> VERBS = Stream.of(Impairment.values()).map(NetworkFault::verb).toList();

    private static final int NANOS_PER_MILLI = 1_000_000;
    private static final double SHORTEST_MILLIS = 1_000;
    private static final double LONGEST_MILLIS = 60_000;
    /** The length of a typical message header, such as a type field and a length field. */
    private static final int PREFIX_BYTES = 8;

    private static Verb verb(Impairment impairment) {
        long example = switch (impairment.unit()) {
            case NONE -> 0;
            case BYTES -> 7;
            case MILLIS -> 3_000;
            case STATUS -> 503;
        };
        return new Verb(new NetworkFault(impairment, "n1", "n2", example, 1).line(),
                (form, rest) -> read(impairment, form, rest));
    }

    private static Event read(Impairment impairment, Form form, String rest) {
        Matcher parts = Pattern.compile("(\\S+) -> (\\S+)" + switch (impairment.unit()) {
            case NONE -> "()";
            case BYTES -> " ([0-9]{1,9}) bytes?";
            case MILLIS -> " ([0-9.]+s)";
            case STATUS -> " ([45][0-9][0-9])";
        } + "( #(\\S+))?").matcher(rest);
        if (!parts.matches()) {
            throw form.mismatch();
        }
        long amount = switch (impairment.unit()) {
            case NONE -> 0;
            case MILLIS -> form.nanos(parts.group(3)) / NANOS_PER_MILLI;
            case BYTES, STATUS -> Long.parseLong(parts.group(3));
        };
        return new NetworkFault(impairment, parts.group(1), parts.group(2), amount,
                parts.group(4) == null ? 1 : form.number(parts.group(5)));
    }

    /** Chooses random impairment parameters for the packet that arrives next. */
    public static NetworkFault at(Packet packet, Impairment impairment, Rng rng) {
        long amount = switch (impairment.unit()) {
            case NONE -> 0;
            case BYTES -> drawCut(packet, impairment == Impairment.SPLIT_WRITE ? 1 : 0, rng);
            case MILLIS -> (long) rng.nextLogUniform(SHORTEST_MILLIS, LONGEST_MILLIS);
            case STATUS -> rng.chance(0.5) ? 503 : 429;
        };
        return new NetworkFault(impairment, packet.source().name(), packet.destination().name(), amount, 1);
    }

    /** Draws a random byte offset, but favors the boundaries at which parsers change state. */
    private static int drawCut(Packet packet, int least, Rng rng) {
        int last = packet.length() - 1;
        int cut = switch (rng.nextInt(4)) {
            case 0 -> rng.nextBetween(least, PREFIX_BYTES);
            case 1 -> packet.headLength();
            case 2 -> last;
            default -> rng.nextBetween(least, last);
        };
        return Math.max(least, Math.min(cut, last));
    }

    /** Returns this fault for a different packet position. */
    public NetworkFault atPacket(int location) {
        return new NetworkFault(impairment, from, to, amount, location);
    }

    @Override
    public String line() {
        return impairment.id() + " " + from + " -> " + to + (amountText().isEmpty() ? "" : " " + amountText())
                + (packet == 1 ? "" : " #" + packet);
    }

    private String amountText() {
        return switch (impairment.unit()) {
            case NONE -> "";
            case BYTES -> amount + (amount == 1 ? " byte" : " bytes");
            case MILLIS -> Form.seconds(amount * NANOS_PER_MILLI);
            case STATUS -> Long.toString(amount);
        };
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return (packet == 1 ? "" : "after " + Quantity.of(packet - 1, "packet") + ", ")
                + impairment.words(from, to, amountText());
    }

    @Override
    public List<String> nodes() {
        return from.equals(to) ? List.of(from) : List.of(from, to);
    }

    @Override
    public boolean faultFree() {
        return impairment.isOrdinary();
    }

    @Override
    public List<Event> milderForms() {
        return impairment.unit() != Impairment.Unit.MILLIS ? List.of() : Form.rounder(amount).stream()
                .<Event>map(shorter -> new NetworkFault(impairment, from, to, shorter, packet)).toList();
    }

    @Override
    public List<Event> earlierForms() {
        return impairment.isImmediate() ? List.of() : List.of(this);
    }

    /** Returns false for client connections, whose faults count as application faults. */
    @Override
    public boolean hitsServers(World world) {
        return ExternalAction.super.hitsServers(world)
                && nodes().stream().map(world::node).noneMatch(Node::isClient);
    }

    @Override
    public boolean possible(World world) {
        return world.simulated() && world.network().impairments().reach(world.node(from), world.node(to));
    }

    @Override
    public void applyTo(World world) {
        Impairments impairments = world.network().impairments();
        if (impairment.isImmediate()) {
            impairments.flows(impairment).stream()
                    .filter(flow -> flow.client() == world.node(from) && flow.server() == world.node(to))
                    .forEach(flow -> flow.suffer(impairment));
        } else {
            Impairments.Hit hit = new Impairments.Hit(impairment, amount);
            world.port().calls().faults()
                    .hitsNextArrival(impairments.add(hit, world.requireNode(from), world.requireNode(to), packet));
        }
    }
}

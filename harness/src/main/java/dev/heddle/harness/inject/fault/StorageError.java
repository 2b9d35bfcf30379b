package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.disk.DiskError;
import dev.heddle.harness.world.disk.NodeDisk;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An injected disk error that happens at the node's next read, write or crash, or fills its disk.
 *
 * @param write the position of the write or sync that fails, where 1 is the next; 1 for other errors
 * @param partway true if the error {@linkplain NodeDisk#faultPartway strikes in the middle} of an operation on a file
 */
record StorageError(String node, DiskError error, int write, boolean partway) implements NodeAction {
    private static final String PARTWAY = " partway";
    /** The furthest operation at which a random error is aimed. A sync follows its writes within the same step. */
    private static final int FURTHEST_RANDOM_WRITE = 3;
    /** The errors that any disk can have. A disk with files can also be full. */
    private static final DiskError[] ERRORS = {DiskError.READ, DiskError.WRITE, DiskError.TORN};
    private static final Move MOVE = new Move.WhileBusy("storage", 0.001, 0.05) {
        @Override
        public int count(World world) {
            return world.size() * ERRORS.length;
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Node node = world.nodes().get(i / ERRORS.length);
            DiskError error = ERRORS[i % ERRORS.length];
            StorageError one = node.disk().hasFiles()
                    ? drawForFiles(node.name(), error, rng)
                    : new StorageError(node.name(), error, 1, false);
            return one.possible(world) ? one : null;
        }
    };
    static final FaultKind KIND =
            new FaultKind("storage", new Verb("storage-error n1 write", StorageError::read), MOVE).harsh()
                    .actingOn(world -> world.nodes().stream().anyMatch(node -> node.disk().wasUsed()));

    private static StorageError drawForFiles(String node, DiskError drawn, Rng rng) {
        // Any power loss can already tear writes to files, so inject a full disk instead.
        DiskError error = drawn == DiskError.TORN ? DiskError.FULL : drawn;
        boolean partway = error.canStrikePartway() && rng.chance(0.5);
        int write = partway && error == DiskError.WRITE ? 1 + rng.nextInt(FURTHEST_RANDOM_WRITE) : 1;
        return new StorageError(node, error, write, partway);
    }

    private static Event read(Form form, String text) {
        boolean partway = text.endsWith(PARTWAY);
        String rest = partway ? text.substring(0, text.length() - PARTWAY.length()) : text;
        int space = rest.indexOf(' ');
        if (rest.matches("\\S+ " + DiskError.WRITE.id() + " #[1-9][0-9]{0,8}")) {
            return new StorageError(form.name(rest.substring(0, space)), DiskError.WRITE,
                    form.number(rest.substring(rest.lastIndexOf('#') + 1)), partway);
        }
        for (DiskError error : DiskError.values()) {
            boolean hasForm = !partway || error.canStrikePartway();
            if (hasForm && space > 0 && rest.substring(space + 1).equals(error.id())) {
                return new StorageError(form.name(rest.substring(0, space)), error, 1, partway);
            }
        }
        throw form.mismatch();
    }

    /** Returns this error, aimed at another write or sync. */
    StorageError atWrite(int position) {
        return new StorageError(node, error, position, partway);
    }

    @Override
    public String line() {
        return "storage-error " + node + " " + error.id() + (write == 1 ? "" : " #" + write) + (partway ? PARTWAY : "");
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return switch (error) {
            case READ -> "the next disk read on " + node + " will fail";
            case WRITE -> wordsOfWrite() + (partway ? PARTWAY : "");
            case FULL -> "the disk on " + node + " is full until "
                    + (partway ? "a write has stored what fits and has failed" : "its next crash");
            case TORN -> "the next crash of " + node
                    + " will keep some unsynced records, the last one half-written";
        };
    }

    private String wordsOfWrite() {
        return write == 1 ? "the next disk write or sync on " + node + " will fail"
                : "of the next " + write + " disk changes and syncs on " + node + ", the last will fail";
    }

    @Override
    public List<Event> milderForms() {
        return partway ? List.of(new StorageError(node, error, write, false)) : List.of();
    }

    @Override
    public boolean possible(Node own) {
        return !own.isServer() && !own.disk().isDue(error);
    }

    @Override
    public void applyTo(World world, Node own) {
        if (partway) {
            own.disk().faultPartway(error, write);
        } else {
            own.disk().fault(error, write);
        }
    }
}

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
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An injected disk error that happens at the node's next read, write or crash, or fills its disk.
 *
 * @param write the position of the write or sync that fails, where 1 is the next; 1 for other errors
 */
record StorageError(String node, DiskError error, int write) implements NodeAction {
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
            // Any power loss can already tear writes to files, so inject a full disk instead.
            boolean fills = error == DiskError.TORN && node.disk().hasFiles();
            StorageError one = new StorageError(node.name(), fills ? DiskError.FULL : error, 1);
            return one.possible(world) ? one : null;
        }
    };
    static final FaultKind KIND =
            new FaultKind("storage", new Verb("storage-error n1 write", StorageError::read), MOVE).harsh()
                    .actingOn(world -> world.nodes().stream().anyMatch(node -> node.disk().wasUsed()));

    private static Event read(Form form, String rest) {
        int space = rest.indexOf(' ');
        if (rest.matches("\\S+ " + DiskError.WRITE.id() + " #[1-9][0-9]{0,8}")) {
            return new StorageError(form.name(rest.substring(0, space)), DiskError.WRITE,
                    form.number(rest.substring(rest.lastIndexOf('#') + 1)));
        }
        for (DiskError error : DiskError.values()) {
            if (space > 0 && rest.substring(space + 1).equals(error.id())) {
                return new StorageError(form.name(rest.substring(0, space)), error, 1);
            }
        }
        throw form.mismatch();
    }

    @Override
    public String line() {
        return "storage-error " + node + " " + error.id() + (write == 1 ? "" : " #" + write);
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return switch (error) {
            case READ -> "the next disk read on " + node + " will fail";
            case WRITE -> write == 1 ? "the next disk write or sync on " + node + " will fail"
                    : "of the next " + write + " disk changes and syncs on " + node + ", the last will fail";
            case FULL -> "the disk on " + node + " is full until its next crash";
            case TORN -> "the next crash of " + node
                    + " will keep some unsynced records, the last one half-written";
        };
    }

    @Override
    public boolean possible(Node own) {
        return !own.isServer() && !own.disk().isDue(error);
    }

    @Override
    public void applyTo(World world, Node own) {
        own.disk().fault(error, write);
    }
}

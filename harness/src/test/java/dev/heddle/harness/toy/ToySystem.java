package dev.heddle.harness.toy;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import java.util.Optional;

/** The toy's nodes in one world. */
final class ToySystem implements TargetSystem {
    private final World world;
    private final ToyTarget target;

    ToySystem(World world, ToyTarget target) {
        this.world = world;
        this.target = target;
    }

    @Override
    public void start(Node node) {
        ToyNode started = new ToyNode(world, node, this, target);
        node.handle(started);
        started.start();
    }

    @Override
    public void stop(Node node) {}

    @Override
    public Message command(Endpoint client, Node node, String text, int operation) {
        return new ToyMessage(client, node.endpoint(), text, this::receive);
    }

    void receive(ToyMessage letter) {
        ((ToyNode) letter.to().node().handle()).receive(letter);
    }

    @Override
    public NodeView view(Node node) {
        return (ToyNode) node.handle();
    }

    @Override
    public Violation attribute(Violation violation) {
        return violation.detail().contains(ToyTarget.DEFECT.id()) ? violation.causedBy(ToyTarget.DEFECT) : violation;
    }

    @Override
    public Optional<KnownDefect> excuse(Violation violation) {
        return Optional.of(ToyTarget.DEFECT).filter(defect -> violation.detail().contains(ToyTarget.EXCUSED));
    }

    @Override
    public void reset() {}

    @Override
    public void close() {}
}

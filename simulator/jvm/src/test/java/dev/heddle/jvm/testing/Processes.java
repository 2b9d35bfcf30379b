package dev.heddle.jvm.testing;

import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.statics.StaticState;

/** The smallest adapter: a process for each incarnation of a node. */
final class Processes implements TargetSystem {
    private final StaticState defined = new StaticState();
    private final World world;
    private final Runnable main;
    private final SimulatedJvm jvm;

    Processes(World world, Runnable main, ClassLoader loader) {
        this.world = world;
        this.main = main;
        jvm = new SimulatedJvm(world, loader, defined.restarted(world::seed, false));
    }

    @Override
    public void start(Node node) {
        long seed = Mix64.mix(world.seed(), 100 * node.index() + node.incarnation());
        jvm.start(node, defined.restarted(() -> seed, false)).run(node.endpoint(), main);
    }

    @Override
    public void abandon(Node node) {
        jvm.abandon(node);
    }

    @Override
    public boolean isPreempted() {
        return jvm.isPreempted();
    }

    @Override
    public void observe(Runnable engine) {
        jvm.observe(() -> {
            engine.run();
            return null;
        });
    }

    @Override
    public void stop(Node node) {
        jvm.tcp().crashed(node);
    }

    @Override
    public Message command(Endpoint client, Node node, String text, int operation) {
        throw new UnsupportedOperationException("there are no clients");
    }

    @Override
    public NodeView view(Node node) {
        return null;
    }

    @Override
    public void reset() {
        jvm.reset(defined.restarted(world::seed, false));
    }

    @Override
    public void close() {}
}

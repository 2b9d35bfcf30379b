package dev.heddle.akka.service;

import dev.heddle.akka.actor.Activity;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.InjectedException;
import dev.heddle.harness.world.Task;
import dev.heddle.jvm.SimulatedProcess;
import java.util.function.Consumer;

/** A message between a node and an external service: an answer on its way, or a request to a database. */
final class ServiceExchange extends Task {
    private final SimulatedProcess process;
    private final String text;
    private final Runnable arrives;
    private final Consumer<Throwable> fails;

    /** @param fails ends the call with an exception instead of the answer */
    ServiceExchange(
            SimulatedProcess process, Endpoint caller, String text, Runnable arrives, Consumer<Throwable> fails) {
        super(caller);
        this.process = process;
        this.text = text;
        this.arrives = arrives;
        this.fails = fails;
    }

    @Override
    public boolean isServiceExchange() {
        return true;
    }

    @Override
    protected void perform() {
        process.run(owner(), () -> {
            Activity.current().beginHandler();
            try {
                process.jvm().port().enters();
            } catch (InjectedException lost) {
                fails.accept(lost);
                return;
            }
            arrives.run();
        });
    }

    @Override
    protected String describe() {
        return text;
    }
}

package dev.heddle.system.service;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Task;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.jvm.process.SimulatedProcess;
import java.util.Optional;
import java.util.function.Consumer;

/** A message between a node and an external service: a reply in transit, or a request to a database. */
public final class ServiceExchange extends Task {
    private final SimulatedProcess process;
    private final String text;
    private final Runnable arrives;
    private final Consumer<Throwable> fails;
    private Optional<String> delayingPeer = Optional.empty();

    /** @param fails ends the call with an exception instead of the reply */
    public ServiceExchange(
            SimulatedProcess process, Endpoint caller, String text, Runnable arrives, Consumer<Throwable> fails) {
        super(caller);
        this.process = process;
        this.text = text;
        this.arrives = arrives;
        this.fails = fails;
    }

    /** Lets this message be late while a service is slow. That must apply to exactly one message of each call. */
    public ServiceExchange delayedBy(Optional<String> service) {
        delayingPeer = service;
        return this;
    }

    @Override
    public Optional<String> delayingPeer() {
        return delayingPeer;
    }

    /** Sends this message, and passes it to the reporter if calls are logged. */
    public void submit(Consumer<Pending> reporter) {
        process.jvm().port().submit(this);
        if (process.jvm().port().calls().isWanted()) {
            reporter.accept(this);
        }
    }

    @Override
    public boolean isServiceExchange() {
        return true;
    }

    @Override
    protected void perform() {
        process.run(owner(), () -> {
            if (process.jvm().port().losesCall()) {
                fails.accept(InjectedException.ofLostCall());
            } else {
                arrives.run();
            }
        });
    }

    @Override
    protected String describe() {
        return text;
    }
}

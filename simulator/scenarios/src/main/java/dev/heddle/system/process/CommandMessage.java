package dev.heddle.system.process;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import java.util.function.Consumer;

/** A client's command to a process. Its contents are created on arrival, because they need the actor system. */
final class CommandMessage extends Message {
    private final String text;
    private final Consumer<Message> arrives;

    CommandMessage(Endpoint client, Endpoint node, String text, Consumer<Message> arrives) {
        super(client, node);
        this.text = text;
        this.arrives = arrives;
    }

    @Override
    protected void perform() {
        arrives.accept(this);
    }

    @Override
    protected Message copy() {
        return new CommandMessage(from(), to(), text, arrives);
    }

    @Override
    protected String describe() {
        return text;
    }
}

package dev.heddle.akka.process;

import dev.heddle.akka.text.Texts;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import java.util.function.Consumer;

/** A serialized message between two cluster nodes. */
final class RemoteMessage extends Message {
    private final Content content;
    /** The state of the application's message when it was sent, or null for Akka's own messages. */
    private final Object state;
    private final Consumer<Message> arrives;

    /**
     * The data shared by all copies of a message.
     *
     * @param message the message before serialization, used for its text
     */
    record Content(Object message, Texts texts, boolean lossless) {}

    RemoteMessage(Endpoint from, Endpoint to, Content content, Consumer<Message> arrives) {
        super(from, to);
        this.content = content;
        this.arrives = arrives;
        state = Texts.isInternal(content.message) ? null : content.texts.state(content.message);
    }

    @Override
    protected void perform() {
        arrives.accept(this);
    }

    @Override
    protected Message copy() {
        return new RemoteMessage(from(), to(), content, arrives);
    }

    @Override
    protected boolean lossless() {
        return content.lossless;
    }

    @Override
    protected boolean isRetransmitted() {
        return true;
    }

    @Override
    protected String describe() {
        return state == null ? kind() : content.texts.text(state);
    }

    @Override
    public String kind() {
        String byClass = Texts.kind(content.message);
        return byClass == null ? super.kind() : byClass;
    }

    @Override
    public boolean isProtocol() {
        return state == null;
    }
}

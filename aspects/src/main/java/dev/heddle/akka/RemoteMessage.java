package dev.heddle.akka;

import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Message;

/** A message between two nodes of a cluster, which was serialized. */
final class RemoteMessage extends Message {
    private final Object content;
    private final Texts texts;
    /** The state of the application's message when it was sent, or null for a message of Akka. */
    private final Object state;
    private final boolean lossless;
    private final Runnable arrives;

    /** @param content the message before serialization, used for its text */
    RemoteMessage(Endpoint from, Endpoint to, Object content, Texts texts, boolean lossless, Runnable arrives) {
        super(from, to);
        this.content = content;
        this.texts = texts;
        boolean internal = content.getClass().getName().startsWith("akka.")
                && !"ShardingEnvelope".equals(Texts.kind(content));
        state = internal ? null : texts.state(content);
        this.lossless = lossless;
        this.arrives = arrives;
    }

    @Override
    protected void perform() {
        arrives.run();
    }

    @Override
    protected Message copy() {
        return new RemoteMessage(from(), to(), content, texts, lossless, arrives);
    }

    @Override
    protected boolean lossless() {
        return lossless;
    }

    @Override
    protected String describe() {
        return state == null ? kind() : texts.text(state);
    }

    @Override
    public String kind() {
        String byClass = Texts.kind(content);
        return byClass == null ? super.kind() : byClass;
    }
}

package dev.heddle.api;

import java.util.concurrent.CompletionStage;

/** The network between the nodes and a {@link Service} that they call through Java methods instead of TCP. */
@Experimental
public interface ServiceContext {

    /**
     * Sends a request or an answer between the node whose code is running and the service. The stage completes in a
     * later step of that node, and never if the node crashes first. The fault {@code slow-service} delays the stage,
     * and the fault {@code service} fails it.
     *
     * @param text the name of the step in schedules; it must be the same in every run
     */
    CompletionStage<Void> transmit(String text);

    /** Runs code when the node whose code is running crashes, for example to end its session. */
    void onCrash(Runnable cleanup);
}

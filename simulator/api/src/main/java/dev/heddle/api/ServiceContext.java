package dev.heddle.api;

import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The network between the nodes and a {@link Service} that they call through Java methods instead of TCP. */
@Experimental
public interface ServiceContext {

    /**
     * Sends a request or a reply between the current node and the service. The stage completes in a
     * later step of that node, or never if the node crashes first. The {@code slow-service} fault delays the stage,
     * and the {@code service} fault fails it.
     *
     * @param text the name of the step in schedules; it must be the same in every run
     */
    CompletionStage<Void> transmit(String text);

    /** Returns the name of the node whose code is running. Aborts the search if there is none. */
    String callingNode();

    /** Records a fact about the current node as a member of a Raft; see {@link RaftReporter}. */
    void report(RaftReporter.Fact fact, long number, Object value);

    /** Registers code to run when the current node crashes, for example to end its session. */
    void onCrash(Runnable cleanup);

    /**
     * Calls a method on a service's state without preemption. If the result is a {@code CompletionStage} or a Scala
     * {@code Future}, it is {@linkplain #transmit transmitted}.
     */
    @Nullable
    Object invoke(Service<?> service, Method method, Object[] arguments) throws Throwable;
}

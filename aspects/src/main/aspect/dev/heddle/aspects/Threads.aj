package dev.heddle.aspects;

import dev.heddle.akka.jdk.Blocking;
import dev.heddle.akka.jdk.Current;
import dev.heddle.akka.jdk.GlobalContext;
import dev.heddle.akka.jdk.ProcessControl;
import dev.heddle.akka.jdk.Stages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.aspectj.lang.annotation.SuppressAjWarnings;

/** Advice on calls that start threads or interfere with them. */
public aspect Threads {
    @SuppressAjWarnings("adviceDidNotMatch")
    before() : (call(void Thread+.start()) || call(* Executors.new*(..))
            || call(* java.util.Collection+.parallelStream()) || call(* java.util.stream.BaseStream+.parallel())
            || call(* java.util.concurrent.ForkJoinPool.commonPool())
            || call(* java.util.concurrent.CompletableFuture+.orTimeout(..))
            || call(* java.util.concurrent.CompletableFuture+.completeOnTimeout(..))
            || call(* java.util.concurrent.CompletableFuture+.delayedExecutor(long, java.util.concurrent.TimeUnit)))
            && Scope.target() {
        Blocking.refuse(thisJoinPointStaticPart.getSignature().toShortString());
    }

    @SuppressAjWarnings("adviceDidNotMatch")
    before() : (call(ExecutorService+.new(..)) || call(java.util.Timer+.new(..))) && Scope.target() {
        Blocking.refuse("new " + thisJoinPointStaticPart.getSignature().getDeclaringType().getSimpleName());
    }

    /** Calls that change the state of a thread, which all nodes and the scenario share. */
    @SuppressAjWarnings("adviceDidNotMatch")
    before(Thread thread) : (call(void Thread+.interrupt()) || call(void Thread+.stop())
            || call(void Thread+.suspend())) && target(thread) && Scope.target() {
        ProcessControl.refuse(thisJoinPointStaticPart, thread);
    }

    /** Scala's global execution context has threads of its own. */
    @SuppressAjWarnings("adviceDidNotMatch")
    Object around() : execution(* scala.concurrent.ExecutionContext*.global())
            || execution(* scala.concurrent.ExecutionContext*..*.global()) {
        return GlobalContext.INSTANCE;
    }

    /** Without an executor, these methods run on the JDK's common pool. */
    pointcut pooled() : !call(* *(.., Executor)) && Scope.target();

    @SuppressAjWarnings("adviceDidNotMatch")
    Object around(Object body) : call(static * CompletableFuture.*Async(*)) && args(body) && pooled() {
        return Current.isControlled() ? Stages.async(thisJoinPointStaticPart, null, body) : proceed(body);
    }

    @SuppressAjWarnings("adviceDidNotMatch")
    Object around(CompletionStage stage, Object body) :
            call(!static * CompletionStage+.*Async(*)) && target(stage) && args(body) && pooled() {
        return Current.isControlled() ? Stages.async(thisJoinPointStaticPart, stage, body) : proceed(stage, body);
    }

    @SuppressAjWarnings("adviceDidNotMatch")
    Object around(CompletionStage stage, Object other, Object body) :
            call(!static * CompletionStage+.*Async(*, *)) && target(stage) && args(other, body) && pooled() {
        return Current.isControlled()
                ? Stages.async(thisJoinPointStaticPart, stage, other, body)
                : proceed(stage, other, body);
    }

    /** Overrides the executor of {@code Patterns.ask} results, which use the common pool even for thenApply. */
    public Executor scala.concurrent.java8.FuturesConvertersImpl.CF.defaultExecutor() {
        return Stages.defaultExecutor();
    }

    /** The same class in the library of Scala 2.13, which Pekko uses. */
    public Executor scala.concurrent.impl.FutureConvertersImpl.CF.defaultExecutor() {
        return Stages.defaultExecutor();
    }
}

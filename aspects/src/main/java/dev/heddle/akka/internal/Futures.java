package dev.heddle.akka.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.util.Failure;
import scala.util.Success;

import scala.concurrent.Promise$;


/** Conversions between the futures of Scala and Java. The library for this differs between versions of Akka. */
public final class Futures {
    private Futures() {}

    /** Returns a stage that completes in the same step as a future. */
    public static <T> CompletionStage<T> toJava(Future<T> future) {
        CompletableFuture<T> stage = new CompletableFuture<>();
        future.onComplete(result -> result.isSuccess()
                ? stage.complete(result.get())
                : stage.completeExceptionally(result.failed().get()), ExecutionContext.fromExecutor(Runnable::run));
        return stage;
    }

    /** Returns a future that completes in the same step as a stage. */
    public static <T> Future<T> toScala(CompletionStage<T> stage) {
        Promise<T> promise = Promise$.MODULE$.apply();
        stage.whenComplete((value, failure) -> promise.complete(
                failure == null ? new Success<>(value) : new Failure<>(failure)));
        return promise.future();
    }
}

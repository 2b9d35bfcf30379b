package dev.heddle.akka.internal;

import akka.actor.Address;
import dev.heddle.system.cluster.SystemAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.concurrent.Promise$;
import scala.util.Failure;
import scala.util.Success;

/** Conversions between Scala and Java values. The conversion library differs between Akka versions. */
public final class Conversions {
    private Conversions() {}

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

    /** Converts a collection from any Scala version to a list. */
    public static <T> List<T> list(scala.collection.Iterable<T> collection) {
        List<T> result = new ArrayList<>();
        for (scala.collection.Iterator<T> all = collection.iterator(); all.hasNext();) {
            result.add(all.next());
        }
        return result;
    }

    /** Returns an address in the form that all processes share. */
    public static SystemAddress shared(Address address) {
        return address.hasLocalScope()
                ? new SystemAddress(address.protocol(), address.system(), "", 0)
                : new SystemAddress(
                        address.protocol(), address.system(), address.host().get(), (Integer) address.port().get());
    }

    public static Address address(SystemAddress shared) {
        return new Address(shared.protocol(), shared.system(), shared.host(), shared.port());
    }
}

package dev.heddle.examples.existing.kits;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.scalactic.source.Position;
import org.scalatest.Tag;
import org.scalatest.funsuite.AnyFunSuite;
import scala.jdk.javaapi.CollectionConverters;

/** A ScalaTest suite. It is written in Java, so that the build needs no Scala compiler. */
@SuppressWarnings("this-escape")
public class InScalaTest extends AnyFunSuite {
    public InScalaTest() {
        test("nothing is concurrent", () -> {});
        test("a future is awaited", () -> CompletableFuture.supplyAsync(() -> 1).join());
        test("a future is not awaited", () -> {
            CompletableFuture<Integer> future = CompletableFuture.supplyAsync(() -> 1);
            CompletableFuture.supplyAsync(() -> 2).join();
            if (!future.isDone()) {
                throw new AssertionError("the first future is not done");
            }
        });
    }

    private void test(String name, Runnable body) {
        test(name, CollectionConverters.asScala(List.<Tag>of()).toList(), () -> {
            body.run();
            return succeed();
        }, new Position("InScalaTest.java", "", 1));
    }
}

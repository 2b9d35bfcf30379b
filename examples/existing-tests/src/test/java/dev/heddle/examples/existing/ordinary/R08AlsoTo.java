// The main sink of a stream completes while a side sink behind an async boundary still lags.
// Expected: racy() can fail with an incomplete audit list. fixed() cannot fail.
package dev.heddle.examples.existing.ordinary;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class R08AlsoTo {
  final ActorSystem system = ActorSystem.create();
  @AfterEach void shutDown() { TestKit.shutdownActorSystem(system); }
  final List<Integer> audit = new CopyOnWriteArrayList<>();

  Pair<CompletionStage<Done>, CompletionStage<List<Integer>>> run() {
    return Source.range(1, 3)
        .alsoToMat(Sink.<Integer>foreach(n -> audit.add(n)).async(), Keep.right())
        .async().map(n -> n * 10)
        .async().map(n -> n + 1)
        .async().toMat(Sink.seq(), Keep.both())
        .run(system);
  }

  @Test @Tag("racy") void racy() throws Exception {
    assertEquals(List.of(11, 21, 31), run().second().toCompletableFuture().get(3, SECONDS));
    assertEquals(List.of(1, 2, 3), List.copyOf(audit));
  }

  @Test void fixed() throws Exception {
    var sinks = run();
    assertEquals(List.of(11, 21, 31), sinks.second().toCompletableFuture().get(3, SECONDS));
    sinks.first().toCompletableFuture().get(3, SECONDS);
    assertEquals(List.of(1, 2, 3), List.copyOf(audit));
  }
}

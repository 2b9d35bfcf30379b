// Retention deletes old snapshots in the background; the reply to a later command does not wait for that.
// Expected: racy() can fail, with two snapshots in the store. fixed() cannot fail.
package dev.heddle.examples.existing.ordinary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.apache.pekko.persistence.testkit.javadsl.SnapshotTestKit;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class R11SnapshotDeletion {
  final ActorTestKit kit = ActorTestKit.create(PersistenceTestKitPlugin.getInstance().config()
      .withFallback(PersistenceTestKitSnapshotPlugin.getInstance().config()));
  @AfterEach void shutDown() { kit.shutdownTestKit(); }
  final SnapshotTestKit snapshots = SnapshotTestKit.create(kit.system());
  final TestProbe<Integer> probe = kit.createTestProbe();

  void countToFive() {
    ActorRef<ActorRef<Integer>> counter = kit.spawn(new Counter());
    for (int n = 1; n <= 5; n++) {
      counter.tell(probe.getRef());
      probe.expectMessage(n);
    }
  }

  @Test @Tag("racy") void racy() {
    countToFive();
    assertEquals(1, snapshots.persistedInStorage("counter").size());
  }

  @Test void fixed() {
    countToFive();
    probe.awaitAssert(() -> { assertEquals(1, snapshots.persistedInStorage("counter").size()); return null; });
  }

  static class Counter extends EventSourcedBehavior<ActorRef<Integer>, Integer, Integer> {
    Counter() { super(PersistenceId.ofUniqueId("counter")); }
    @Override public Integer emptyState() { return 0; }
    @Override public CommandHandler<ActorRef<Integer>, Integer, Integer> commandHandler() {
      return (count, replyTo) -> Effect().persist(1).thenRun(replyTo::tell);
    }
    @Override public EventHandler<Integer, Integer> eventHandler() { return Integer::sum; }
    @Override public RetentionCriteria retentionCriteria() { return RetentionCriteria.snapshotEvery(2, 1); }
  }
}

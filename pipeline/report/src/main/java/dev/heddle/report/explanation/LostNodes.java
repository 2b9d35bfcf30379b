package dev.heddle.report.explanation;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.support.text.Clause.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The sentences about crashed nodes that their cluster has done nothing about. No step can show that. */
final class LostNodes {

    /** The time that a failure detector and a resolver need with Akka's default settings. */
    private static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Sentences sentences;
    private final AnnotatedExecution execution;
    private final int end;

    LostNodes(Sentences sentences, int end) {
        this.sentences = sentences;
        this.end = end;
        execution = sentences.execution();
    }

    List<String> words() {
        Map<String, Integer> lastCrashes = new TreeMap<>();
        IntStream.rangeClosed(0, end).filter(step -> execution.event(step) instanceof Crash)
                .forEach(step -> lastCrashes.put(execution.event(step).nodes().get(0), step));
        return lastCrashes.entrySet().stream().flatMap(crash -> neglect(crash.getKey(), crash.getValue()).stream())
                .toList();
    }

    private Optional<String> neglect(String node, int crash) {
        long elapsedNanos = execution.step(end).nanos() - execution.step(crash).nanos();
        int lastRemoval = seenByOthers(node, Type.REMOVAL).filter(step -> step < crash).max().orElse(-1);
        boolean wasMember = seenByOthers(node, Type.OBSERVATION).anyMatch(step -> step > lastRemoval && step < crash);
        boolean isDowned = sentences.steps().filter(step -> step > crash && step <= end)
                .anyMatch(step -> sentences.of(step).effects().stream().anyMatch(
                        effect -> effect.clause().values(Type.DOWNING).stream().anyMatch(Keys.mention(node))));
        boolean isRemoved = seenByOthers(node, Type.REMOVAL).anyMatch(step -> step > crash);
        if (!wasMember || isDowned || isRemoved || elapsedNanos < REACTION_NANOS) {
            return Optional.empty();
        }
        // A new incarnation can replace the old one without a removal.
        int restart = IntStream.rangeClosed(crash, end).filter(step -> execution.event(step).equals(new Recover(node)))
                .findFirst().orElse(end);
        long changes = seenByOthers(node, Type.OBSERVATION).filter(step -> step > restart)
                .filter(step -> sentences.of(step).effects().stream()
                        .anyMatch(effect -> !effect.clause().values(Type.MEMBER_STATUS).isEmpty()))
                .count();
        if (changes > 0) {
            return Optional.empty();
        }
        return Optional.of("In the " + ShortForms.duration(elapsedNanos) + " after step " + (crash + 1)
                + ", no other node removes the crashed " + node + " from its cluster"
                + (restart < end ? ", or lets the new " + node + " join." : "."));
    }

    private IntStream seenByOthers(String node, Type type) {
        return sentences.steps().filter(step -> step <= end && !node.equals(execution.step(step).nodeName()))
                .filter(step -> sentences.of(step).effects().stream()
                        .anyMatch(effect -> effect.clause().values(type).contains(node)));
    }
}

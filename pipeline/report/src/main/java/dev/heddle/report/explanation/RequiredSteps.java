package dev.heddle.report.explanation;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Shutdown;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.support.text.Clause.Type;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.log.HttpNotes;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rules for the steps that an explanation always shows. {@link Relevance} only adds context to them. */
final class RequiredSteps {

    /** The most commands and faults of a minimized schedule. A longer one shows only its last faults. */
    private static final int MAX_EVENTS = 12;

    /** The most steps that one rule adds. The latest ones are kept. */
    private static final int MAX_PER_RULE = 5;

    /** The most earlier statements that are shown of a transaction that holds a lock. */
    private static final int MAX_LOCKING_STATEMENTS = 3;

    /** The most causes of a reply that are searched, if its request is unknown. */
    private static final int MAX_CAUSES = 200;

    private final Sentences sentences;
    private final AnnotatedExecution execution;
    private final Violation violation;
    private final int end;
    private final SortedSet<Integer> required = new TreeSet<>();

    private RequiredSteps(Sentences sentences, Violation violation) {
        this.sentences = sentences;
        this.violation = violation;
        execution = sentences.execution();
        end = execution.end(violation);
    }

    /**
     * Returns the steps that the rules ask for, and the given ones, if they have a description.
     *
     * @param given the step of the violation and the decisive steps; -1 means none
     */
    static SortedSet<Integer> of(Sentences sentences, Violation violation, List<Integer> given) {
        RequiredSteps rules = new RequiredSteps(sentences, violation);
        given.forEach(rules::add);
        rules.addLastWrites();
        rules.addContenders();
        rules.addEndlessWaits();
        rules.addErrorReply();
        rules.addScheduledEvents();
        rules.addLifecycles();
        rules.addReactionsToLostNodes();
        return rules.required;
    }

    private void add(int step) {
        if (step >= 0 && step <= end && sentences.of(step).weight() > Sentences.SILENT) {
            required.add(step);
        }
    }

    private void addLatest(IntStream steps) {
        steps.boxed().distinct().sorted(Comparator.reverseOrder()).limit(MAX_PER_RULE).toList().forEach(this::add);
    }

    private IntStream described() {
        return sentences.steps().filter(step -> step <= end);
    }

    private Stream<Note> effects(int step) {
        return sentences.of(step).effects().stream();
    }

    /** Returns the values of a step's clauses of one type. */
    private List<String> values(int step, Type type) {
        return effects(step).flatMap(effect -> effect.clause().values(type).stream()).toList();
    }

    private boolean has(int step, Type type) {
        return effects(step).anyMatch(effect -> effect.clause().is(type));
    }

    /** Adds each command, fault and preemption, and each call that a fault has hit. */
    private void addScheduledEvents() {
        Set<ClientRequest> repeatedProbes = execution.repeatedProbes();
        List<Integer> events = described().filter(step -> execution.isIntervention(step) || has(step, Type.PREEMPTION))
                .filter(step -> !repeatedProbes.contains(execution.request(step))).boxed().toList();
        if (events.size() <= MAX_EVENTS) {
            events.forEach(step -> add(arrivalOf(step).orElse(step)));
        } else {
            Map<Event, Integer> lastOfEach = new HashMap<>();
            described().filter(execution::beginsFault).forEach(step -> lastOfEach.put(execution.event(step), step));
            addLatest(lastOfEach.values().stream().mapToInt(step -> step));
        }
        addLatest(described().filter(step -> execution.has(step, Kind.FAILED_CALL)));
    }

    /** Returns the step in which a command arrives, or a session sends its first request, with its effects. */
    private OptionalInt arrivalOf(int command) {
        if (!(execution.event(command) instanceof Command sent)) {
            return OptionalInt.empty();
        }
        if (sent.startsSession()) {
            return described().filter(step -> step > command && has(step, Type.REQUEST))
                    .filter(step -> execution.causes(step).anyMatch(cause -> cause == command)).findFirst();
        }
        return described().filter(step -> execution.cause(step) == command && !sentences.label(step).isEmpty())
                .findFirst();
    }

    /** Adds the last change of each value in the violation, and the last statement that has written a row in it. */
    private void addLastWrites() {
        Set<String> keys = sentences.keysOf(violation);
        Map<List<Object>, Integer> last = new HashMap<>();
        described().forEach(step -> effects(step).forEach(effect -> {
            String node = execution.step(step).nodeName();
            boolean isOnViolatingNode =
                    violation.nodes().isEmpty() || (node != null && violation.nodes().contains(node));
            if (isOnViolatingNode && execution.isShownBy(violation, effect) && sentences.mayConcernViolation(effect)) {
                last.put(Arrays.asList(node, effect.about()), step);
            } else if (effect.kind() == Kind.ACTION && effect.about().startsWith(Note.TABLE)) {
                sentences.keys(step).stream().filter(keys::contains)
                        .forEach(key -> last.put(List.of(effect.about(), key), step));
            }
        }));
        addLatest(last.values().stream().mapToInt(step -> step));
    }

    /** Adds the last step of each thread in a data race or a deadlock, and the steps that race within a library. */
    private void addContenders() {
        addLatest(described().filter(step -> has(step, Type.CONFLICT)));
        for (String thread : execution.contenders()) {
            described().filter(step -> execution.owner(step).equals(thread)).max().ifPresent(this::add);
        }
    }

    /** Adds the first request that gets stuck in each way, and its last steps, if the violation is about progress. */
    private void addEndlessWaits() {
        if (!execution.endsUnanswered(violation)) {
            return;
        }
        List<Integer> stuck = described().filter(step -> has(step, Type.UNMET) && sentences.alike(step).get(0) == step)
                .filter(step -> execution.request(step) != ClientRequest.NONE).limit(MAX_PER_RULE).boxed().toList();
        stuck.forEach(this::add);
        stuck.stream().findFirst().map(execution::request).ifPresent(request -> addLatest(described().filter(
                step -> execution.request(step) == request && sentences.of(step).weight() == Sentences.OWN)));
    }

    /** Adds the last error reply, the first and the last exception behind it, and the locks behind those. */
    private void addErrorReply() {
        described().filter(this::isErrorReply).max().ifPresent(reply -> {
            add(reply);
            ClientRequest request = execution.request(reply);
            List<Integer> work = request == ClientRequest.NONE
                    ? execution.causes(reply).limit(MAX_CAUSES).sorted().boxed().toList()
                    : described().filter(step -> step <= reply && execution.request(step) == request).boxed().toList();
            List<Integer> exceptions = work.stream().filter(step -> has(step, Type.EXCEPTION)).toList();
            if (!exceptions.isEmpty()) {
                add(exceptions.get(0));
                add(exceptions.getLast());
            }
            work.stream().filter(step -> has(step, Type.LOCK_WAIT)).max(Comparator.naturalOrder())
                    .ifPresent(blocked -> addLockHolders(blocked, exceptions.stream().findFirst().orElse(reply)));
        });
    }

    private boolean isErrorReply(int step) {
        boolean repliesWithError =
                execution.replyIn(step).map(Reply::error).orElse(false) && !execution.isOfClient(step);
        return repliesWithError || effects(step).anyMatch(HttpNotes::isServerError);
    }

    /** Adds a blocked statement, and the transactions that it waits for, with the statements that took their locks. */
    private void addLockHolders(int blocked, int endOfWait) {
        add(blocked);
        String waiter = values(blocked, Type.CONNECTION).get(0);
        for (String holder : values(blocked, Type.LOCK_HOLDER)) {
            List<Integer> statements = transactionOf(holder, blocked);
            statements.stream().limit(MAX_LOCKING_STATEMENTS).forEach(this::add);
            int begin = statements.stream().min(Comparator.naturalOrder()).orElse(blocked);
            OptionalInt waitsInTurn = described().filter(step -> step >= begin && step <= endOfWait)
                    .filter(step -> values(step, Type.CONNECTION).contains(holder))
                    .filter(step -> values(step, Type.LOCK_HOLDER).contains(waiter)).max();
            waitsInTurn.ifPresent(step -> {
                add(step);
                transactionOf(waiter, blocked).stream().limit(MAX_LOCKING_STATEMENTS).forEach(this::add);
            });
        }
    }

    /** Returns the statements of the transaction that is open before a step. Those on contested rows come first. */
    private List<Integer> transactionOf(String connection, int before) {
        Set<String> contested = described().filter(step -> has(step, Type.LOCK_WAIT)).mapToObj(sentences::keys)
                .flatMap(Set::stream).collect(Collectors.toSet());
        List<Integer> statements = IntStream.iterate(before - 1, step -> step >= 0, step -> step - 1)
                .takeWhile(step -> execution.notes(step).stream()
                        .noneMatch(note -> note.kind() == Kind.END_OF_TRANSACTION && note.about().equals(connection)))
                .filter(step -> has(step, Type.SQL_STATEMENT) && values(step, Type.CONNECTION).contains(connection))
                .boxed().toList();
        List<Integer> onContestedRows =
                statements.stream().filter(step -> Keys.mayOverlap(sentences.keys(step), contested)).toList();
        return onContestedRows.isEmpty() ? statements : onContestedRows;
    }

    /** Adds the starts, stops and restarts of the actors that the steps so far involve. */
    private void addLifecycles() {
        List<Integer> involved = required.stream().filter(step -> !execution.isIntervention(step)).toList();
        Set<String> actors = involved.stream().map(execution::owner).collect(Collectors.toSet());
        List<String> words = involved.stream().flatMap(sentences::values).toList();
        Predicate<String> takesPart = name -> {
            String id = name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf(' ')) + 1);
            return actors.stream().anyMatch(actor -> actor.endsWith("/" + id))
                    || words.stream().anyMatch(Keys.mention(id));
        };
        Set<String> names = actors.stream().map(execution::name).collect(Collectors.toSet());
        addLatest(described().filter(step -> values(step, Type.LIFECYCLE).stream().anyMatch(takesPart)));
        addLatest(described().filter(step -> values(step, Type.STREAM_START).stream().anyMatch(names::contains)
                || (actors.contains(execution.owner(step)) && (has(step, Type.STOP) || has(step, Type.RESTART)))));
    }

    /** Adds the first sign that a cluster has noticed a fault, its decisions, and the first removal of each node. */
    private void addReactionsToLostNodes() {
        // A node that shuts down leaves its cluster in order, and so is not lost.
        List<Integer> faults = required.stream().filter(execution::beginsFault)
                .filter(step -> !(execution.event(step) instanceof Shutdown)).toList();
        List<Integer> reactions = new ArrayList<>();
        for (int fault : faults) {
            List<String> nodes = execution.event(fault).nodes();
            for (Type type : List.of(Type.OBSERVATION, Type.REMOVAL)) {
                described().filter(step -> step > fault && values(step, type).stream()
                        .anyMatch(node -> nodes.contains(node) && !node.equals(execution.step(step).nodeName())))
                        .findFirst().ifPresent(reactions::add);
            }
        }
        addLatest(reactions.stream().mapToInt(step -> step));
        addLatest(described().filter(step -> !values(step, Type.DOWNING).isEmpty()));
    }
}

package dev.heddle.runner.suite;

import dev.heddle.harness.delivery.Deviations;
import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.event.Fire;
import dev.heddle.harness.event.Postpone;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.event.Run;
import dev.heddle.harness.event.StepId;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.suite.TestFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The explanation of a failure in a few lines: the steps around the decisive one, and the way to pass. */
final class Story {
    /** The number of deviations that are considered. */
    static final int MAX_DEVIATIONS = 4;

    private static final int MAX_STEPS = 8;
    private static final int MAX_SENDS = 3;
    private static final int PLACE_COLUMN = 72;

    private final List<TestStep> steps;
    private final TestFailure failure;
    private final List<Event> deviations;

    /** The index of the step in which the test fails. */
    private final int last;
    private final SortedSet<Integer> shown = new TreeSet<>();

    /** The index of the step that comes too early, or -1. */
    private int decisive = -1;
    private final List<String> lines = new ArrayList<>();

    /** The number of the first line of each step that is shown. */
    private final Map<Integer, Integer> numbers = new HashMap<>();

    private Story(TestExecutor.Recorded failing, String test) {
        steps = failing.steps();
        failure = failing.trial().failures().get(test);
        deviations = failing.trial().order().deviations();
        long lastStep = failing.trial().progress().results().get(test).lastStep();
        last = (int) steps.stream().filter(step -> step.number() <= lastStep).count() - 1;
    }

    /**
     * @param swap the steps whose order decides the result, or null if they are unknown
     * @param deciding the deviation that decides the result, or null if it is unknown
     */
    static List<String> of(TestExecutor.Recorded failing, String test, Swap swap, Event deciding) {
        Story story = new Story(failing, test);
        story.choose(swap, deciding);
        story.shown.forEach(story::tell);
        if (swap != null) {
            story.tellHowToPass(swap);
        }
        return story.lines;
    }

    // ---- the choice of steps ----

    private void choose(Swap swap, Event deciding) {
        shown.add(last);
        if (swap != null) {
            decisive = indexOf(swap.late());
            showWithCause(swap.late());
            showWithCause(swap.early().id());
        }
        for (Event deviation : deviations.subList(Math.max(0, deviations.size() - MAX_DEVIATIONS), deviations.size())) {
            if (deviation instanceof Postpone postponed && (swap == null || deviations.size() > 1)) {
                showWithCause(postponed.step());
            }
        }
        showPreemptions(deciding);
        showLastSendTo(shown.first());
        List<Integer> essential = List.copyOf(shown);
        int first = shown.size() == 1 ? 0 : shown.first();
        // Add the causes and effects of these steps, and then others. Of both, prefer those near the failure.
        IntStream.rangeClosed(first, last).filter(index -> isWorthTelling(index) && !shown.contains(index)).boxed()
                .sorted(Comparator.comparing((Integer index) -> !isRelated(index, essential))
                        .thenComparing(Comparator.reverseOrder()))
                .limit(Math.max(0, MAX_STEPS - shown.size())).toList().forEach(shown::add);
    }

    /**
     * Shows the last preemptions. If there are many, shows only the deciding one, and the steps that overtake the
     * preempted code.
     */
    private void showPreemptions(Event deciding) {
        List<Integer> resumptions = IntStream.range(0, steps.size())
                .filter(index -> isResumption(index) && steps.get(index).cause() <= last).boxed().toList();
        if (resumptions.size() > MAX_DEVIATIONS && deciding instanceof Preempt preempt) {
            resumptions = resumptions.stream().filter(index -> steps.get(index).id().owner().equals(preempt.owner())
                    && preempt.place().equals(((Run) steps.get(index).event()).resumesAt())).toList();
            resumptions.stream().findFirst().ifPresent(resumed -> IntStream
                    .range(steps.get(resumed).cause() + 1, resumed).filter(this::isWorthTelling).limit(MAX_SENDS)
                    .forEach(this::show));
        }
        for (int index : resumptions.subList(Math.max(0, resumptions.size() - MAX_DEVIATIONS), resumptions.size())) {
            show(index);
            show(steps.get(index).cause());
        }
    }

    /** Shows a step if it comes before the failure, and in any case the last notable step that has led to it. */
    private void showWithCause(StepId id) {
        int index = indexOf(id);
        show(index);
        int cause = index < 0 ? -1 : steps.get(index).cause();
        while (cause >= 0 && (cause > last || !isWorthTelling(cause))) {
            cause = steps.get(cause).cause();
        }
        show(cause);
    }

    /** Shows the last send to the actor of a step, so that the story does not begin with an unexplained reaction. */
    private void showLastSendTo(int index) {
        String actor = TestStep.name(steps.get(index).id().owner());
        IntStream.iterate(index - 1, earlier -> earlier >= 0, earlier -> earlier - 1)
                .filter(earlier -> steps.get(earlier).sends(null).stream()
                        .anyMatch(send -> send.words().endsWith(" " + actor)))
                .findFirst().ifPresent(this::show);
    }

    private void show(int index) {
        if (index >= 0 && index <= last) {
            shown.add(index);
        }
    }

    private int indexOf(StepId id) {
        return IntStream.range(0, steps.size()).filter(index -> steps.get(index).ids().contains(id))
                .findFirst().orElse(-1);
    }

    private boolean isResumption(int index) {
        return steps.get(index).event() instanceof Run run && run.resumesAt() != null;
    }

    private boolean isWorthTelling(int index) {
        TestStep step = steps.get(index);
        return !step.sends(null).isEmpty() || step.isWorkOfThread()
                || step.event() instanceof Deliver
                        && (step.role() != TestStep.Role.INTERNAL || !step.place().isEmpty());
    }

    private boolean isRelated(int index, List<Integer> essential) {
        return essential.stream().anyMatch(other -> leadsTo(Math.min(index, other), Math.max(index, other)));
    }

    private boolean leadsTo(int cause, int effect) {
        int ancestor = effect;
        while (ancestor > cause) {
            ancestor = steps.get(ancestor).cause();
        }
        return ancestor == cause;
    }

    // ---- the words ----

    private void tell(int index) {
        TestStep step = steps.get(index);
        List<TestStep.Send> sends = step.sends(index == last ? failure.type() : null);
        sends = sends.subList(Math.max(0, sends.size() - MAX_SENDS), sends.size());
        numbers.put(index, lines.size() + 1);
        if (!step.isOfTest()) {
            add(sentence(step.words() + (startsLate(step) ? " late" : ""), sends), place(step, sends));
        } else {
            if (step.event() instanceof Fire fire && fire.timer().equals("wake-up")
                    && (index == last || index == decisive)) {
                add(step.words(), "");
            } else if (sends.isEmpty() && index != last && index == decisive) {
                add(step.words(), step.place());
            }
            sends.forEach(send -> add("the test " + send.words(), send.place()));
        }
        IntStream.range(index + 1, steps.size())
                .filter(later -> isResumption(later) && steps.get(later).cause() == index)
                .mapToObj(later -> ((Run) steps.get(later).event()).resumesAt()).findFirst()
                .filter(place -> !step.isOfTest() || !place.equals(Deviations.AFTER_SEND))
                .ifPresent(place -> add(TestStep.name(step.id().owner()) + " is preempted " + where(place), ""));
        if (index == last) {
            add("the test fails", failure.place());
        }
    }

    /** Returns the words for the place of a preemption. */
    static String where(String place) {
        return place.equals(Deviations.AFTER_SEND) ? "after a send" : "before " + place;
    }

    private boolean startsLate(TestStep step) {
        return step.role() == TestStep.Role.THREAD_START && deviations.stream()
                .anyMatch(deviation -> deviation instanceof Postpone postponed && postponed.step().equals(step.id()));
    }

    private static String sentence(String beginning, List<TestStep.Send> sends) {
        return beginning + sends.stream().map(send -> ", and " + send.words()).collect(Collectors.joining());
    }

    private static String place(TestStep step, List<TestStep.Send> sends) {
        return sends.stream().map(TestStep.Send::place).filter(place -> !place.isEmpty()).findFirst()
                .orElse(step.place());
    }

    /** Adds a numbered line, unless it would only repeat the last. */
    private void add(String words, String place) {
        if (place.isEmpty() && !lines.isEmpty() && lines.get(lines.size() - 1).endsWith(". " + words)) {
            return;
        }
        String line = (lines.size() + 1) + ". " + words;
        lines.add(place.isEmpty() ? line : line + " ".repeat(Math.max(2, PLACE_COLUMN - line.length())) + place);
    }

    private void tellHowToPass(Swap swap) {
        TestStep early = swap.early();
        List<TestStep.Send> sends = early.sends(null).stream().limit(1).toList();
        String place = place(early, sends);
        int number = Math.min(lines.size(), numbers.getOrDefault(decisive, lines.size()));
        lines.add("It passes if this happens before step " + number + ": "
                + sentence(early.words(), sends) + (place.isEmpty() ? "." : " (" + place + ")."));
    }
}

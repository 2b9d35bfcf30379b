package dev.heddle.runner.suite;

import dev.heddle.harness.delivery.Deviations;
import dev.heddle.harness.delivery.History;
import dev.heddle.harness.delivery.Task;
import dev.heddle.harness.event.Arrive;
import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.event.Fire;
import dev.heddle.harness.event.Run;
import dev.heddle.harness.event.StepId;
import dev.heddle.harness.log.LogLine;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Excerpt;
import dev.heddle.harness.suite.TestProgram;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A step of a test's execution, as an explanation needs it.
 *
 * @param number see {@link History#steps}
 * @param ids the names of the step in the fixed order. A timer has two: for its firing, and for its message.
 * @param cause the index of the step that made this one possible, or -1
 * @param place the first line of the user's code in the step, or an empty text
 * @param log the lines of the step, which include its {@linkplain LogLine#ACTION actions}
 */
record TestStep(
        long number, List<StepId> ids, Event event, int cause, Role role, String place, List<LogLine> log) {
    private static final int MAX_TEXT = 70;

    /** The kinds of steps that an explanation tells apart. */
    enum Role {
        /** The bookkeeping of a library. */
        INTERNAL,
        /** The first step of a thread. */
        THREAD_START,
        /** A later step of a thread that the test or its code has started. */
        THREAD,
        OTHER
    }

    /** A message that the code of a step sends, or a request to stop an actor. */
    record Send(String words, String place) {}

    StepId id() {
        return ids.get(ids.size() - 1);
    }

    boolean isOfTest() {
        return TestProgram.isTestThread(id().owner()) && !id().label().equals(Task.FUTURE);
    }

    /** Returns true if a thread other than the test's runs the user's code in this step. */
    boolean isWorkOfThread() {
        return (role == Role.THREAD_START || role == Role.THREAD) && !place.isEmpty() && !isOfTest();
    }

    /**
     * Returns the sends of the step.
     *
     * @param exception the simple name of an exception after which sends are left out, or null
     */
    List<Send> sends(String exception) {
        return log.stream().takeWhile(line -> !line.level().equals(LogLine.CAUGHT) || !line.text().equals(exception))
                .filter(line -> line.level().equals(LogLine.ACTION))
                .map(line -> send(line.text())).toList();
    }

    private static Send send(String text) {
        int at = text.lastIndexOf(LogLine.AT);
        int to = text.lastIndexOf(" to ", at);
        return at < 0 ? new Send(shortened(text), "") : new Send(
                to < 0 ? text.substring(0, at) : shortened(text.substring(0, to)) + text.substring(to, at),
                text.substring(at + LogLine.AT.length()));
    }

    /** Returns the actors that the step runs or sends to. The order of two steps matters if they have one in common. */
    Set<String> touched() {
        Set<String> actors = new HashSet<>(Set.of(name(id().owner())));
        sends(null).forEach(send -> actors.add(send.words.substring(send.words.lastIndexOf(' ') + 1)));
        return actors;
    }

    /** Returns the words for the beginning of the step. */
    String words() {
        String who = name(id().owner());
        Event handled = event instanceof Arrive arrive ? arrive.handover() : event;
        if (handled instanceof Deliver deliver) {
            return who + " gets " + shortened(deliver.message().text());
        } else if (handled instanceof Fire fire) {
            return switch (fire.timer()) {
                case "main" -> "the test begins";
                case "wake-up" -> "a sleep or timeout of " + who + " ends";
                default -> "the timer " + shortened(fire.timer()) + " of " + who + " fires";
            };
        }
        Run run = (Run) handled;
        return switch (run.task()) {
            case "start", "stop", "restart" -> who + " " + run.task() + "s";
            case "death-watch" -> who + " learns that a child or a watched actor has stopped";
            case "supervision" -> who + " learns that a child has failed";
            case "watch", "unwatch", "supervise" -> who + (announcesEnd() ? " stops" : " handles its system messages");
            case Task.FUTURE -> "future #" + id().occurrence() + ", which " + who + " has triggered, runs";
            case "mailbox" -> who + " gets a stashed message";
            case "receive" -> who + " passes a remote message on";
            default -> who + (id().label().equals(Deviations.RESUME) ? " goes on" : " handles " + run.task());
        };
    }

    /** Returns true if the actor sends its own Terminated. A step is named after its first system messages only. */
    private boolean announcesEnd() {
        return sends(null).stream().anyMatch(send -> send.words.contains("Terminated(" + name(id().owner()) + ")"));
    }

    /** Returns the name of an actor or thread in explanations. */
    static String name(String owner) {
        if (TestProgram.isTestThread(owner)) {
            return "the test";
        }
        String name = owner.substring(TestProgram.NODE.length() + 1);
        return name.equals("user") ? "the guardian" : name;
    }

    private static String shortened(String text) {
        String line = text.replaceAll("\\s+", " ");
        return Excerpt.of(line, MAX_TEXT);
    }
}

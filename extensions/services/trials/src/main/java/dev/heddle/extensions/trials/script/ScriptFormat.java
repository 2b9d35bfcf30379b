package dev.heddle.extensions.trials.script;

import dev.heddle.extensions.trials.script.Perturbation.FailedCall;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Perturbation.Repetition;
import dev.heddle.extensions.trials.script.Perturbation.Restart;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.ScriptLine;
import dev.heddle.harness.schedule.ScriptLine.Keyword;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.support.text.Escapes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A reader and writer for the lines of a script. Each instance reads one script. */
final class ScriptFormat {
    private final Deque<ScriptLine> unread = new ArrayDeque<>();

    ScriptFormat(List<Event> events) {
        for (Event event : events) {
            if (!(event instanceof ScriptLine line)) {
                throw new IllegalArgumentException("'" + event.line() + "' cannot be part of a script; remove it");
            }
            unread.add(line);
        }
    }

    Script read() {
        boolean stateless = take(Keyword.STATE).isPresent();
        List<String> reads = takeAll(Keyword.UNREAD).stream().map(line -> Escapes.unescape(line.text())).toList();
        int start = take(Keyword.WAIT).map(ScriptLine::seconds).orElse(0);
        int pace = take(Keyword.PACE).map(ScriptLine::seconds).orElse(Script.Waits.SHORTEST.pace());
        Deque<ListedSend> setup = new ArrayDeque<>(readSends());
        Perturbation perturbation = readPerturbation(setup);
        List<ListedSend> probes = takeAll(Keyword.PROBE).stream().map(ScriptFormat::sendIn).toList();
        boolean restartsAtEnd = take(Keyword.RESTART).isPresent();
        int healing = expect(Keyword.CHECK).seconds();
        Script.Waits waits = new Script.Waits(start, Math.max(1, pace), Script.Variation.NONE, healing);
        return new Script(List.copyOf(setup), perturbation, waits,
                new Script.ServiceTraits(stateless, reads, probes, restartsAtEnd));
    }

    private List<ListedSend> readSends() {
        List<ListedSend> sends = new ArrayList<>();
        while (isNext(Keyword.SEND)) {
            ScriptLine line = unread.remove();
            int times = line.part("times").isEmpty() ? 1 : Integer.parseInt(line.part("times"));
            sends.addAll(Collections.nCopies(times, sendIn(line)));
        }
        return sends;
    }

    /** Reads the lines that follow the requests. Most refer to the last request, which then leaves the setup. */
    private Perturbation readPerturbation(Deque<ListedSend> setup) {
        if (isNext(Keyword.EXTRA)) {
            return new Repetition(sendIn(unread.remove()));
        }
        if (isNext(Keyword.PROBE) || isNext(Keyword.CHECK) || unread.isEmpty()) {
            return Perturbation.NONE;
        }
        if (setup.isEmpty()) {
            throw new IllegalArgumentException("'" + unread.element().line() + "' must follow a 'send' line");
        }
        ListedSend last = setup.removeLast();
        if (isNext(Keyword.THEN)) {
            ScriptLine then = unread.remove();
            return new InOrder(Slot.ofPair(last, sendIn(then), !then.part("same").isEmpty()));
        }
        if (isNext(Keyword.FAILING)) {
            return readFailedCall(last, unread.remove());
        }
        if (isNext(Keyword.RESTART)) {
            boolean losesPower = !unread.remove().part("power").isEmpty();
            Restart.Stop stop = losesPower ? Restart.Stop.POWER_LOSS : Restart.Stop.KILL;
            return new Restart(Optional.of(last), stop, readSends());
        }
        Optional<HoldPoint> hold = take(Keyword.HELD_AT)
                .map(line -> HoldPoint.parse(line.text()).orElseThrow(() -> unknown("point", line)));
        ScriptLine meanwhile = expect(Keyword.MEANWHILE);
        return new Overlap(last, hold, sendIn(meanwhile), !meanwhile.part("same").isEmpty());
    }

    private static ListedSend sendIn(ScriptLine line) {
        return new ListedSend(line.part("node"), Escapes.unescape(line.part("command")));
    }

    private static FailedCall readFailedCall(ListedSend send, ScriptLine line) {
        CallFault fault = Stream.of(CallFault.values()).filter(known -> idOf(known).equals(line.part("fault")))
                .filter(known -> known.injectionNamed(line.part("move")).isPresent())
                .findFirst().orElseThrow(() -> unknown("fault", line));
        CallId call = CallId.parse(line.part("call")).orElseThrow(() -> unknown("call", line));
        return new FailedCall(send, fault, line.part("move"), call);
    }

    private static IllegalArgumentException unknown(String part, ScriptLine line) {
        return new IllegalArgumentException(
                "invalid " + part + " in '" + line.line() + "'; see docs/schedule-format.md");
    }

    private boolean isNext(Keyword word) {
        return !unread.isEmpty() && unread.element().word() == word;
    }

    private Optional<ScriptLine> take(Keyword word) {
        return isNext(word) ? Optional.of(unread.remove()) : Optional.empty();
    }

    private List<ScriptLine> takeAll(Keyword word) {
        List<ScriptLine> lines = new ArrayList<>();
        while (isNext(word)) {
            lines.add(unread.remove());
        }
        return lines;
    }

    private ScriptLine expect(Keyword word) {
        String place = unread.isEmpty() ? "at the end" : "before '" + unread.element().line() + "'";
        return take(word)
                .orElseThrow(() -> new IllegalArgumentException("expected a '" + word.id() + "' line " + place));
    }

    static List<Event> write(Script script) {
        List<Event> lines = new ArrayList<>();
        if (script.stateless()) {
            lines.add(new ScriptLine(Keyword.STATE, "in rows"));
        }
        script.traits().unread().forEach(read -> lines.add(new ScriptLine(Keyword.UNREAD, Escapes.escape(read))));
        if (script.waits().start() > 0) {
            lines.add(new ScriptLine(Keyword.WAIT, script.waits().start() + "s"));
        }
        if (script.waits().pace() != Script.Waits.SHORTEST.pace()) {
            lines.add(new ScriptLine(Keyword.PACE, script.waits().pace() + "s"));
        }
        lines.addAll(sendLines(script.setup()));
        lines.addAll(linesOf(script.perturbation()));
        script.traits().probes().forEach(probe -> lines.add(line(Keyword.PROBE, "", probe)));
        if (script.traits().restartsAtEnd()) {
            lines.add(new ScriptLine(Keyword.RESTART, "all"));
        }
        lines.add(new ScriptLine(Keyword.CHECK, "for " + script.waits().healing() + "s"));
        return lines;
    }

    private static List<ScriptLine> sendLines(List<ListedSend> sends) {
        List<ScriptLine> lines = new ArrayList<>();
        int next = 0;
        while (next < sends.size()) {
            ListedSend send = sends.get(next);
            int times = (int) sends.stream().skip(next).takeWhile(send::equals).count();
            lines.add(line(Keyword.SEND, times == 1 ? "" : times + " times ", send));
            next += times;
        }
        return lines;
    }

    private static List<ScriptLine> linesOf(Perturbation perturbation) {
        if (perturbation instanceof Repetition repetition) {
            return List.of(line(Keyword.EXTRA, "", repetition.send()));
        }
        List<ScriptLine> lines = new ArrayList<>(sendLines(perturbation.sends().stream().limit(1).toList()));
        if (perturbation instanceof Overlap overlap) {
            overlap.hold().ifPresent(point -> lines.add(new ScriptLine(Keyword.HELD_AT, point.line())));
            lines.add(secondLine(Keyword.MEANWHILE, overlap.slots()));
        } else if (perturbation instanceof InOrder order && order.slots().size() == 2) {
            lines.add(secondLine(Keyword.THEN, order.slots()));
        } else if (perturbation instanceof FailedCall failed) {
            String text = idOf(failed.fault()) + " by " + failed.move() + " at " + failed.call().line();
            lines.add(new ScriptLine(Keyword.FAILING, text));
        } else if (perturbation instanceof Restart restart) {
            boolean losesPower = restart.stop() == Restart.Stop.POWER_LOSS;
            lines.add(new ScriptLine(Keyword.RESTART, losesPower ? "all with power loss" : "all"));
            lines.addAll(sendLines(restart.later()));
        }
        return lines;
    }

    private static ScriptLine secondLine(Keyword word, List<Slot> pair) {
        Slot second = pair.get(1);
        boolean isDuplicate = second.copy() != second.valueSet();
        return line(word, isDuplicate ? "with the same values " : "", second.send());
    }

    private static ScriptLine line(Keyword word, String modifier, ListedSend send) {
        return new ScriptLine(word, modifier + send.node() + " " + Escapes.escape(send.command()));
    }

    private static String idOf(CallFault fault) {
        return fault.words().replace(' ', '-');
    }
}

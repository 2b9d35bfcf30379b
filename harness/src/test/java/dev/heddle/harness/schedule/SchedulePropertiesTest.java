package dev.heddle.harness.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.support.text.NastyTexts;
import dev.heddle.harness.support.text.SavedForms;
import dev.heddle.harness.support.text.SeededCases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Properties of random schedules. In the forms of lines, {@code $} stands for a text. */
class SchedulePropertiesTest {
    private static final List<String> UNTIMED = List.of("command c1 -> n1 $", "deliver n1 -> n2/a $ #12",
            "arrive n1 -> n2 $ #1", "drop n1 -> n2 $ #1", "duplicate n1 -> n2 $ #1",
            "corrupt n1 -> n2 $ #1 variant 2", "fire n1 $ #2", "expire n1 $ #2", "run n1 $#3",
            "postpone n1/a $ #1 by 40us", "throw n1 during fire n1 $ #1", "boot n1", "heal all",
            "crash n1 during deliver n2 -> n1 $ #1 after write 2 with power loss",
            "crash n1 during run n1 $#1 after sync 1", "partition n1 n2 | n3", "storage-error n1 write #2");
    private static final List<String> TIMED = List.of("command c1 -> n1 $", "crash n1 with power loss",
            "fail-call n1 -> db update$s #2 for POST /a$b in A.b,C.d", "fail-call reply to n1 -> db commit$s #1",
            "crash n1 after call n1 force$s #1 in A.b", "cut n1 -> n2 on reply to n1 -> n2 get$s #1 for a$b");
    private static final List<String> SCRIPT = List.of("state in rows", "unread GET /a$b", "wait 60s",
            "send 2 times n1 POST /a$b", "send n1 a$b", "held-at reply to n1 -> db select$s #1",
            "held-at line Shop.java:7 #1", "meanwhile with the same values n2 a$b", "then n1 a$b", "extra n1 a$b",
            "failing lost-before by fail-call at n1 -> db commit$s #1", "restart all with power loss", "probe n1 a$b");
    /** The example of each kind of event that has no text, so that a new kind is tested too. */
    private static final List<String> EXAMPLES = Faults.VOCABULARY.verbs().stream().map(verb -> verb.form().example())
            .filter(example -> !example.matches("(at|end|next|recovery-phase|boot)\\b.*|.*[A-Z]{4}.*")).toList();
    private static final List<String> PIECES = Stream.of(UNTIMED, TIMED, SCRIPT, EXAMPLES).flatMap(List::stream)
            .flatMap(form -> Stream.of(form.split("(?<= )"))).distinct().toList();
    private static final List<String> HEADERS = List.of("timing: simulated 1ms..5ms,2%\n", "timing: simulated wan\n",
            "begins-at: 2028-02-29T23:59:30Z\n", "real: scheduler\n", "origin: edited\n", "invariants: a b\n");
    private static final Pattern SPACE_OR_TEXT = Pattern.compile("[ $]");

    /** A line of a schedule, as Heddle writes it and as a person may. */
    private record TwoForms(String clean, String spaced) {}

    @Test
    void aScheduleIsReadBackWithItsOrigin() {
        SeededCases.run(1000, rng -> {
            Schedule schedule = schedule(lines(rng), rng);
            ScheduleOrigin origin = rng.pick(List.of(ScheduleOrigin.values()));
            String text = ScheduleFormat.write(schedule, origin, List.of(NastyTexts.draw(rng)));
            ScheduleText read = read(SavedForms.encoded(text, rng));
            assertEquals(schedule, read.schedule(), text);
            assertEquals(origin, read.origin(), text);
            assertEquals(Optional.of(schedule.header().target()), ScheduleFormat.targetOf(text), text);
        });
    }

    @Test
    void spacesBlankLinesAndCommentLinesChangeNothing() {
        SeededCases.run(1000, rng -> {
            List<TwoForms> lines = lines(rng);
            Schedule schedule = schedule(lines, rng);
            List<String> written = ScheduleFormat.write(schedule, ScheduleOrigin.FOUND, List.of()).lines().toList();
            List<String> saved = new ArrayList<>();
            List<Integer> numbers = new ArrayList<>();
            for (String header : written.subList(0, written.indexOf(""))) {
                add(header.replaceFirst(" ", SavedForms.blanks(rng)), saved, rng);
            }
            for (TwoForms line : lines) {
                add(line.spaced(), saved, rng);
                numbers.add(saved.size());
            }
            String text = String.join("\n", saved) + rng.pick(List.of("", "\n", "\n \n", "\n# end"));
            ScheduleText read = read(SavedForms.encoded(text, rng));
            assertEquals(schedule, read.schedule(), text);
            assertEquals(ScheduleOrigin.FOUND, read.origin(), text);
            assertEquals(numbers, read.eventLines(), text);
        });
    }

    @Test
    void aCommentAfterAnEventIsSkippedOrReportedAsPossible() {
        SeededCases.run(1000, rng -> {
            Schedule schedule = schedule(lines(rng), rng);
            ScheduleText clean = ScheduleText.of(schedule);
            int event = 1 + rng.nextInt(schedule.events().size());
            List<String> lines = new ArrayList<>(clean.lines());
            int index = clean.eventLines().get(event - 1) - 1;
            String line = lines.get(index);
            // A comment would be the whole text of an empty command. The scenario's commands reveal that.
            String comment = line.endsWith(" ") ? "" : rng.pick(List.of(" # why", "\t#why # not", "  # see #12", " #"));
            lines.set(index, line + comment);
            String text = String.join("\n", lines) + "\n";
            ScheduleText read = ScheduleFormat.parseText(text, "a", Faults.VOCABULARY);
            boolean isDoubtful = read.eventsWithPossibleComment().contains(event)
                    || clean.eventsWithPossibleComment().contains(event);
            assertTrue(read.schedule().equals(schedule) || isDoubtful, text);
        });
    }

    @Test
    void aDamagedScheduleIsReadOrRefusedWithItsLine() {
        List<String> pieces = Stream.of(PIECES, HEADERS, List.of("\n", " ", "#", " # ", "at 1s ", "\\u"))
                .flatMap(List::stream).toList();
        SeededCases.run(2000, rng -> {
            String text = ScheduleFormat.write(schedule(lines(rng), rng), ScheduleOrigin.FOUND, List.of())
                    .replaceFirst("(?m)^origin: .*\n", rng.chance(0.5) ? "$0" : rng.pick(HEADERS));
            byte[] damaged = SavedForms.damaged(text, pieces, rng);
            Schedule schedule;
            try {
                schedule = read(damaged).schedule();
            } catch (ScheduleException | InputTextException refusal) {
                assertTrue(refusal.getMessage().matches("(?s)a:[1-9][0-9]*: (?!null|For input).+"), refusal::toString);
                return;
            }
            String again = ScheduleFormat.write(schedule);
            assertEquals(schedule, ScheduleFormat.parse(again, "again", Faults.VOCABULARY), again);
        });
    }

    @Test
    void aRequestThatEndsLikeAListOfMethodsIsReadBack() {
        CallId call = new CallId(new CallId.Route("n1", "db", "commit"), 1, "log in twice", List.of());

        assertEquals(call, CallId.parse(call.line()).orElseThrow());
    }

    private static ScheduleText read(byte[] file) throws ScheduleException, InputTextException {
        return ScheduleFormat.parseText(InputText.decode(file, "a"), "a", Faults.VOCABULARY);
    }

    private static void add(String line, List<String> saved, Rng rng) {
        while (rng.chance(0.2)) {
            saved.add(SavedForms.margin(rng) + rng.pick(List.of("", "# a comment", "#1: crash n1")));
        }
        saved.add(SavedForms.margin(rng) + line + SavedForms.margin(rng));
    }

    private static List<TwoForms> lines(Rng rng) {
        List<String> forms = new ArrayList<>();
        int kind = rng.nextInt(3);
        for (int i = 1 + rng.nextInt(5); i > 0; i--) {
            forms.add(switch (kind) {
                case 0 -> rng.pick(rng.chance(0.7) ? UNTIMED : EXAMPLES);
                case 1 -> "at 1.5s " + rng.pick(rng.chance(0.7) ? TIMED : EXAMPLES);
                default -> rng.pick(SCRIPT);
            });
        }
        if (kind > 0) {
            forms.add(kind == 1 ? "at 2s end" : "check for 60s");
        }
        return forms.stream().map(form -> filled(form, rng)).toList();
    }

    /** Fills in the texts. A space next to a word that has a text in it belongs to that text, as in {@code POST /$}. */
    private static TwoForms filled(String form, Rng rng) {
        StringBuilder clean = new StringBuilder();
        StringBuilder spaced = new StringBuilder();
        Matcher next = SPACE_OR_TEXT.matcher(form);
        int done = 0;
        while (next.find()) {
            String words = form.substring(done, next.start());
            done = next.end();
            boolean isText = next.group().equals("$");
            String written = isText ? text(!words.isEmpty(), rng) : " ";
            boolean isData = isText || form.startsWith("/a$", done) || words.equals("Shop.java:7");
            clean.append(words).append(written);
            spaced.append(words).append(isData ? written : SavedForms.blanks(rng));
        }
        return new TwoForms(clean + form.substring(done), spaced + form.substring(done));
    }

    /** The description of a call or of a request is not arbitrary text: it has only printable words. */
    private static String text(boolean isDescription, Rng rng) {
        return isDescription ? rng.pick(List.of("", " ", "  ", " x  y ")) : Escapes.escape(NastyTexts.draw(rng));
    }

    private static Schedule schedule(List<TwoForms> lines, Rng rng) {
        List<Event> events = lines.stream().map(TwoForms::clean)
                .map(line -> ScriptLine.parse(line).orElseGet(() -> Faults.VOCABULARY.parse(line))).toList();
        Timing timing = events.getFirst().atNanos() == Event.UNTIMED ? Timing.ASYNCHRONOUS : Timing.SIMULATED;
        Checks checks = new Checks(List.of(word(rng)), List.of(), List.of(word(rng), word(rng)));
        return new Schedule(new Header(NastyTexts.draw(rng), 1 + rng.nextInt(9), NetworkKind.UDP, rng.nextLong(),
                List.of(word(rng)), new TreeMap<>(Map.of(word(rng), NastyTexts.draw(rng))), timing, Set.of(), checks,
                NastyTexts.draw(rng), List.of()), events);
    }

    private static String word(Rng rng) {
        return NastyTexts.draw(rng) + "w";
    }
}

package dev.heddle.extensions.trials.outcome;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The application of {@link Masks} to two outcomes. Equal values get equal masks in both. */
final class Masking {
    private static final String VARYING = "<varies>";

    private final Masks masks;
    private final Observation actual;
    private final Observation reference;

    /** The forms in which a value may have a new id. */
    enum IdForm {
        /** The id is random, so that it means the same wherever it occurs. */
        RANDOM,
        /** The whole value is a number in a field for ids. */
        NUMBER,
        /** The value is a text such as "order 7 has shipped" or "INV-0007", whose number is also a new key. */
        IN_TEXT
    }

    record NewId(IdForm form, String value) {}

    /** A time, and the span of the outcome that has it. */
    private record Moment(Instant time, ClockSpan span) {
        Duration offset() {
            return span.offsetOf(time);
        }
    }

    Masking(Masks masks, Observation actual, Observation reference) {
        this.masks = masks;
        this.actual = actual;
        this.reference = reference;
    }

    boolean compares(Fact fact) {
        return !masks.sources().contains(fact.source()) && !Counters.isSequenceRow(fact);
    }

    /** Returns the difference that remains if all new ids are alike, and if no record belongs to another. */
    OutcomeDiff difference() {
        Map<Fact, Integer> surplus = new LinkedHashMap<>();
        surplus().forEach((fact, count) -> surplus.merge(erased(fact), count, Integer::sum));
        return OutcomeDiff.of(surplus);
    }

    /** Returns the count of each unmasked fact in the outcome, less its count in the reference, unless that is 0. */
    private Map<Fact, Integer> surplus() {
        Map<Fact, Integer> surplus = new LinkedHashMap<>(actual.counts());
        reference.counts().forEach((fact, count) -> surplus.merge(fact, -count, Integer::sum));
        surplus.entrySet().removeIf(entry -> entry.getValue() == 0 || !compares(entry.getKey()));
        return surplus;
    }

    /** Returns a masked fact without its parent, in which all new ids are alike. */
    Fact erased(Fact fact) {
        SortedMap<String, String> fields = new TreeMap<>();
        fact.fields().keySet().forEach(field -> fields.put(field, masked(fact, field, id -> IdsAndTimes.ID)));
        return Fact.of(fact.source(), fields);
    }

    /** @param naming returns the text that replaces a new id */
    String masked(Fact fact, String field, Function<NewId, String> naming) {
        String value = fact.fields().getOrDefault(field, Fact.NULL);
        if (value.equals(Fact.NULL)) {
            return value;
        }
        if (masks.fields().contains(fact.pathOf(field))) {
            return VARYING;
        }
        String plain = IdsAndTimes.unquoted(value);
        if (IdsAndTimes.holdsId(fact, field) && IdsAndTimes.DIGITS.matcher(plain).matches()) {
            return isOld(plain) ? value : naming.apply(new NewId(IdForm.NUMBER, plain));
        }
        boolean moves = masks.movingTimes().contains(fact.pathOf(field));
        if (isMaskedTime(plain, moves)) {
            return IdsAndTimes.TIME;
        }
        StringBuilder text = new StringBuilder();
        Matcher part = IdsAndTimes.PART.matcher(value);
        while (part.find()) {
            boolean isTime = part.group("time") != null && isMaskedTime(part.group(), moves);
            String unlessId = isTime ? IdsAndTimes.TIME : part.group();
            Optional<NewId> id = newIdIn(part, IdsAndTimes.isString(value));
            part.appendReplacement(text, Matcher.quoteReplacement(id.map(naming).orElse(unlessId)));
        }
        return part.appendTail(text).toString();
    }

    private Optional<NewId> newIdIn(Matcher part, boolean isInString) {
        if (part.group("random") != null && !isOld(part.group())) {
            return Optional.of(new NewId(IdForm.RANDOM, part.group()));
        }
        if (part.group("number") != null && isInString && isNew(part.group().replaceFirst("^0+", ""))) {
            return Optional.of(new NewId(IdForm.IN_TEXT, part.group()));
        }
        return Optional.empty();
    }

    private boolean isNew(String id) {
        return actual.ids().created().contains(id) || reference.ids().created().contains(id);
    }

    /** An id keeps its name only if it is old in both runs. Otherwise a small number could be masked in just one. */
    private boolean isOld(String id) {
        return actual.ids().old().contains(id) && reference.ids().old().contains(id) && !isNew(id);
    }

    /** Returns true for a number that both runs knew as an id before their requests, even if a new key has it too. */
    boolean isGiven(String id) {
        return actual.ids().supplied().contains(id)
                || (actual.ids().old().contains(id) && reference.ids().old().contains(id));
    }

    /** A reading of the clock needs no second run to show that it moves. */
    private boolean isMaskedTime(String text, boolean moves) {
        return IdsAndTimes.timeOf(text)
                .filter(time -> moves || actual.span().contains(time) || reference.span().contains(time)).isPresent();
    }

    static boolean hasTime(String value) {
        return !timesIn(value).isEmpty();
    }

    private static List<Instant> timesIn(String value) {
        return IdsAndTimes.timeOf(IdsAndTimes.unquoted(value)).map(List::of).orElseGet(() -> IdsAndTimes.TIMESTAMP
                .matcher(value).results().flatMap(time -> IdsAndTimes.timeOf(time.group()).stream()).toList());
    }

    /** Returns true if the times in a field differ by more than the clocks of the runs, as after a lost renewal. */
    boolean hasDistantTimes(FieldPath path) {
        if (masks.fields().contains(path) || masks.sources().contains(path.source())) {
            return false;
        }
        List<Moment> extra = new ArrayList<>(momentsOnlyIn(actual, reference, path));
        List<Moment> missing = new ArrayList<>();
        for (Moment moment : momentsOnlyIn(reference, actual, path)) {
            Optional<Moment> equal = extra.stream().filter(other -> other.time.equals(moment.time)).findFirst();
            if (equal.isPresent()) {
                extra.remove(equal.get());
            } else {
                missing.add(moment);
            }
        }
        extra.sort(Comparator.comparing(Moment::offset));
        missing.sort(Comparator.comparing(Moment::offset));
        return IntStream.range(0, Math.min(extra.size(), missing.size())).anyMatch(
                i -> !extra.get(i).span.explains(extra.get(i).time, missing.get(i).span, missing.get(i).time));
    }

    /** Returns the times that one outcome has added, and those that the other has removed. */
    private static List<Moment> momentsOnlyIn(Observation own, Observation other, FieldPath path) {
        return Stream.concat(moments(own.addedValuesIn(path), own.span()),
                moments(other.removedValuesIn(path), other.span())).toList();
    }

    private static Stream<Moment> moments(List<String> values, ClockSpan span) {
        return values.stream().flatMap(value -> timesIn(value).stream()).map(time -> new Moment(time, span));
    }
}

package dev.heddle.report.explanation;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Clause.Type;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The wording of a step's effects as one sentence. */
final class EffectWords {
    private static final Set<Type> SENDS = EnumSet.of(Type.SEND, Type.SERVICE_REQUEST, Type.SQL_REQUEST);
    private static final Set<Type> COUNTED = EnumSet.of(Type.OTHER, Type.FILE_WRITE);
    static final int MAX_EFFECTS = 4;
    private static final int MAX_MERGED_LENGTH = 116;
    private static final int WORDING_PER_VALUE = 4;

    private EffectWords() {}

    /** Returns the effects that fit into a sentence: the most important kinds, and the latest among those. */
    static List<Note> kept(List<Note> done) {
        return kept(done, MAX_EFFECTS);
    }

    /** Returns the mark that follows a sentence with too many effects, or an empty string. */
    static String omission(List<Note> done, int limit) {
        return done.size() > limit && kept(done, limit + 1).size() > limit ? " [and more]" : "";
    }

    /** Like {@link #kept(List)}, with another limit. */
    static List<Note> kept(List<Note> done, int limit) {
        List<Note> kept = new ArrayList<>();
        Set<Clause> seen = new HashSet<>();
        // One log line is enough, preferably a warning.
        Note logged = done.stream().filter(EffectWords::isLog).min(Comparator.comparing(Note::kind))
                .filter(line -> done.stream().noneMatch(other -> LibraryLog.repeats(line, other))).orElse(null);
        for (Deque<Note> rest = withoutRestashing(done); !rest.isEmpty();) {
            Note effect = takeCounted(rest);
            Note last = kept.isEmpty() ? null : kept.getLast();
            if (isLog(effect) && effect != logged) {
                continue;
            }
            boolean isNew = seen.add(effect.clause());
            if (!isNew && !mayRepeat(effect, last)) {
                continue;
            }
            Clause merged = last == null ? null : last.clause().mergedWith(effect.clause());
            if (merged != null && width(last.clause()) < MAX_MERGED_LENGTH) {
                kept.set(kept.size() - 1, new Note(last.kind(), merged, "", last.site()));
            } else {
                kept.add(effect);
            }
            if (kept.size() > limit) {
                kept.remove(Collections.max(kept, Comparator.comparing(Note::kind)));
            }
        }
        return kept;
    }

    /** @param last the effect that has been kept last, or null */
    private static boolean mayRepeat(Note effect, Note last) {
        if (effect.kind() == Kind.CHANGE || SENDS.contains(effect.clause().type())) {
            return true;
        }
        return effect.kind() == Kind.ACTION && !effect.equals(last);
    }

    /** Omits the messages that go straight back into their stash. */
    private static Deque<Note> withoutRestashing(List<Note> done) {
        Deque<Note> kept = new ArrayDeque<>();
        for (Note effect : done) {
            if (effect.clause().is(Type.STASH) && !kept.isEmpty() && kept.getLast().clause().is(Type.UNSTASH)
                    && kept.getLast().value().equals(effect.value())) {
                kept.removeLast();
            } else {
                kept.add(effect);
            }
        }
        return kept;
    }

    /** Removes the first effect and, if it is a plain action, its immediate repeats. Returns it with their count. */
    private static Note takeCounted(Deque<Note> effects) {
        Note first = effects.remove();
        int count = 1;
        while (first.kind() == Kind.ACTION && COUNTED.contains(first.clause().type()) && first.equals(effects.peek())) {
            effects.remove();
            count++;
        }
        return count == 1 ? first : new Note(first.kind(), Clause.of("%s (%s times)", first.clause(), count),
                first.about(), first.site());
    }

    /** Estimates a clause's length from its values, so that rewording does not change which effects are shown. */
    private static int width(Clause clause) {
        return clause.values().stream().mapToInt(value -> value.length() + WORDING_PER_VALUE).sum();
    }

    static String file(String location) {
        return location.substring(0, location.indexOf(':') + 1);
    }

    static boolean isLog(Note effect) {
        return effect.clause().is(Type.LOG);
    }

    static boolean isWarning(Note effect) {
        return isLog(effect) && effect.kind() == Kind.EVENT;
    }

    /**
     * Returns the source line of an effect if the sentence does not show it. A send in another file is probably in a
     * helper.
     */
    private static String location(Note effect, String location) {
        String own = effect.location();
        if (own.isEmpty() || own.equals(location)) {
            return "";
        }
        if (!location.isEmpty() && file(own).equals(file(location))) {
            return " (line " + own.substring(file(own).length()) + ")";
        }
        boolean mayBeInHelper = SENDS.contains(effect.clause().type()) || effect.clause().is(Type.SET_TIMER);
        return mayBeInHelper && !location.isEmpty() ? "" : " (" + own + ")";
    }

    /** Returns the wording for an effect that follows another clause. */
    static String words(Note effect) {
        return (effect.clause().is(Type.CONSEQUENCE) ? "so " : "") + effect.clause().words();
    }

    static String join(String actor, String opening, List<Note> kept, String location) {
        if (kept.isEmpty() && opening.isEmpty()) {
            return actor + " continues" + (location.isEmpty() ? "" : " at " + location);
        }
        StringBuilder text = new StringBuilder(opening);
        boolean actorIsNamed = opening.startsWith(actor + " ");
        for (int i = 0; i < kept.size(); i++) {
            Note effect = kept.get(i);
            boolean consequence = effect.clause().is(Type.CONSEQUENCE);
            boolean first = text.isEmpty();
            if (!first) {
                boolean isLast = i == kept.size() - 1;
                text.append(isLast && !consequence ? ", and " : ", ");
            }
            if (!consequence && !actorIsNamed) {
                text.append(actor).append(' ');
            }
            text.append(first ? effect.clause().words() : words(effect)).append(location(effect, location));
            actorIsNamed = !consequence;
        }
        return text.toString();
    }
}

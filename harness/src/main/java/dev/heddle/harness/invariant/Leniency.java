package dev.heddle.harness.invariant;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Quantity;
import java.util.Locale;

/**
 * A case in which the comparison with serial runs has accepted a difference, or has not looked for one. Each is counted
 * in the ledger and named in the result, so that a reader can tell what a pass is worth.
 *
 * @param subject the field, the request or the pair of requests
 */
public record Leniency(Rule rule, String subject) implements Comparable<Leniency> {
    /** All the ways in which a comparison is lenient. */
    public enum Rule {
        VARYING_FIELD("field", "masked for differing between equal serial runs"),
        MOVING_TIME("time", "compared by distance from the clock"),
        IGNORED_FIELD("field", "ignored by the scenario"),
        CHANGED_BY_START("field", "changed by any restart, or numbered by a sequence that skips at a restart"),
        REFUSAL("refused request", "left out of a serial order"),
        DONE_DESPITE_ERROR("request", "that got a server error or no reply, but took effect"),
        DOUBLE_DELETION("pair", "of deletions that both succeeded"),
        DIVIDED_WORK("count", "that two replies have divided, with the total of a serial order"),
        OTHER_TIMING("outcome", "seen in a serial run only with the timing of the overlap"),
        OTHER_CHOICE("outcome", "seen in a serial run only with other random choices"),
        BACKLOG("outcome", "reached later than in a serial run"),
        SIMILAR_PAIR("pair", "not overlapped, as two others have the same kinds and effects"),
        ALWAYS_REFUSED("request", "not overlapped, for being refused in every state of the list"),
        NO_READS("list", "without a GET that shows the data"),
        WRITING_READ("GET", "not used to read outcomes, for writing rows"),
        SIMILAR_WRITE("request", "with no effect, but of the same kind as one that has an effect"),
        ONLY_FILES("request", "with an effect only on files, which shows after a restart"),
        ONLY_REPLY("request", "with no visible effect but the reply"),
        UNCHANGED_FAKE("method",
                "taken for a query, as no call changes its fake (to compare calls, record them there)");

        private final String noun;
        private final String description;

        Rule(String noun, String description) {
            this.noun = noun;
            this.description = description;
        }

        public Leniency of(String subject) {
            return new Leniency(this, subject);
        }

        /** Returns the name in results, such as {@code varying-field}. */
        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns a phrase such as {@code 2 fields ignored by the scenario}. */
        public String words(int count) {
            return Quantity.of(count, noun) + " " + description;
        }
    }

    public Leniency {
        subject = Secrets.mask(subject);
    }

    @Override
    public int compareTo(Leniency other) {
        return rule == other.rule ? subject.compareTo(other.subject) : rule.compareTo(other.rule);
    }
}

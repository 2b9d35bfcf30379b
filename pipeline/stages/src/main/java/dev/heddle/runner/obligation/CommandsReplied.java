package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.support.text.Quantity;
import java.util.List;

/**
 * The obligation that most commands got a reply in the executions without faults. Only kinds of command that have ever
 * got a reply other than an error or a refusal count: the others are one-way, or fail {@link RequestServed}.
 *
 * @param subject a kind of command. It is to blame only if most of its own commands got no reply either.
 */
record CommandsReplied(String subject) implements Obligation {
    /** A few commands of a very short search may simply have been sent just before their executions ended. */
    private static final int FEWEST_WITHOUT_REPLY = 5;

    static List<CommandsReplied> allOf(Observed observed) {
        return observed.tally().statistics().remarks().keySet().stream()
                .filter(remark -> remark.topic() == Remark.Topic.HAS_REPLIES).map(Remark::subject)
                .map(CommandsReplied::new).toList();
    }

    @Override
    public ObligationType type() {
        return ObligationType.REPLIES;
    }

    @Override
    public Assessment assess(Observed observed) {
        long allWithout = sum(Remark.Topic.NOT_REPLIED, observed);
        if (allWithout < FEWEST_WITHOUT_REPLY || allWithout <= sum(Remark.Topic.REPLIED, observed)) {
            return Assessment.met(this);
        }
        long without = count(Remark.Topic.NOT_REPLIED, observed);
        long with = count(Remark.Topic.REPLIED, observed);
        if (without <= with) {
            return Assessment.met(this);
        }
        return Assessment.refuted(this, "most commands got no reply, although no fault was injected: '" + subject
                + "' got none in " + Quantity.of(without) + " of " + Quantity.of(with + without, "case") + "; add"
                + " Property.repliesToEachCommand to see why or, if replies take long, make executions longer");
    }

    private static long sum(Remark.Topic topic, Observed observed) {
        return allOf(observed).stream().mapToLong(kind -> kind.count(topic, observed)).sum();
    }

    private long count(Remark.Topic topic, Observed observed) {
        return observed.count(new Remark(topic, subject, ""));
    }
}

package dev.heddle.harness.order;

import dev.heddle.harness.random.Rng;
import java.util.List;
import java.util.function.Function;

/** The list of all delivery policies. */
public final class DeliveryPolicies {
    /**
     * A delivery policy with its name.
     *
     * @param id the name on the command line
     * @param summary a one-line description
     * @param inExecution creates the policy for one execution
     */
    public record Kind(String id, String summary, Function<Rng, DeliveryPolicy> inExecution) {}

    /** Every delivery policy; the first is the default. */
    public static final List<Kind> ALL = List.of(
            new Kind("random", "any message that can be delivered and any timer, all equally likely",
                    rng -> (world, count) -> rng.nextInt(count)),
            new Kind("pct", "picks channels by priority, demoting the current one at random points", Pct::new),
            new Kind("pos", "a random priority for each message, redrawn if it races with a delivered one",
                    Pos::new),
            new Kind("surw", "weights channels by message count to sample interleavings uniformly",
                    Surw::new));

    private DeliveryPolicies() {}
}

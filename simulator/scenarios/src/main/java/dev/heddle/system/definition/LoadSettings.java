package dev.heddle.system.definition;

import dev.heddle.api.PropertySpec.RecoversUnderLoad;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.inject.command.StatedLoad;
import dev.heddle.harness.inject.command.StatedLoad.RecoveryGoal;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.system.command.KeptReply;
import dev.heddle.system.reflection.Hooks;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The translation of a scenario's load, and of its terms for the recovery, with defaults applied. */
final class LoadSettings {
    /** Twice the minute for which circuit breakers commonly stay open. */
    private static final Duration DEFAULT_DEADLINE = Duration.ofMinutes(2);

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private LoadSettings() {}

    /** @throws IllegalArgumentException if the load does not fit the rest of the scenario */
    static Optional<StatedLoad> of(ScenarioSpec spec) {
        List<RecoversUnderLoad> own = spec.properties.stream().filter(RecoversUnderLoad.class::isInstance)
                .map(RecoversUnderLoad.class::cast).toList();
        if (spec.load == null) {
            require(own.isEmpty(), "recoversUnderLoad needs a load; add one, such as .load(50)");
            return Optional.empty();
        }
        boolean hasRequests = spec.requestFile != null || !spec.commands.isEmpty() || !spec.listedCommands.isEmpty()
                || !spec.customCommands.isEmpty();
        require(hasRequests, "a load needs requests; add clientsSend(…), requests(…) or a client");
        require(!spec.asynchronous, "a load requires simulated time; remove load(…) or asynchronous()");
        require(own.size() <= 1, "recoversUnderLoad is checked twice; remove one");
        RecoveryGoal goal = own.isEmpty() ? defaultGoal(spec) : goalOf(own.get(0));
        return Optional.of(new StatedLoad(spec.load.requestsPerSecond(), spec.load.rampUp(), goal));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    private static RecoveryGoal defaultGoal(ScenarioSpec spec) {
        Duration deadline = Collections.max(List.of(DEFAULT_DEADLINE, spec.recovery));
        return new RecoveryGoal(deadline, DEFAULT_TIMEOUT, Optional.empty(), false);
    }

    private static RecoveryGoal goalOf(RecoversUnderLoad property) {
        Predicate<Reply> own = reply -> KeptReply.isAbsent(reply)
                ? !reply.error()
                : Hooks.call("recoversUnderLoad", () -> property.serves().test(KeptReply.in(reply)));
        Optional<Predicate<Reply>> serves = property.serves() == null ? Optional.empty() : Optional.of(own);
        return new RecoveryGoal(property.deadline(), property.timeout(), serves, true);
    }
}

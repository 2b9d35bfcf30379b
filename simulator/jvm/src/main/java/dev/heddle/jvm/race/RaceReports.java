package dev.heddle.jvm.race;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.harness.support.library.ProjectSettings.FailingRaces;
import dev.heddle.harness.world.Port;
import dev.heddle.jvm.rewriting.RewriterOwner;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** The rules that decide whether a data race is a failure, a question, or accepted. */
public final class RaceReports {
    /**
     * Matches the fields that generated code fills on first use, so that all threads write equivalent values: the
     * logger of {@code ActorLogging}, and the caches of Protobuf, ScalaPB, Groovy and Eclipse's compiler.
     */
    private static final Pattern GENERATED_CACHE = Pattern.compile("\\$ActorLogging\\$\\$_log$|\\.__serializedSize"
            + "|\\.memoized(IsInitialized|Size|SerializedSize|HashCode)$"
            + "|\\.(\\$callSiteArray|\\$staticClassInfo|\\$SWITCH_TABLE\\$|metaClass$)");

    private final Port port;
    private final ProjectSettings settings;
    private final Set<String> ignoredClasses = new HashSet<>();
    private Receiver receiver = this::passToEngine;

    /** The destination of the races that the user has not accepted. */
    public interface Receiver {
        /** @param fails false if a correct program might have the race, so that it is a question */
        void raced(DataRace race, boolean fails);
    }

    /** Creates the rules configured by a class loader's project. */
    public RaceReports(Port port, ClassLoader loader) {
        this.port = port;
        settings = loader instanceof RewriterOwner own ? own.settings() : ProjectSettings.DEFAULT;
    }

    /** Passes the races to another receiver than the engine. */
    public void redirect(Receiver other) {
        receiver = other;
    }

    /** Ignores races whose accesses are all in the given class, such as those in a fake's futures. */
    public void ignoreIn(Class<?> type) {
        ignoredClasses.add(type.getName());
    }

    public void report(DataRace race) {
        if (race.sides().stream().allMatch(this::isIgnored) || GENERATED_CACHE.matcher(race.memory().name()).find()) {
            return;
        }
        if (settings.failOnRaces() == FailingRaces.NONE || settings.acceptedRaces().contains(race.id())) {
            port.remark(race.remark());
        } else {
            receiver.raced(race, race.harmful() || settings.failOnRaces() == FailingRaces.ALL);
        }
    }

    private void passToEngine(DataRace race, boolean fails) {
        if (fails) {
            port.raced(race);
        } else {
            port.question(race.question());
        }
    }

    private boolean isIgnored(DataRace.Side side) {
        return !side.stack().isEmpty() && ignoredClasses.contains(side.stack().get(0).getClassName());
    }

    /** Clears the classes ignored in the previous execution. */
    public void reset() {
        ignoredClasses.clear();
    }
}

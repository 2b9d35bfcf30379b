package dev.heddle.jvm.race;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.harness.support.library.ProjectSettings.FailingRaces;
import dev.heddle.harness.world.Port;
import dev.heddle.jvm.rewriting.RewriterOwner;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** The rules that decide whether a data race is reported as a failure or a warning, or is ignored. */
public final class RaceReports {
    private final Port port;
    private final ProjectSettings settings;
    private final Set<String> ignoredClasses = new HashSet<>();
    private Consumer<DataRace> onFailure;

    /** Creates the rules configured by a class loader's project. */
    public RaceReports(Port port, ClassLoader loader) {
        this.port = port;
        settings = loader instanceof RewriterOwner own ? own.settings() : ProjectSettings.DEFAULT;
        onFailure = port::raced;
    }

    /** Passes the races that count as failures to a handler, instead of the engine. */
    public void onFailure(Consumer<DataRace> handler) {
        onFailure = handler;
    }

    /** Ignores races whose accesses are all in the given class, such as those in a fake's futures. */
    public void ignoreIn(Class<?> type) {
        ignoredClasses.add(type.getName());
    }

    public void report(DataRace race) {
        if (race.sides().stream().allMatch(this::isIgnored)) {
            return;
        }
        FailingRaces failing =
                settings.acceptedRaces().contains(race.id()) ? FailingRaces.NONE : settings.failOnRaces();
        if (failing == FailingRaces.ALL || (failing == FailingRaces.HARMFUL && race.harmful())) {
            onFailure.accept(race);
        } else {
            port.remark(race.remark());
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

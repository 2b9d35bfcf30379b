package dev.heddle.jvm.race;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.library.ProjectSettings;
import dev.heddle.harness.library.ProjectSettings.FailingRaces;
import dev.heddle.harness.world.Port;
import dev.heddle.jvm.rewriting.RewriterOwner;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** The rules by which a data race becomes a failure, becomes a remark, or is ignored. */
public final class RaceReports {
    private final Port port;
    private final ProjectSettings settings;
    private final Set<String> ignoredClasses = new HashSet<>();
    private Consumer<DataRace> onFailure;

    /** Creates the rules that the project of a class loader has configured. */
    public RaceReports(Port port, ClassLoader loader) {
        this.port = port;
        settings = loader instanceof RewriterOwner own ? own.settings() : ProjectSettings.DEFAULT;
        onFailure = port::raced;
    }

    /** Passes the races that count as failures to a handler, instead of the engine. */
    public void onFailure(Consumer<DataRace> handler) {
        onFailure = handler;
    }

    /** Ignores the races whose accesses are all in the code of a class, such as the futures of a stand-in. */
    public void ignoreIn(Class<?> type) {
        ignoredClasses.add(type.getName());
    }

    public void report(DataRace race) {
        if (race.sides().stream().allMatch(this::isIgnored)) {
            return;
        }
        FailingRaces failing =
                settings.acceptedRaces().contains(race.id()) ? FailingRaces.NONE : settings.failOnRaces();
        if (failing == FailingRaces.ALL || failing == FailingRaces.HARMFUL && race.harmful()) {
            onFailure.accept(race);
        } else {
            port.remark(race.remark());
        }
    }

    private boolean isIgnored(DataRace.Side side) {
        return !side.stack().isEmpty() && ignoredClasses.contains(side.stack().get(0).getClassName());
    }

    /** Forgets the classes that the last execution has ignored. */
    public void reset() {
        ignoredClasses.clear();
    }
}

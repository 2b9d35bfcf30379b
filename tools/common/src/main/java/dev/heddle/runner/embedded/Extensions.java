package dev.heddle.runner.embedded;

import dev.heddle.extensions.load.LoadTests;
import dev.heddle.extensions.trials.Trials;
import dev.heddle.runner.RunExtension;
import java.util.List;

/** The extensions of every tool. They are listed, and not discovered, so that a missing jar cannot drop a check. */
public final class Extensions {
    /** The extensions in the order of their trials. Reordering them changes every seed's result. */
    public static final List<RunExtension> ALL = List.of(new Trials(), new LoadTests());

    private Extensions() {}
}

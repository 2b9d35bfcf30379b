package dev.heddle.runner.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.TimeBudget;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SearchSettingsTest {
    @Test
    void aDefaultRunLimitsItsSearchAndItsMinimizing() {
        SearchSettings settings = new SearchSettings(SettingValues.NONE);
        assertEquals(TimeBudget.DEFAULT, settings.time());
        assertEquals(TimeUnit.MINUTES.toNanos(3), settings.minimizeNanos());
    }

    @Test
    void aNumberOfExecutionsRemovesAllTimeLimits() {
        SearchSettings settings = new SearchSettings(SettingValues.NONE.with(Settings.EXECUTIONS, 5));
        assertEquals(TimeBudget.UNLIMITED, settings.time());
        assertEquals(Long.MAX_VALUE, settings.minimizeNanos());
    }

    @Test
    void aBuildSaysIfItsDefaultTimeHasCutTheSearchShort() {
        long minute = TimeUnit.MINUTES.toNanos(1);
        SearchSettings byDefault = SearchSettings.inBuild(SettingValues.NONE);
        SearchSettings fixed = SearchSettings.inBuild(SettingValues.NONE.with(Settings.EXECUTIONS, 1_000));

        assertEquals(Optional.of("the time ran out after 11 of 1,000 executions; set executions, so that the result"
                + " does not depend on the speed of this machine"), byDefault.cutShort(tally(11, minute)));
        assertEquals(Optional.empty(), byDefault.cutShort(tally(1_000, minute)));
        assertEquals(TimeBudget.UNLIMITED, fixed.time());
    }

    @Test
    void aRelocatedDirectoryIsTheDefaultOnlyIfTheUserHasNamedNone() {
        Path ofModule = Path.of("shop/src/test/heddle");
        SettingValues named = SettingValues.NONE.withText(Settings.REGRESSIONS, "--regressions", "src/test/heddle");

        assertTrue(SettingValues.NONE.withRelocated(Settings.REGRESSIONS, ofModule).isDefault(Settings.REGRESSIONS));
        assertFalse(named.withRelocated(Settings.REGRESSIONS, ofModule).isDefault(Settings.REGRESSIONS));
    }

    private static Tally tally(long executions, long nanos) {
        return new Tally(executions, 0, 0, 0, SearchStatistics.NONE, nanos);
    }
}

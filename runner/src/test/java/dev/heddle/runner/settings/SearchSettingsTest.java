package dev.heddle.runner.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.TimeBudget;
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
}

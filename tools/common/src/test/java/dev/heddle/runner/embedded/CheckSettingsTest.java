package dev.heddle.runner.embedded;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.Fault;
import dev.heddle.api.fuzz.Fuzzer;
import dev.heddle.api.fuzz.LatencyProfile;
import dev.heddle.api.fuzz.NetworkModel;
import dev.heddle.api.fuzz.TimingModel;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class CheckSettingsTest {
    private final CheckSettings check = new CheckSettings();

    private static String refusal(Executable setting) {
        return assertThrows(UsageException.class, setting).getMessage();
    }

    @Test
    void eachTypedMethodSetsASettingOfTheTable() {
        Path file = Path.of("file");
        assertDoesNotThrow(() -> check.seed(-1).executions(2).time(Duration.ofMinutes(1))
                .minimizeTime(Duration.ofMillis(5)).nodes(3).latency(Duration.ofNanos(50_000), Duration.ofSeconds(2))
                .beginsAt(Instant.parse("2028-02-29T23:59:30Z")).faults().faults(Fault.CRASH, Fault.HALF_OPEN).rounds(2)
                .bugs("a").targetOptions("a=1,2").properties("a").skipProperties("b").accept(file).jobs(2)
                .regressions(file)
                .schedule(file));
        Stream.of(NetworkModel.values()).forEach(check::network);
        Stream.of(TimingModel.values()).forEach(check::timing);
        Stream.of(LatencyProfile.values()).forEach(check::latency);
    }

    @Test
    void aTypedMethodHasTheNameOfItsSetting() {
        List<String> names = Settings.all().stream().map(Setting::name).toList();
        List<String> others = Stream.of(Fuzzer.class.getMethods()).filter(Method::isDefault).map(Method::getName)
                .filter(name -> !names.contains(name)).toList();
        assertEquals(List.of(), others);
    }

    @Test
    void aNumberOutOfRangeIsRefused() {
        assertEquals("executions must be at least 1, was -1", refusal(() -> check.executions(-1)));
        assertThrows(UsageException.class, () -> check.set("maxDeliveries", -1));
        assertThrows(UsageException.class, () -> check.jobs(0));
    }

    @Test
    void aSettingThatWouldBeIgnoredIsRefused() {
        assertTrue(refusal(() -> check.set("ronds", 2)).startsWith("unknown setting 'ronds'; did you mean rounds?"));
        assertTrue(refusal(() -> check.set("acceptUnsupported", true)).startsWith("unknown setting"));
        assertEquals("rounds takes one value, but got [1, 2]", refusal(() -> check.set("rounds", 1, 2)));
        assertEquals("the setting 'rounds' has no value; use NAME=VALUE", refusal(() -> check.assign("rounds")));
    }
}

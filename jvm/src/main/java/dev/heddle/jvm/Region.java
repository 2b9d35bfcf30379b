package dev.heddle.jvm;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;

/** The locale and the time zone with which a JVM starts. */
public record Region(Locale locale, TimeZone zone) {
    /** The region of a scenario's processes, on every machine. */
    public static final Region FIXED = of("en-US", "UTC");

    /** Returns the region with a language tag such as {@code de-CH}, and a zone such as {@code Europe/Zurich}. */
    public static Region of(String languageTag, String zoneId) {
        return new Region(Locale.forLanguageTag(languageTag), TimeZone.getTimeZone(zoneId));
    }

    /** Returns the region of existing tests: the fixed one, unless this JVM's flags or {@code TZ} ask for another. */
    public static Region ofBuild() {
        return SimulatedJvm.outside(() -> {
            List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments();
            boolean hasLocale = flags.stream().anyMatch(flag -> flag.matches("-Duser\\.(language|country|region)=.+"));
            boolean hasZone = System.getenv("TZ") != null
                    || flags.stream().anyMatch(flag -> flag.startsWith("-Duser.timezone="));
            return new Region(
                    hasLocale ? Locale.getDefault() : FIXED.locale, hasZone ? TimeZone.getDefault() : FIXED.zone);
        });
    }

    /** Returns the system properties that name this region. */
    public Map<String, String> properties() {
        return new TreeMap<>(Map.of("user.language", locale.getLanguage(), "user.country", locale.getCountry(),
                "user.timezone", zone.getID()));
    }
}

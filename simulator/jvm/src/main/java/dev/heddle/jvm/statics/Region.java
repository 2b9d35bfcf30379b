package dev.heddle.jvm.statics;

import dev.heddle.jvm.thread.Unsimulated;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;

/** The locale and the time zone with which a JVM starts. */
public record Region(Locale locale, TimeZone zone) {
    /** The locale and time zone of scenario processes, regardless of the host. */
    public static final Region FIXED = of("en-US", "UTC");

    /** Returns the region with a language tag such as {@code de-CH}, and a zone such as {@code Europe/Zurich}. */
    public static Region of(String languageTag, String zoneId) {
        return new Region(Locale.forLanguageTag(languageTag), TimeZone.getTimeZone(zoneId));
    }

    /** Returns the locale and time zone for existing tests, which JVM flags or {@code TZ} can override. */
    public static Region ofBuild() {
        return Unsimulated.call(() -> {
            List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments();
            boolean hasLocale =
                    flags.stream().anyMatch(flag -> flag.matches("-Duser\\.(language|country|region)=.+"));
            boolean hasZone = System.getenv("TZ") != null
                    || flags.stream().anyMatch(flag -> flag.startsWith("-Duser.timezone="));
            Locale locale = hasLocale ? Locale.getDefault() : FIXED.locale;
            TimeZone zone = hasZone ? TimeZone.getDefault() : FIXED.zone;
            return new Region(locale, zone);
        });
    }

    /** Returns the system properties that specify this region. */
    public Map<String, String> properties() {
        // Copying a Map.of would iterate in a random order, which counts as the running test's use of chance.
        Map<String, String> properties = new TreeMap<>();
        properties.put("user.language", locale.getLanguage());
        properties.put("user.country", locale.getCountry());
        properties.put("user.timezone", zone.getID());
        return properties;
    }
}

package dev.heddle.runner.audit;

import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.Callable;

/** The default locale and time zone of a JVM. */
record Region(Locale locale, TimeZone zone) {
    static Region of(String languageTag, String zoneId) {
        return new Region(Locale.forLanguageTag(languageTag), TimeZone.getTimeZone(zoneId));
    }

    /** Returns the flags that start a JVM in this region. */
    List<String> flags() {
        return List.of("-Duser.language=" + locale.getLanguage(), "-Duser.country=" + locale.getCountry(),
                "-Duser.timezone=" + zone.getID());
    }

    /** Runs work with this locale as the default of the whole JVM, and then restores the previous defaults. */
    <T> T withLocale(Callable<T> work) throws Exception {
        Locale general = Locale.getDefault();
        Locale format = Locale.getDefault(Locale.Category.FORMAT);
        Locale display = Locale.getDefault(Locale.Category.DISPLAY);
        Properties properties = System.getProperties();
        Locale.setDefault(locale);
        // A process has a fixed default locale, but still sees these properties.
        System.setProperties((Properties) properties.clone());
        System.setProperty("user.language", locale.getLanguage());
        System.setProperty("user.country", locale.getCountry());
        try {
            return work.call();
        } finally {
            System.setProperties(properties);
            Locale.setDefault(general);
            Locale.setDefault(Locale.Category.FORMAT, format);
            Locale.setDefault(Locale.Category.DISPLAY, display);
        }
    }
}

package dev.heddle.runner.settings;

import dev.heddle.harness.run.Declarations;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.result.TestPolicy;
import dev.heddle.runner.save.AcceptedFailures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings that a user specified. The methods that add a value reject an invalid one.
 *
 * @param given the values by setting name
 */
public record SettingValues(Map<String, Given> given) {
    public static final SettingValues NONE = new SettingValues(Map.of());

    /** The seed to use if none is specified or generated. */
    private static final long DEFAULT_SEED = 1;

    /** The spelling of a default path that a build has {@linkplain #withRelocated relocated}. */
    private static final String DEFAULT_SPELLING = "the default";

    /** @param spelling the name that the user specified for the setting, such as {@code HEDDLE_SEED} */
    public record Given(String spelling, List<String> texts) {}

    public SettingValues {
        given = Collections.unmodifiableMap(new TreeMap<>(given));
    }

    /**
     * Returns the setting with the given name.
     *
     * @throws UsageException if it is not among the known settings; the message suggests the closest match
     */
    public static Setting<?> named(String name, List<Setting<?>> known) {
        for (Setting<?> setting : known) {
            if (setting.name().equals(name)) {
                return setting;
            }
        }
        throw new UsageException(Nearest.unknown("setting", name, known.stream().map(Setting::name).toList()));
    }

    /**
     * Returns a copy in which a setting has the given values.
     *
     * @param spelling the name of the setting in error messages
     * @throws UsageException if a value is invalid
     */
    public SettingValues with(Setting<?> setting, String spelling, List<String> texts) {
        Given entry = new Given(spelling, List.copyOf(texts));
        // Parsed only to reject an invalid value now, rather than when a run first needs it.
        parse(setting, entry);
        Map<String, Given> copy = new LinkedHashMap<>(given);
        copy.put(setting.name(), entry);
        return new SettingValues(copy);
    }

    /** Returns a copy in which a setting has a value chosen by Heddle. */
    public SettingValues with(Setting<?> setting, Object value) {
        return with(setting, setting.name(), List.of(value.toString()));
    }

    /** Returns a copy in which a setting names the same file from another working directory. */
    public SettingValues withRelocated(Setting<Path> setting, Path path) {
        return with(setting, isDefault(setting) ? DEFAULT_SPELLING : spelling(setting), List.of(path.toString()));
    }

    /** Returns true if the user has not specified a setting. */
    public boolean isDefault(Setting<?> setting) {
        return !has(setting) || spelling(setting).equals(DEFAULT_SPELLING);
    }

    /** Like {@link #with}, for a system property. Commas separate values, and a blank string yields none. */
    public SettingValues withText(Setting<?> setting, String spelling, String text) {
        if (text.isBlank() && setting.type().arity() != ValueType.Arity.FLAG) {
            return this;
        }
        String value = text.strip();
        if (setting.equals(Settings.SEED) && value.equals("fresh")) {
            // Drawn here, so that everyone who reads the setting gets the same seed.
            return with(setting, spelling, List.of(Long.toString(SearchSettings.freshSeed())));
        }
        List<String> texts = List.of(value);
        return with(setting, spelling, setting.type().isMultiple() ? ValueType.split(texts) : texts);
    }

    /** Returns a copy with a search limit, unless a time or execution limit is already set. */
    public SettingValues withDefaultLimit(Setting<Long> limit, Object value) {
        return has(Settings.TIME) || has(Settings.EXECUTIONS) ? this : with(limit, value);
    }

    /** Returns the specified settings that are neither among the supported ones nor JVM-wide. */
    public List<Setting<?>> outside(List<Setting<?>> supported) {
        return Settings.all().stream().filter(this::has)
                .filter(setting -> !supported.contains(setting) && setting.topic() != Setting.Topic.JVM).toList();
    }

    /** Returns a copy without the settings that are {@link #outside} the supported ones. */
    public SettingValues restrictedTo(List<Setting<?>> supported) {
        return without(outside(supported).toArray(Setting<?>[]::new));
    }

    /** Returns a copy without the given settings. */
    public SettingValues without(Setting<?>... settings) {
        Map<String, Given> copy = new LinkedHashMap<>(given);
        List.of(settings).forEach(setting -> copy.remove(setting.name()));
        return new SettingValues(copy);
    }

    /**
     * Returns these settings, overridden by a higher-precedence source. A time limit in that source also clears the
     * execution limit, which would otherwise end a longer search early.
     */
    public SettingValues overriddenBy(SettingValues other) {
        SettingValues kept = other.has(Settings.TIME) ? without(Settings.EXECUTIONS) : this;
        Map<String, Given> copy = new LinkedHashMap<>(kept.given);
        copy.putAll(other.given);
        return new SettingValues(copy);
    }

    public boolean has(Setting<?> setting) {
        return given.containsKey(setting.name());
    }

    /** Returns the specified value, or else the default of the setting's type. */
    public <T> Optional<T> find(Setting<T> setting) {
        Given entry = given.get(setting.name());
        return entry != null ? Optional.of(parse(setting, entry)) : setting.type().defaultValue();
    }

    /** Returns the value of a flag, of a list, or of a setting that has a default. */
    public <T> T get(Setting<T> setting) {
        return find(setting).orElseThrow();
    }

    public long seed() {
        return find(Settings.SEED).orElse(DEFAULT_SEED);
    }

    public Shard shard() {
        return find(Settings.SHARD).orElse(Shard.WHOLE);
    }

    /** @param acceptSetting one of the constants of {@link TestPolicy} */
    public TestPolicy testPolicy(String acceptSetting) {
        return new TestPolicy(shard(), get(Settings.ACCEPT_UNSUPPORTED), get(Settings.FAIL_ON_WARNINGS), acceptSetting);
    }

    public int jobs() {
        return find(Settings.JOBS).orElse(Runtime.getRuntime().availableProcessors());
    }

    /** Reads the accepted failures. A user-specified file must exist, unless it is going to be written. */
    public AcceptedFailures accepted() {
        Path file =
                find(Settings.ACCEPT).orElseGet(() -> get(Settings.REGRESSIONS).resolve(AcceptedFailures.FILE_NAME));
        if (has(Settings.ACCEPT) && !get(Settings.WRITE_ACCEPTED) && !Files.exists(file)) {
            throw new UsageException(spelling(Settings.ACCEPT) + ": cannot read " + file + ": no such file");
        }
        return AcceptedFailures.read(file, get(Settings.WRITE_ACCEPTED));
    }

    /** Returns the value of a limit, or {@link Long#MAX_VALUE} if there is none. */
    public long limit(Setting<Long> setting) {
        return find(setting).orElse(Long.MAX_VALUE);
    }

    /** Returns the name that the user specified for a setting. */
    public String spelling(Setting<?> setting) {
        return Objects.requireNonNull(given.get(setting.name())).spelling;
    }

    /** Returns a specified setting's value as a system property would have it. */
    public String text(Setting<?> setting) {
        return String.join(",", texts(setting));
    }

    /** Returns the strings that the user specified for a setting, if any. */
    public List<String> texts(Setting<?> setting) {
        Given entry = given.get(setting.name());
        return entry != null ? entry.texts : List.of();
    }

    /** Returns the given settings as command-line arguments, omitting any that are not set. */
    public List<String> arguments(Collection<Setting<?>> settings) {
        return settings.stream().filter(this::has).flatMap(setting -> arguments(setting).stream()).toList();
    }

    private List<String> arguments(Setting<?> setting) {
        if (setting.type().arity() == ValueType.Arity.FLAG) {
            return get(setting).equals(true) ? List.of(setting.option()) : List.of();
        }
        return texts(setting).stream().flatMap(text -> Stream.of(setting.option(), text)).toList();
    }

    private static <T> T parse(Setting<T> setting, Given given) {
        try {
            return setting.type().parser().apply(given.texts);
        } catch (ValueType.Malformed e) {
            throw new UsageException(given.spelling + " " + e.getMessage(), e);
        } catch (IllegalArgumentException | UsageException e) {
            throw new UsageException(e).about(given.spelling);
        }
    }

    /**
     * Returns the obligations that these settings or a target waive.
     *
     * @throws UsageException if a name is unknown
     */
    public Waivers waivers(Declarations target) {
        try {
            return new Waivers(get(Settings.WAIVE)).plus(target.waivers());
        } catch (IllegalArgumentException e) {
            throw new UsageException(e);
        }
    }
}

package dev.heddle.extensions.init;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The settings of a Spring Boot application, with its profiles. */
final class SpringSettings {
    static final String ACTIVE = "spring.profiles.active";

    private static final String INCLUDE = "spring.profiles.include";
    private static final String DEFAULT = "spring.profiles.default";
    private static final String GROUP_PREFIX = "spring.profiles.group.";
    private static final String DEFAULT_PROFILE = "default";
    private static final String FILES = "application-(.+)\\.(properties|ya?ml)";
    /** Patterns for the names of profiles, the most suitable one first. */
    private static final List<String> PREFERRED =
            List.of(".*(postgres|pg).*", ".*local.*", ".*dev.*", ".*(docker|compose).*", "(?!.*test).*");

    private final BuiltModule module;
    /** The documents of the files without a profile in their names. The later ones override the earlier ones. */
    private final List<Map<String, String>> common;
    /** The sources that can choose profiles: the common documents without a condition, then the system properties. */
    private final List<Map<String, String>> unconditional = new ArrayList<>();
    /** The merged values of these sources. */
    private final Map<String, String> base = new TreeMap<>();

    SpringSettings(BuiltModule module) throws IOException {
        this.module = module;
        common = SettingFiles.documents(module, "application");
        common.stream().filter(document -> conditionText(document).isBlank()).forEach(unconditional::add);
        unconditional.add(module.systemProperties());
        unconditional.forEach(base::putAll);
    }

    /**
     * Returns the settings under the active profiles.
     *
     * @param required returns a value for a variable without a default
     */
    SortedMap<String, String> values(UnaryOperator<String> required) throws IOException {
        SortedMap<String, String> values = new TreeMap<>();
        List<String> active = active();
        List<Map<String, String>> documents = new ArrayList<>(common);
        for (String profile : active) {
            documents.addAll(SettingFiles.documents(module, "application-" + profile));
        }
        documents.stream().filter(document -> applies(document, active)).forEach(values::putAll);
        values.putAll(module.systemProperties());
        values.replaceAll((key, value) -> SettingFiles.resolve(value, values, required));
        return values;
    }

    /** Returns the active profiles, in the order in which their files apply. */
    List<String> active() {
        List<String> chosen = included();
        chosen.addAll(profilesIn(base.getOrDefault(ACTIVE, "")));
        if (chosen.isEmpty()) {
            chosen.addAll(profilesIn(base.getOrDefault(DEFAULT, DEFAULT_PROFILE)));
        }
        Set<String> active = new LinkedHashSet<>();
        chosen.forEach(profile -> addWithGroup(profile, active));
        return List.copyOf(active);
    }

    /** Returns the included profiles. Unlike other settings, they add up, and those of the last source come first. */
    private List<String> included() {
        List<Map<String, String>> lastFirst = new ArrayList<>(unconditional);
        Collections.reverse(lastFirst);
        List<String> included = new ArrayList<>();
        lastFirst.forEach(source -> included.addAll(profilesIn(source.getOrDefault(INCLUDE, ""))));
        return included;
    }

    private void addWithGroup(String profile, Set<String> active) {
        if (active.contains(profile)) {
            // Groups may contain each other.
            return;
        }
        active.add(profile);
        for (String member : profilesIn(base.getOrDefault(GROUP_PREFIX + profile, ""))) {
            addWithGroup(member, active);
        }
    }

    private List<String> profilesIn(String list) {
        return Stream.of(resolveInBase(list).split("[\\s,]+")).filter(name -> !name.isEmpty()).toList();
    }

    /**
     * Returns candidate values for {@link #ACTIVE}, best first. Each has the active profiles that set no database URL,
     * and one other profile.
     */
    List<String> alternatives() throws IOException {
        List<String> kept = new ArrayList<>();
        for (String profile : active()) {
            if (!profile.equals(DEFAULT_PROFILE) && !setsDatabaseUrl(profile)) {
                kept.add(profile);
            }
        }
        List<String> alternatives = new ArrayList<>();
        for (String profile : knownProfiles()) {
            List<String> profiles = new ArrayList<>(kept);
            profiles.add(profile);
            alternatives.add(String.join(",", profiles));
        }
        return alternatives;
    }

    /** Returns the profiles that have a file or a document, best first. */
    private List<String> knownProfiles() throws IOException {
        Stream<String> ofFiles = module.files().named(FILES).stream().map(Path::getFileName)
                .map(name -> name.toString().replaceFirst(FILES, "$1"));
        Stream<String> ofDocuments = common.stream().flatMap(document -> wantedProfiles(document).stream());
        return Stream.concat(ofFiles, ofDocuments).distinct().sorted(Comparator.comparingInt(SpringSettings::rank))
                .toList();
    }

    private static int rank(String profile) {
        for (int i = 0; i < PREFERRED.size(); i++) {
            if (profile.matches(PREFERRED.get(i))) {
                return i;
            }
        }
        return PREFERRED.size();
    }

    private boolean setsDatabaseUrl(String profile) throws IOException {
        Stream<Map<String, String>> inCommonFiles =
                common.stream().filter(document -> wantedProfiles(document).contains(profile));
        return Stream.concat(inCommonFiles, SettingFiles.documents(module, "application-" + profile).stream())
                .flatMap(document -> document.keySet().stream())
                .anyMatch(key -> key.matches("spring\\.(datasource|r2dbc)\\.url"));
    }

    private boolean applies(Map<String, String> document, List<String> active) {
        return condition(document).map(condition -> condition.holdsFor(active)).orElse(true);
    }

    private List<String> wantedProfiles(Map<String, String> document) {
        return condition(document).map(ProfileCondition::wantedProfiles).orElse(List.of());
    }

    private Optional<ProfileCondition> condition(Map<String, String> document) {
        String text = resolveInBase(conditionText(document));
        return text.isBlank() ? Optional.empty() : Optional.of(ProfileCondition.parse(text));
    }

    private static String conditionText(Map<String, String> document) {
        String beforeBoot24 = document.getOrDefault("spring.profiles", "");
        return document.getOrDefault("spring.config.activate.on-profile", beforeBoot24);
    }

    /** Resolves the placeholders in a setting that Spring reads before it knows the profiles. */
    private String resolveInBase(String value) {
        return SettingFiles.resolve(value, base, name -> "");
    }
}

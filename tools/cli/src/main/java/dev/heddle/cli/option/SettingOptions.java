package dev.heddle.cli.option;

import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.settings.ValueType;
import java.io.File;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command options that correspond to rows in the settings table. */
public record SettingOptions(List<Setting<?>> settings) {
    /** Adds an option for each setting. The table parses the values, so picocli only collects the raw strings. */
    public void addTo(CommandSpec command) {
        for (Setting<?> setting : settings) {
            ValueType<?> type = setting.type();
            OptionSpec.Builder option = OptionSpec.builder(setting.option()).description(setting.description());
            if (type.isMultiple()) {
                option.paramLabel(type.label()).type(List.class).auxiliaryTypes(String.class);
            } else if (type.arity() == ValueType.Arity.SINGLE) {
                option.paramLabel(type.label()).type(type.isPath() ? File.class : String.class);
            }
            command.addOption(option.build());
        }
    }

    /** Returns the values in a parsed command line. */
    public SettingValues read(CommandSpec command) {
        SettingValues values = SettingValues.NONE;
        for (Setting<?> setting : settings) {
            List<String> texts = command.findOption(setting.option()).stringValues();
            if (!texts.isEmpty()) {
                values = values.with(setting, setting.option(), texts);
            }
        }
        return values;
    }

    /** Returns a warning for each property or variable that only a build would read. */
    public List<String> ignored(Map<String, String> environment) {
        List<String> warnings = new ArrayList<>();
        for (Setting<?> setting : Settings.about(Setting.Topic.JVM)) {
            // A build tool turns the variable into the property.
            if (environment.containsKey(setting.variable()) && System.getProperty(setting.property()) == null) {
                warnings.add(setting.variable() + " has no effect on the command line; put -D" + setting.property()
                        + " in HEDDLE_JAVA_OPTIONS");
            }
        }
        for (Setting<?> setting : settings) {
            boolean isProperty = System.getProperty(setting.property()) != null;
            if (isProperty || environment.containsKey(setting.variable())) {
                warnings.add((isProperty ? "-D" + setting.property() : setting.variable())
                        + " has no effect on the command line; use " + setting.option());
            }
        }
        return warnings;
    }

    /** Returns a warning for a regression directory that may be mistyped, unless the run is meant to create it. */
    public static Optional<String> missingRegressions(SettingValues values) {
        if (!values.has(Settings.REGRESSIONS) || values.get(Settings.KEEP) || values.get(Settings.WRITE_ACCEPTED)) {
            return Optional.empty();
        }
        return values.find(Settings.REGRESSIONS).filter(directory -> !Files.isDirectory(directory))
                .map(directory -> "--regressions " + directory + " is not a directory, so no schedule is replayed");
    }
}

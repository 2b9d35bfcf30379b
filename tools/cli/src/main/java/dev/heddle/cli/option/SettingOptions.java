package dev.heddle.cli.option;

import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.settings.ValueType;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command options that correspond to rows in the settings table. */
public record SettingOptions(List<Setting<?>> settings) {
    /** Adds an option for each setting. */
    public void addTo(CommandSpec command) {
        settings.forEach(setting -> command.addOption(option(setting).build()));
    }

    /** The table parses the values, so picocli only collects the raw strings. */
    private static OptionSpec.Builder option(Setting<?> setting) {
        ValueType<?> type = setting.type();
        String repeatable = type.arity() == ValueType.Arity.REPEATED ? " Repeatable." : "";
        OptionSpec.Builder option = OptionSpec.builder(setting.option())
                .description(setting.description() + repeatable)
                .userObject(setting.role().group());
        return switch (type.arity()) {
            case FLAG -> option;
            // The type File makes the shell complete file names.
            case SINGLE -> option.paramLabel(type.label()).type(type.isPath() ? File.class : String.class);
            case LIST, REPEATED -> option.paramLabel(type.label()).type(List.class).auxiliaryTypes(String.class);
        };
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

    /** Returns a warning for each system property or variable that only a build would read. */
    public List<String> ignored(Map<String, String> environment) {
        List<String> warnings = new ArrayList<>();
        for (Setting<?> setting : Settings.about(Setting.Topic.JVM)) {
            // A build tool turns the variable into the property.
            if (environment.containsKey(setting.variable()) && System.getProperty(setting.systemProperty()) == null) {
                warnings.add(
                        setting.variable() + " has no effect on the command line; put -D" + setting.systemProperty()
                                + " in HEDDLE_JAVA_OPTIONS");
            }
        }
        for (Setting<?> setting : settings) {
            String fix = " has no effect on the command line; use " + setting.option();
            if (System.getProperty(setting.systemProperty()) != null) {
                warnings.add("-D" + setting.systemProperty() + fix);
            } else if (environment.containsKey(setting.variable())) {
                warnings.add(setting.variable() + fix);
            }
        }
        return warnings;
    }
}

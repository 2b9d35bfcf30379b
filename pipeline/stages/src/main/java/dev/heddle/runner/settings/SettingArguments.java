package dev.heddle.runner.settings;

import dev.heddle.runner.Nearest;
import dev.heddle.runner.UsageException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Reads settings from the arguments of a build tool's task, which spells them as the command line does. */
public final class SettingArguments {
    private SettingArguments() {}

    /**
     * Parses words such as {@code --time 5m}, {@code --seed=7} and {@code --keep}.
     *
     * @throws UsageException if an option is not among the known settings, or its value is missing or invalid
     */
    public static SettingValues parse(List<String> words, List<Setting<?>> known) {
        SettingValues values = SettingValues.NONE;
        Iterator<String> rest = words.iterator();
        while (rest.hasNext()) {
            String[] optionAndValue = rest.next().split("=", 2);
            String option = optionAndValue[0];
            Setting<?> setting = withOption(option, known);
            List<String> texts = new ArrayList<>(values.texts(setting));
            if (optionAndValue.length == 2) {
                texts.add(optionAndValue[1]);
            } else {
                texts.add(takeValue(setting, rest));
            }
            values = values.with(setting, option, texts);
        }
        return values;
    }

    private static Setting<?> withOption(String option, List<Setting<?>> known) {
        for (Setting<?> setting : known) {
            if (setting.option().equals(option)) {
                return setting;
            }
        }
        throw new UsageException(Nearest.unknown("option", option, known.stream().map(Setting::option).toList()));
    }

    private static String takeValue(Setting<?> setting, Iterator<String> rest) {
        if (setting.type().arity() == ValueType.Arity.FLAG) {
            return "true";
        }
        if (!rest.hasNext()) {
            throw new UsageException(
                    setting.option() + " has no value; use " + setting.option() + " " + setting.type().label());
        }
        return rest.next();
    }
}

package dev.heddle.runner.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The bindings from {@link Settings} to one type of options object.
 *
 * @param <O> the immutable options
 */
final class Bindings<O> {
    private final List<BiFunction<O, SettingValues, O>> effects = new ArrayList<>();

    /** Returns a binding for a setting. The effect applies only if the setting is specified or has a default. */
    <T> Consumer<Setting<T>> bind(BiFunction<O, T, O> effect) {
        return setting -> effects.add(
                (options, values) -> values.find(setting).map(value -> effect.apply(options, value)).orElse(options));
    }

    /** Returns the options with all bound settings applied, in table order. */
    O apply(SettingValues values, O defaults) {
        O options = defaults;
        for (BiFunction<O, SettingValues, O> effect : effects) {
            options = effect.apply(options, values);
        }
        return options;
    }
}

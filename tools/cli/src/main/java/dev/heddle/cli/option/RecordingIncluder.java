package dev.heddle.cli.option;

import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import java.io.File;
import java.net.URL;
import java.util.SortedSet;
import java.util.TreeSet;

/** A configuration includer that records missing files, which HOCON skips silently. */
final class RecordingIncluder
        implements
            ConfigIncluder,
            ConfigIncluderFile,
            ConfigIncluderURL,
            ConfigIncluderClasspath {
    private final SortedSet<String> missing = new TreeSet<>();
    /** The default includer, which the config library supplies before the first include. */
    private ConfigIncluder standard;

    SortedSet<String> missing() {
        return missing;
    }

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        standard = fallback;
        return this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
        return recorded(name, standard.include(context, name));
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
        return recorded(file, ((ConfigIncluderFile) standard).includeFile(context, file));
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
        return recorded(url, ((ConfigIncluderURL) standard).includeURL(context, url));
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String name) {
        return recorded(name, ((ConfigIncluderClasspath) standard).includeResources(context, name));
    }

    private ConfigObject recorded(Object name, ConfigObject included) {
        if (included.isEmpty()) {
            missing.add(name.toString());
        }
        return included;
    }
}

package dev.heddle.extensions.init;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseable;
import dev.heddle.harness.support.file.ProjectDirectory;
import java.io.File;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A configuration includer for which URLs and the files outside of a project are empty. */
final class ProjectIncluder implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL {
    private static final Pattern SCHEME = Pattern.compile("(?s)\\s*[a-zA-Z][\\w+.-]*:.*");
    /** The library tries each of these endings for a name. */
    private static final List<String> ENDINGS = List.of("", ".conf", ".json", ".properties");

    private final ProjectDirectory project;
    /** The default includer, which the config library supplies before the first include. */
    private ConfigIncluder standard;

    ProjectIncluder(ProjectDirectory project) {
        this.project = project;
    }

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        standard = fallback;
        return this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
        if (SCHEME.matcher(name).matches() || ENDINGS.stream().anyMatch(end -> isOutside(context, name + end))) {
            return ConfigFactory.empty().root();
        }
        return standard.include(context, name);
    }

    private boolean isOutside(ConfigIncludeContext context, String name) {
        ConfigParseable source = context.relativeTo(name);
        // A resource has no file name, and comes from the classpath.
        String file = source == null ? null : source.origin().filename();
        return file != null && !project.contains(Path.of(file));
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
        if (ENDINGS.stream().allMatch(end -> project.contains(Path.of(file + end)))) {
            return ((ConfigIncluderFile) standard).includeFile(context, file);
        }
        return ConfigFactory.empty().root();
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
        return ConfigFactory.empty().root();
    }
}

package dev.heddle.jvm.files;

import java.util.Map;
import java.util.TreeMap;

/** A file in {@code /dev}. It discards what is written to it. */
public final class Device extends Inode {
    /** The source of the bytes read from a device. */
    public enum Source {
        NOTHING, ZEROS, RANDOM
    }

    static final Map<String, Source> BY_NAME = new TreeMap<>(
            Map.of("null", Source.NOTHING, "zero", Source.ZEROS, "random", Source.RANDOM, "urandom", Source.RANDOM,
                    "stdout", Source.NOTHING, "stderr", Source.NOTHING));

    public final Source source;

    Device(Source source) {
        this.source = source;
    }

    @Override
    public long size() {
        return 0;
    }
}

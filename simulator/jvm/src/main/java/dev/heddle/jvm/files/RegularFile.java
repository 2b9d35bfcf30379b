package dev.heddle.jvm.files;

import org.jspecify.annotations.Nullable;

/** A regular file. The contents of a real file are read when they are first needed. */
public final class RegularFile extends Inode {
    /** The number of syncs that have dropped pages of the file. */
    int failedSyncs;

    /** The open file through which the file was last mapped, or null. The mapping shares its errors. */
    @Nullable
    OpenFile mappedThrough;

    private final RealFiles real;
    private final long initialSize;
    private FileContent content;

    RegularFile(RealFiles real, long initialSize) {
        this.real = real;
        this.initialSize = initialSize;
    }

    @Override
    public long size() {
        return content == null ? initialSize : content.size();
    }

    FileContent content() {
        if (content == null) {
            content = new FileContent();
            if (origin != null) {
                real.copy(origin, content);
                content.force();
            }
        }
        return content;
    }
}

package dev.heddle.jvm.files;

/** A regular file. The contents of a real file are read when they are first needed. */
public final class RegularFile extends Inode {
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

package dev.heddle.jvm.files;

/** A file that points to another path. */
public final class SymbolicLink extends Inode {
    public final String target;

    SymbolicLink(String target) {
        this.target = target;
    }

    @Override
    public long size() {
        return target.length();
    }
}

package dev.heddle.jvm.files;

import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A directory. The entries of a real directory appear in it when they are first needed. */
public final class Directory extends Inode {
    /** The listeners that are notified with the name of each entry that changes. */
    final List<BiConsumer<WatchEvent.Kind<Path>, String>> watchers = new ArrayList<>();

    /** True once all entries of the real directory have been loaded. */
    boolean listed;

    private final RealFiles real;
    private final Map<String, Inode> entries = new TreeMap<>();

    /** The names that no longer need to be looked up in the real directory. */
    private final Set<String> known = new HashSet<>();

    Directory(RealFiles real) {
        this.real = real;
    }

    @Override
    public long size() {
        return FileContent.PAGE_BYTES;
    }

    /** Returns the entry with the given name, or null. */
    Inode get(String name) {
        if (name.equals(".") || name.equals("..")) {
            return name.equals(".") || parent == null ? this : parent;
        }
        if (origin != null && !known.contains(name)) {
            set(name, real.find(origin, name));
        }
        return entries.get(name);
    }

    /** Adds or replaces an entry, or removes it if {@code inode} is null. */
    void set(String name, Inode inode) {
        known.add(name);
        Inode replaced = inode == null ? entries.remove(name) : entries.put(name, inode);
        if (replaced != null) {
            replaced.links--;
        }
        if (inode != null) {
            inode.links++;
            inode.parent = this;
            inode.ownName = name;
        }
    }

    /** Returns the names of all entries, in alphabetical order. */
    List<String> names() {
        if (origin != null && !listed) {
            listed = true;
            real.list(origin).forEach(this::get);
        }
        return List.copyOf(entries.keySet());
    }

    /** Returns true if this directory is {@code other}, or lies below it. */
    boolean isWithin(Inode other) {
        return this == other || (parent != null && parent.isWithin(other));
    }

    String pathOf(String name) {
        return parent == null ? "/" + name : path() + "/" + name;
    }

    void tellWatchers(WatchEvent.Kind<Path> kind, String name) {
        List.copyOf(watchers).forEach(watcher -> watcher.accept(kind, name));
    }
}

package dev.heddle.lockstep;

import dev.heddle.harness.world.error.HookError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Pattern;

/**
 * A temporary directory for real servers. A shell creates it, and removes it when the pipe from this JVM closes, so it
 * does not outlive a {@code kill -9}.
 */
public final class ScratchSpace {
    /** The user and group {@code nobody}, under which servers run if Heddle runs as root. */
    private static final int NOBODY = 65_534;
    /** Matches usable paths: a Unix socket path has at most 107 bytes, and LD_PRELOAD allows no space or colon. */
    private static final Pattern USABLE_PARENT = Pattern.compile("/[\\w./-]{0,55}");
    /** The script that creates and later removes the directory. It retries while a server is still writing. */
    private static final String JANITOR = """
            trap '' INT TERM HUP PIPE
            directory=$(mktemp -d "$1/heddle-servers-XXXXXX") || exit
            chmod 711 "$directory"
            echo "$directory"
            read -r nothing
            for attempt in 1 2 3 4 5 6 7 8 9; do rm -rf "$directory" && exit; sleep 1; done
            """;

    /** Keeps the process reachable, because garbage collection would close its pipe. */
    private final Process janitor;
    private final Path root;
    private final boolean privileged;
    private final Path library;
    private final Queue<ServerDirectory> idle = new ArrayDeque<>();
    private int directories;

    public ScratchSpace(PreloadedLibrary preloaded) throws IOException, InterruptedException {
        String parent = System.getProperty("java.io.tmpdir");
        janitor = new ProcessBuilder("setsid", "sh", "-c", JANITOR, "heddle-janitor",
                USABLE_PARENT.matcher(parent).matches() ? parent : "/tmp").redirectErrorStream(true).start();
        String created = String.valueOf(janitor.inputReader().readLine());
        if (!created.startsWith("/")) {
            throw HookError.wrong("a real server", "needs a temporary directory (" + created + "); set java.io.tmpdir");
        }
        root = Path.of(created);
        privileged = Files.getAttribute(root, "unix:uid").equals(0);
        library = preloaded.installIn(root);
    }

    /** Returns a directory that no other server uses until it is closed. It may hold data from an earlier server. */
    public synchronized ServerDirectory borrow() throws IOException {
        if (!idle.isEmpty()) {
            return idle.remove();
        }
        directories++;
        return new ServerDirectory(this, root.resolve(Integer.toString(directories)));
    }

    synchronized void giveBack(ServerDirectory directory) {
        idle.add(directory);
    }

    /** Makes the server the owner of a new file, and makes the file private. Only Heddle may own its parent. */
    Path handOver(Path file) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return privileged ? Files.setAttribute(file, "unix:uid", NOBODY, LinkOption.NOFOLLOW_LINKS) : file;
    }

    /** Returns a command with the preloaded library, and without the user's environment. */
    ProcessBuilder command(List<String> words) {
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().keySet().retainAll(List.of("PATH", "LD_LIBRARY_PATH"));
        command.environment().putAll(
                Map.of("LD_PRELOAD", library.toString(), "LOCKSTEP_USER", Integer.toString(NOBODY), "TZ", "UTC"));
        return command;
    }
}

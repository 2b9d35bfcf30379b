package dev.heddle.report.explanation;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The uses of an execution's variables. Each method takes a note about an access. */
final class Variables {
    /** The steps that use each variable; the actors, tasks and threads that use it; and the variables that changed. */
    private final Map<String, Set<Integer>> uses = new HashMap<>();
    private final Map<String, Set<Object>> users = new HashMap<>();
    private final Set<String> changed = new HashSet<>();
    /** The numbers of the shared variables with each name in each process, and the process of each variable. */
    private final Map<List<Object>, Map<String, Integer>> namesakes = new HashMap<>();
    private final Map<String, String> processes = new HashMap<>();

    void add(Note access, int step, Object user, String process) {
        uses.computeIfAbsent(access.about(), any -> new HashSet<>()).add(step);
        for (String used : List.of(access.about(), entry(access))) {
            users.computeIfAbsent(used, any -> new HashSet<>()).add(user);
        }
        if (access.kind() == Kind.WRITE && isReused(access)) {
            markChanged(access);
        }
        processes.putIfAbsent(access.about(), process);
        if (isShared(access)) {
            Map<String, Integer> numbers = namesakes.computeIfAbsent(name(access), any -> new HashMap<>());
            numbers.putIfAbsent(access.about(), numbers.size() + 1);
        }
    }

    /** Counts a write as a change. By default, the writes in a variable's first step only initialize it. */
    void markChanged(Note write) {
        changed.add(write.about());
    }

    boolean isShared(Note access) {
        return users.get(access.about()).size() > 1;
    }

    boolean isReused(Note access) {
        return uses.get(access.about()).size() > 1;
    }

    boolean changes(Note access) {
        return changed.contains(access.about());
    }

    /** Returns the number of users of a collection's entry, or 0 if the access has no key. */
    int usersOfKey(Note access) {
        return access.clause().subjects().isEmpty() ? 0 : users.getOrDefault(entry(access), Set.of()).size();
    }

    /** Numbers the variable in a note, if its process shares several with that name. */
    Note distinguished(Note note) {
        if (!processes.containsKey(note.about())) {
            return note;
        }
        Map<String, Integer> numbers = namesakes.getOrDefault(name(note), Map.of());
        if (numbers.size() < 2 || !numbers.containsKey(note.about())) {
            return note;
        }
        return new Note(note.kind(), note.clause().numbered(numbers.get(note.about())), note.about(), note.site());
    }

    private List<Object> name(Note access) {
        return List.of(processes.get(access.about()), access.clause().values(Clause.Type.VARIABLE));
    }

    private static String entry(Note access) {
        return access.about() + access.clause().subjects();
    }
}

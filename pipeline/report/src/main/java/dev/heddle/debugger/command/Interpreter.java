package dev.heddle.debugger.command;

import dev.heddle.debugger.DebugSession;
import dev.heddle.debugger.DebuggerException;
import dev.heddle.debugger.EventParser;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Similarity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Executes input lines. A line is a command, an event in schedule syntax, or the number of a pending item. */
public final class Interpreter {
    private static final int NAME_WIDTH = 26;

    private final DebugSession session;
    private final Presentation view;
    private final ActCommands acts;
    private final List<DebuggerCommand> commands = new ArrayList<>();
    private boolean ended;

    public Interpreter(DebugSession session, Screen screen) {
        this.session = session;
        view = new Presentation(session, screen);
        MoveCommands moves = new MoveCommands(session, view);
        acts = new ActCommands(session, view, moves);
        commands.addAll(new LookCommands(session, view).all());
        commands.addAll(moves.all());
        commands.addAll(acts.all());
        commands.add(new DebuggerCommand(List.of("help", "h", "?"), "help [COMMAND]",
                "list the commands, or explain one",
                List.of(), this::help));
        commands.add(new DebuggerCommand(List.of("quit", "q", "exit"), "quit", "exit without saving", List.of(),
                this::quit));
    }

    /**
     * Executes a line. Empty lines and comments, which begin with {@code #}, do nothing.
     *
     * @return false if the session ends
     * @throws DebuggerException if the line cannot be executed, in which case nothing has changed
     */
    public boolean execute(String typed) {
        String line = typed.strip();
        if (!line.isEmpty() && !line.startsWith("#")) {
            dispatch(line);
        }
        return !ended;
    }

    /** Returns the position for the prompt. */
    public String position() {
        return session.position() + "/" + session.timeline().size();
    }

    /** Shows the current position. */
    public void where() {
        view.where();
    }

    private void dispatch(String line) {
        if (Arguments.number(line)) {
            acts.perform("deliver " + line);
            return;
        }
        int space = line.indexOf(' ');
        String word = expandPrefix(space < 0 ? line : line.substring(0, space));
        String rest = space < 0 ? "" : line.substring(space);
        Optional<DebuggerCommand> command = findCommand(word);
        if (command.isPresent() && !isEvent(word, rest.strip())) {
            command.get().action().accept(rest.strip());
        } else {
            acts.perform(word + rest);
        }
    }

    /** Returns true for an event. The word {@code run} is also a command, but only the event has arguments. */
    private static boolean isEvent(String word, String arguments) {
        return EventParser.verbs().contains(word) && !arguments.isEmpty();
    }

    private Optional<DebuggerCommand> findCommand(String word) {
        return commands.stream().filter(command -> command.names().contains(word)).findFirst();
    }

    /** Returns a word if it names a command or an event, and otherwise the only such name that begins with it. */
    private String expandPrefix(String word) {
        if (findCommand(word).isPresent() || EventParser.verbs().contains(word)) {
            return word;
        }
        List<String> matches = words().stream().filter(name -> name.startsWith(word)).toList();
        if (matches.isEmpty()) {
            throw new DebuggerException("unknown command '" + word + "'" + Similarity.hint(word, words())
                    + "; use 'help' to list the commands");
        }
        if (matches.size() > 1) {
            throw new DebuggerException("ambiguous command '" + word + "': " + String.join(" or ", matches));
        }
        return matches.get(0);
    }

    /** Returns the words that a line can begin with, excluding abbreviations. */
    private Set<String> words() {
        Set<String> words = new LinkedHashSet<>();
        commands.forEach(command -> words.add(command.name()));
        words.addAll(EventParser.verbs());
        return words;
    }

    private void quit(String arguments) {
        Arguments.none(arguments);
        ended = true;
    }

    private void help(String name) {
        if (name.isEmpty()) {
            commands.forEach(command -> view.text(row(command)));
            view.text("");
            view.text("Type any schedule line to insert that event at the current step. Refer to pending messages,"
                    + " timers and tasks by their numbers in 'pending', or by words that identify them:");
            Faults.VOCABULARY.verbs().forEach(verb -> view.text("  " + verb.form().example()));
            view.text("Abbreviations: '3' delivers number 3; 'boot' boots all nodes; 'command n1 TEXT' comes from c1;"
                    + " any unambiguous prefix of a command.");
            return;
        }
        String word = expandPrefix(name);
        Optional<DebuggerCommand> command = findCommand(word);
        if (command.isPresent()) {
            helpOn(command.get());
            return;
        }
        Faults.VOCABULARY.verbs().stream().filter(verb -> verb.word().equals(word))
                .forEach(verb -> view.text(verb.form().example()));
    }

    private void helpOn(DebuggerCommand command) {
        view.text(command.form() + ": " + command.summary());
        command.details().forEach(line -> view.text("  " + line));
        if (command.names().size() > 1) {
            view.text("  abbreviations: " + String.join(", ", command.names().subList(1, command.names().size())));
        }
    }

    private static String row(DebuggerCommand command) {
        return String.format("  %-" + NAME_WIDTH + "s %s", command.form(), command.summary());
    }

    /** Returns the completions of the last word of an unfinished line. */
    public List<String> completions(String unfinished) {
        String line = unfinished.stripLeading();
        int space = line.indexOf(' ');
        if (space < 0) {
            return List.copyOf(words());
        }
        Optional<DebuggerCommand> command = findCommand(line.substring(0, space));
        if (command.isPresent() && command.get().form().contains("NODE")) {
            return session.nodes();
        }
        Set<String> words = new LinkedHashSet<>(session.nodes());
        words.addAll(session.timeline().kinds());
        session.nodes()
                .forEach(node -> session.timeline().fields(node).forEach(field -> words.add(node + "." + field)));
        words.add("violation");
        return List.copyOf(words);
    }
}

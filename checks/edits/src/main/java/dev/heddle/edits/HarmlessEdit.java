package dev.heddle.edits;

import java.util.Locale;
import java.util.function.Function;

/** The edits. None of them adds or removes a bug. */
enum HarmlessEdit {
    /** The control, which is not counted. */
    NONE(SourceEditor::new),
    RENAME_FIELDS(FieldRenamer::new),
    ADD_FIELD(FieldAdder::new),
    MOVE_LINES(LineMover::new),
    ADD_LOGGING(LoggingAdder::new),
    RENAME_METHODS(MethodRenamer::new),
    ADD_ACTOR(ActorAdder::new),
    SLOW_START(StartDelayer::new);

    private final Function<ParsedSources, SourceEditor> editor;

    HarmlessEdit(Function<ParsedSources, SourceEditor> editor) {
        this.editor = editor;
    }

    SourceEditor editorOf(ParsedSources sources) {
        return editor.apply(sources);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

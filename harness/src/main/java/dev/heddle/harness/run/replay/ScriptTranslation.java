package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScriptLine;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.support.text.MessageValues;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The variants of a saved script, whose requests may now have other fields. */
record ScriptTranslation(Schedule saved, RequestList requests) {
    /** Returns the script with today's requests. One that the list lacks becomes the only one that has its values. */
    Variant translated() {
        return new Variant(saved.header().seed(),
                NumberedEvent.allOf(saved).stream().map(line -> line.with(translated(line.event()))).toList());
    }

    private Event translated(Event event) {
        if (!(event instanceof ScriptLine line) || line.nodes().isEmpty()) {
            return event;
        }
        String written = line.part("command");
        String command = Escapes.unescape(written);
        List<String> similar = requests.requests().stream().filter(request -> !request.semantics().isHttp())
                .map(ListedRequest::name).filter(name -> new MessageValues(command).areKeptIn(new MessageValues(name)))
                .toList();
        if (requests.find(command).isPresent() || similar.size() != 1) {
            return line;
        }
        String before = line.text().substring(0, line.text().length() - written.length());
        return new ScriptLine(line.word(), before + Escapes.escape(similar.getFirst()));
    }

    /** Numbers each line of another script like the next saved line with its keyword. */
    Variant numbered(Schedule script) {
        List<NumberedEvent> events = new ArrayList<>();
        int last = 0;
        for (Event line : script.events()) {
            int number = IntStream.rangeClosed(last + 1, saved.events().size())
                    .filter(other -> saved.events().get(other - 1).keyword().equals(line.keyword())).findFirst()
                    .orElse(NumberedEvent.ADDED);
            events.add(new NumberedEvent(number, line));
            last = Math.max(last, number);
        }
        return new Variant(script.header().seed(), events);
    }
}

package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names in an event's delivery that come from the code: those of actors below their nodes, and of classes. */
final class DeliveryNames {
    private static final String PATH_SEGMENT = "/[^/\\s,#\"\\])}]++";
    private static final Pattern IN_ADDRESS = Pattern.compile(PATH_SEGMENT);
    /** Also matches the first word of a message, and each later one that begins like a class or a constant. */
    private static final Pattern IN_TEXT =
            Pattern.compile(PATH_SEGMENT + "|^\\p{L}[\\w-]*+|(?<![\\w\"-])\\p{Lu}[\\w-]*+");

    private DeliveryNames() {}

    /** Returns the names in their order. That of an actor begins with a slash. */
    static List<String> of(Event event) {
        List<String> names = new ArrayList<>();
        if (event.delivery() instanceof Handover delivery) {
            replaceEach(delivery, name -> {
                names.add(name);
                return name;
            });
        }
        return names;
    }

    /** Returns an event with some of its names replaced. */
    static Event replaced(Event event, Map<String, String> names) {
        if (!(event.delivery() instanceof Handover delivery)) {
            return event;
        }
        Handover renamed = replaceEach(delivery, name -> names.getOrDefault(name, name));
        return renamed.equals(delivery) ? event
                : Faults.VOCABULARY.parse(event.line().replace(withoutVerb(delivery), withoutVerb(renamed)));
    }

    private static String withoutVerb(Handover delivery) {
        return delivery.line().substring(delivery.line().indexOf(' '));
    }

    private static Handover replaceEach(Handover delivery, UnaryOperator<String> replacement) {
        String owner = replaceAll(IN_ADDRESS, delivery.owner(), replacement);
        String text = replaceAll(IN_TEXT, StepFollower.textOf(delivery), replacement);
        return switch (delivery) {
            case Deliver deliver -> new Deliver(new Event.Envelope(
                    replaceAll(IN_ADDRESS, deliver.message().from(), replacement), owner, text, delivery.occurrence()));
            case Fire _ -> new Fire(owner, text, delivery.occurrence());
            case Run _ -> new Run(owner, text, delivery.occurrence());
        };
    }

    private static String replaceAll(Pattern names, String text, UnaryOperator<String> replacement) {
        return names.matcher(text).replaceAll(name -> Matcher.quoteReplacement(replacement.apply(name.group())));
    }
}

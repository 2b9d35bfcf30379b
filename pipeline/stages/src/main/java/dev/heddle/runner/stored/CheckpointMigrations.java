package dev.heddle.runner.stored;

import static java.util.function.Predicate.not;

import dev.heddle.runner.process.Launch;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The migrations of checkpoints, from version 1 on. Each gets all kinds of file, and changes those that it knows. */
final class CheckpointMigrations {
    static final List<Consumer<ParsedObject>> ALL =
            List.of(CheckpointMigrations::toVersion2, CheckpointMigrations::toVersion3);

    private static final String JARS = "the list of jars";
    private static final String CHECKSUM = "the checksum of the classpath entry ";

    private CheckpointMigrations() {}

    /** In version 2, a pass needs the same evidence as in version 13 of results. */
    private static void toVersion2(ParsedObject content) {
        for (ParsedObject checkpoint : content.all("progress.checkpoint")) {
            // The first builds that wrote version 1 lacked this member.
            checkpoint.members().putIfAbsent("begun", Map.of("numbers", Map.of()));
            ParsedObject tally = checkpoint.object("tally");
            Outdated.reviewTally(tally);
            tally.all("statistics.remarks").stream().filter(one -> "KNOWN_DEFECT".equals(one.members().get("topic")))
                    .forEach(remark -> Outdated.addToTally(tally, Outdated.excusedBy(remark.string("text"))));
        }
    }

    /** Version 3 tells Heddle's own jars from the user's, and can hold the results of several releases. */
    private static void toVersion3(ParsedObject content) {
        content.all("settings.values").forEach(CheckpointMigrations::separateHeddleJars);
        content.all("progress.checkpoint").forEach(checkpoint -> checkpoint.put("inheritedBelow", 0));
        content.all("batch").forEach(batch -> content.put("execution", batch.number("number")));
    }

    private static void separateHeddleJars(ParsedObject settings) {
        List<String> jars = Stream.of(settings.string(JARS).split(", ")).toList();
        settings.put(JARS, jars.stream().filter(not(Launch::isHeddleJar)).collect(Collectors.joining(", ")));
        jars.stream().filter(Launch::isHeddleJar).forEach(jar -> settings.members().remove(CHECKSUM + jar));
        settings.put("the checksum of Heddle", "unknown");
    }
}

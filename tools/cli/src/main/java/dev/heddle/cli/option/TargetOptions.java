package dev.heddle.cli.option;

import dev.heddle.harness.schedule.Checks;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.secret.SecretOptions;
import dev.heddle.runner.Choices;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that configure a target. */
public final class TargetOptions {
    private static final String NO_BUG = "none";
    public static final int DEFAULT_NODES = 4;
    private static final int MAX_NODES = 1000;
    private static final List<String> SEARCH_OPTIONS = List.of(
            "--seed", "--strategy", "--faults", "--weights", "--commands", "--max-deliveries", "--virtual-time",
            "--rounds");

    @Spec
    private CommandSpec spec;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Mixin
    private ClassPathOption classPath;

    @Option(
            names = "--bug",
            paramLabel = "ID",
            description = "Switch on a seeded bug; repeatable (default: none).")
    private List<String> bugs = new ArrayList<>();

    @Option(names = "--nodes", paramLabel = "N", description = "The number of nodes (default: " + DEFAULT_NODES + ").")
    private Integer givenNodes;

    @Option(
            names = "--network",
            paramLabel = "KIND",
            description = "fifo (keeps messages in order, like TCP) or udp (loses, duplicates and reorders them)"
                    + " (default: fifo).")
    private String network = NetworkKind.FIFO.id();

    @Option(
            names = "--timing",
            paramLabel = "MODEL",
            description = "asynchronous (messages take any time, and timers fire at any time) or simulated (messages"
                    + " have network latencies, and timers fire when they are due)"
                    + " (default: the target's preference, usually simulated).")
    private String timing = "";

    @Option(
            names = "--latency",
            paramLabel = "PROFILE",
            description = "The latencies in simulated time: datacenter, wan, lossy, or a range such as 1ms..50ms"
                    + " (default: datacenter).")
    private String latency = "";

    @Mixin
    private DateOption beginsAt;

    @Option(
            names = "--target-option",
            paramLabel = "K[=V]",
            description = "Set an option of the target; repeatable.")
    private List<String> options = new ArrayList<>();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "With the target 'cluster': test the cluster settings of this application.conf.")
    private File config;

    private List<String> notCovered = List.of();

    /** Returns the parts of {@code --config} that the {@link #header} leaves out, in words. */
    public List<String> notCovered() {
        return notCovered;
    }

    public ClassPathOption classPath() {
        return classPath;
    }

    /** Returns the header of the run's schedules. */
    public Header header(String target, long seed) {
        int nodes = givenNodes == null ? DEFAULT_NODES : givenNodes;
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new UsageException("--nodes must be from 1 to " + MAX_NODES + ", was " + nodes);
        }
        return new Header(
                target, nodes, networkKind(), seed, ids(bugs), targetOptions(target), timing(), Checks.DEFAULT, "",
                List.of());
    }

    /**
     * Reads an argument that is a schedule or a target. For a schedule, rejects the options that configure new
     * executions.
     *
     * @param bundled the names of the bundled targets
     * @return the schedule, or null for a target
     */
    public Schedule schedule(String argument, List<String> bundled) {
        Schedule schedule = ScheduleFile.orTarget(bundled, argument, !classPath.paths().isEmpty());
        for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
            String name = option.longestName();
            boolean configures = spec.findOption(name) != null && !name.startsWith("--classpath");
            if (schedule != null && (configures || SEARCH_OPTIONS.contains(name))) {
                throw new UsageException(
                        name + " has no effect on a schedule; remove the option, or edit the schedule");
            }
        }
        return schedule;
    }

    public boolean nodesGiven() {
        return givenNodes != null;
    }

    /** Returns the given bugs without 'none'. */
    public static List<String> ids(List<String> given) {
        if (given.contains(NO_BUG) && given.size() > 1) {
            throw new UsageException("--bug none cannot be combined with another --bug");
        }
        given.stream().filter(id -> id.contains(",")).findFirst().ifPresent(list -> {
            throw new UsageException("--bug " + list + ": repeat the option for each bug, as in --bug "
                    + String.join(" --bug ", list.split(",+")));
        });
        return given.stream().filter(id -> !id.equals(NO_BUG)).distinct().toList();
    }

    private NetworkKind networkKind() {
        List<String> known = Stream.of(NetworkKind.values()).map(NetworkKind::id).toList();
        return NetworkKind.values()[known.indexOf(Nearest.checked("network", network, known))];
    }

    /** Returns true if {@code --timing} or {@code --latency} was given. */
    public boolean timingGiven() {
        return !timing.isEmpty() || !latency.isEmpty();
    }

    private Timing timing() {
        return (timingGiven() ? Choices.timing(timing, latency) : Timing.ASYNCHRONOUS).withBeginsAt(beginsAt.date());
    }

    private SortedMap<String, String> targetOptions(String target) {
        SortedMap<String, String> map = new TreeMap<>();
        if (config != null && !target.equals("cluster")) {
            throw new UsageException("--config is for the target 'cluster'; a scenario finds its application.conf on"
                    + " the class path");
        } else if (config != null) {
            ClusterSettings settings = ClusterSettings.read(config, classPath.hasPekko());
            map.put("config", settings.text());
            notCovered = settings.notCovered();
        }
        for (String given : options) {
            String option = SecretOptions.GIVEN.maskAndKeep(target, given);
            int equals = option.indexOf('=');
            String key = equals < 0 ? option : option.substring(0, equals);
            if (key.isEmpty() || given.chars().anyMatch(Character::isWhitespace)) {
                throw new UsageException("--target-option '" + option + "' must be K or K=V, without spaces");
            }
            if (map.put(key, equals < 0 ? "" : option.substring(equals + 1)) != null) {
                throw new UsageException("--target-option '" + key + "' is given twice; leave one out");
            }
        }
        return map;
    }
}

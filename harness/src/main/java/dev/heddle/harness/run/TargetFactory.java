package dev.heddle.harness.run;

import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.support.secret.SecretOptions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A factory for configured targets of one kind. This is all that the command line and JUnit need to know about them.
 *
 * <p>The implementation may have its own class loader, a child of the engine's.
 */
public interface TargetFactory {
    /**
     * A bug that can be enabled.
     *
     * @param id the name on the command line and in schedules
     * @param summary a one-line description
     * @param options the target options that are set with the bug unless the user sets them
     * @param needs further command line options that the bug requires
     */
    record Bug(String id, String summary, SortedMap<String, String> options, List<String> needs) {
        public Bug {
            options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
            needs = List.copyOf(needs);
        }

        /** Creates a bug that needs no options. */
        public Bug(String id, String summary) {
            this(id, summary, new TreeMap<>(), List.of());
        }
    }

    /**
     * A target option.
     *
     * @param name the name on the command line and in schedules
     * @param values a description of the values; empty if the option has no value
     * @param summary a one-line description
     */
    record Option(String name, String values, String summary) {}

    /** Returns the options in display order. */
    List<Option> options();

    /** Returns the targets' classes, if they record code coverage. */
    default Optional<CodeUnderTest> code() {
        return Optional.empty();
    }

    /** Returns the bugs in display order. */
    List<Bug> bugs();

    /** Returns the header with the options that its bugs need. If several bugs set an option, the first one wins. */
    default Header completed(Header header) {
        SortedMap<String, String> options = new TreeMap<>(header.targetOptions());
        for (String id : header.bugs()) {
            bugs().stream()
                    .filter(bug -> bug.id().equals(id))
                    .forEach(bug -> bug.options().forEach(options::putIfAbsent));
        }
        return header.withTargetOptions(options);
    }

    /**
     * Creates the target that a header describes, with the real values of its masked options.
     *
     * @throws IllegalArgumentException if the configuration is not valid; the message is shown to the user
     */
    default Target create(Header header) {
        SortedMap<String, String> options = new TreeMap<>(header.targetOptions());
        options.replaceAll((key, value) -> SecretOptions.GIVEN.restore(header.target(), key + "=" + value)
                .substring(key.length() + 1));
        return create(header.nodes(), header.network(), header.bugs(), options);
    }

    /**
     * Creates a target.
     *
     * @param bugs the ids of the enabled bugs
     * @param options the target's options; an option without a value maps to an empty string
     * @throws IllegalArgumentException if the configuration is not valid; the message is shown to the user
     */
    Target create(int nodes, NetworkKind network, List<String> bugs, SortedMap<String, String> options);
}

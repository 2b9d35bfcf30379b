package dev.heddle.system.process;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.system.definition.Definition;
import java.util.List;

/** The warnings about upgrade stages that no execution reached. */
record UpgradeRemarks(List<Node> nodes, Port port, Definition scenario) {
    private static final String NOT_BEGUN = "no node was upgraded, so the new version never ran";
    private static final String NOT_COMPLETED =
            "no upgrade reached all nodes (an upgraded node did not rejoin, or runsFor is too short)";
    private static final String NO_COMMAND = "no command was sent while both versions were running";
    private static final String ONLY_LOGGED =
            "messages that the other version cannot deserialize (real remoting only logs and drops them)";

    void started(Node node) {
        if (node.version() != AppVersion.ONLY) {
            recordStage(node.version() == AppVersion.NEW, NOT_BEGUN);
        }
        if (node.version() == AppVersion.NEW) {
            recordStage(!runs(AppVersion.OLD), NOT_COMPLETED);
            recordStage(port.replaces(Replacement.REMOTING), ONLY_LOGGED);
            if (scenario.commands() != null && runs(AppVersion.OLD)) {
                port.remark(new Remark(Remark.Topic.SOUGHT, NO_COMMAND));
            }
        }
    }

    void commandSent() {
        if (runs(AppVersion.NEW) && runs(AppVersion.OLD)) {
            port.remark(new Remark(Remark.Topic.SEEN, NO_COMMAND));
        }
    }

    private boolean runs(AppVersion version) {
        return nodes.stream().anyMatch(node -> node.version() == version);
    }

    /** Records whether a stage was reached. The result shows the warning only if no execution reached the stage. */
    private void recordStage(boolean reached, String warning) {
        port.remark(new Remark(reached ? Remark.Topic.SEEN : Remark.Topic.SOUGHT, warning));
    }
}

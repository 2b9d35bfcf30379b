package dev.heddle.examples.opendaylight;

import java.util.List;

/**
 * Reproductions of three defects in OpenDaylight's Raft, without Heddle. The first argument names the defect. With
 * the second argument {@code control}, one detail differs and the defect does not occur.
 */
public final class RaftDefects {

    private RaftDefects() {}

    public static void main(String[] arguments) throws Exception {
        String defect = arguments.length == 0 ? "" : arguments[0];
        boolean control = List.of(arguments).contains("control");
        try (ThreeServers servers = new ThreeServers()) {
            boolean showed = switch (defect) {
                case "old-votes" -> oldVotes(servers, control);
                case "forgotten-vote" -> forgottenVote(servers, control);
                case "unverified-commit" -> unverifiedCommit(servers, control);
                default -> throw new IllegalArgumentException(
                        "unknown defect '" + defect + "' (known: old-votes, forgotten-vote, unverified-commit)");
            };
            System.out.println(showed ? "DEFECT: " + defect : "the defect did not occur");
        }
    }

    /** Delivers n1's vote from term 1 to n3 in term 2. Control: the vote is lost. */
    private static boolean oldVotes(ThreeServers servers, boolean control) throws Exception {
        servers.cut("n2", "n3");
        servers.link("n1", "n3").tell(control ? RelayActor.Mode.DROP : RelayActor.Mode.HOLD, null);
        servers.timeOut("n3");
        servers.timeOut("n2");
        servers.timeOut("n2");
        servers.timeOut("n3");
        servers.heal("n1", "n3");
        servers.show("n1 reaches n3");
        return servers.leadSameTerm("n2", "n3");
    }

    /** Crashes n1 while its journal writes its vote. Control: the write completes before the crash. */
    private static boolean forgottenVote(ThreeServers servers, boolean control) throws Exception {
        servers.cut("n2", "n3");
        if (!control) {
            StallingJournal.stall("n1");
        }
        servers.tellTimeout("n3");
        ThreeServers.settle();
        servers.cut("n1", "n3");
        servers.crashAndRestart("n1");
        servers.show("n1 votes, crashes");
        servers.timeOut("n2");
        return servers.leadSameTerm("n2", "n3");
    }

    /** Lets two leaders append different first entries. Control: all logs begin with a common entry. */
    private static boolean unverifiedCommit(ThreeServers servers, boolean control) throws Exception {
        servers.timeOut("n2");
        if (control) {
            servers.put("n2", new Put("a", 0));
        }
        servers.cut("n1", "n2");
        servers.cut("n3", "n2");
        servers.put("n2", new Put("a", 2));
        servers.timeOut("n1");
        servers.put("n1", new Put("a", 1));
        servers.heal("n1", "n2");
        servers.heal("n3", "n2");
        servers.show("n2 is connected");
        boolean appliedUncommitted = servers.map("n2").containsValue(2);
        servers.put("n1", new Put("b", 3));
        return appliedUncommitted;
    }
}

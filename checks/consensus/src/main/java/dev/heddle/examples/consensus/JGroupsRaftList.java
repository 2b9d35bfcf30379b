package dev.heddle.examples.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.Operation;
import dev.heddle.api.RaftReporter;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jgroups.Header;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.protocols.raft.Role;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;

/**
 * jgroups-raft 1.0.12 to 1.1.4 over TCP, with its own {@code FileBasedLog}, and with fsync turned on. It reports its
 * leaders, its members, the terms that it sends, and the entries that it applies.
 */
public final class JGroupsRaftList {
    private static final String STACK = """
            <config xmlns="urn:org:jgroups">
              <TCP bind_addr="%1$s" bind_port="7800" port_range="0" diag.enabled="false"/>
              <TCPPING initial_hosts="%2$s[7800]" port_range="0"/>
              <MERGE3 min_interval="2000" max_interval="5000"/>
              <FD_ALL3 timeout="6000" interval="2000"/>
              <VERIFY_SUSPECT2 timeout="1000"/>
              <pbcast.NAKACK2 use_mcast_xmit="false"/>
              <UNICAST3/>
              <pbcast.STABLE/>
              <raft.NO_DUPES/>
              <pbcast.GMS join_timeout="2000" print_local_addr="false"/>
              <FRAG4/>
              <raft.ELECTION/>
              <raft.RAFT raft_id="%1$s" members="%3$s" max_log_size="%4$d" log_dir="/data"
                         log_class="org.jgroups.protocols.raft.FileBasedLog"/>
              <raft.REDIRECT/>
            </config>""";
    private static final byte[] READ = "read".getBytes(UTF_8);

    private final ClientWorkload workload = ClientWorkload.list();
    private final RaftReporter raft = new RaftReporter();
    private List<String> members;
    private boolean readsBypassLog;
    private int logBytes;

    Scenario scenario(Setup setup) {
        int size = Integer.parseInt(setup.option("members", "3|5", "the number of members", "3"));
        members = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
        readsBypassLog = setup.option("reads", "log|get", "log entries, or getAsync of 1.1.2", "log").equals("get");
        logBytes = Integer.parseInt(setup.option("log-size", "N", "the bytes that cause a snapshot", "1000000"));
        if (setup.option("operator", "yes|no", "snapshots and changes of membership", "no").equals("yes")) {
            workload.operator("snapshot").operatorUndoes("remove-member", "add-member");
        }
        return Scenario.processes(size, i -> start("n" + i))
                .workload(workload)
                .check(raft.invariants(Duration.ofSeconds(60)))
                .tolerates(Fault.REPLICATED);
    }

    private void start(String self) throws Exception {
        String stack = STACK.formatted(self, String.join("[7800],", members), String.join(",", members), logBytes);
        JChannel channel = new JChannel(new ByteArrayInputStream(stack.getBytes(UTF_8))).name(self);
        channel.getProtocolStack().insertProtocol(new SentTerms(), ProtocolStack.Position.ABOVE, GMS.class);
        RaftHandle handle = new RaftHandle(channel, new ListMachine(new ReplicatedList(raft)));
        handle.raft().logUseFsync(true);
        handle.addRoleListener(role -> {
            if (role == Role.Leader) {
                raft.leads(handle.currentTerm());
            }
        });
        try {
            channel.connect("list");
        } catch (SecurityException duplicate) {
            // The others have not yet noticed that this member's last process is gone.
            Thread.sleep(2000);
            Runtime.getRuntime().halt(0);
        }
        workload.serve(operation -> perform(handle, operation));
    }

    private Result perform(RaftHandle handle, Operation operation) throws Exception {
        raft.hasMembers(handle.raft().members());
        raft.hasTerm(handle.currentTerm());
        if (handle.leader() == null) {
            return Result.failed("no leader");
        }
        switch (operation.type()) {
            case "append" -> await(handle.setAsync("%04d".formatted(operation.value()).getBytes(UTF_8), 0, 4));
            case "snapshot" -> handle.snapshot();
            case "remove-member" -> await(handle.removeServer(operation.member()));
            case "add-member" -> await(handle.addServer(operation.member()));
            default -> {
                byte[] list = await(readsBypassLog ? handle.getAsync(READ, 0, 4) : handle.setAsync(READ, 0, 4));
                return Result.ok(ReplicatedList.parse(new String(list, UTF_8)));
            }
        }
        return Result.ok();
    }

    private static byte[] await(Future<byte[]> result) throws Exception {
        return result.get(10, TimeUnit.SECONDS);
    }

    private record ListMachine(ReplicatedList list) implements StateMachine {
        @Override
        public byte[] apply(byte[] data, int offset, int length, boolean wantsReply) {
            String command = new String(data, offset, length, UTF_8);
            if (!command.equals("read")) {
                list.append(Integer.parseInt(command));
            }
            return list.read().toString().getBytes(UTF_8);
        }

        @Override
        public void readContentFrom(DataInput in) {
            try {
                list.load(in.readUTF());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void writeContentTo(DataOutput out) throws IOException {
            out.writeUTF(list.read().toString());
        }
    }

    /** A layer below the Raft that reports the term of each message to a peer. */
    private final class SentTerms extends Protocol {
        @Override
        public Object down(Message message) {
            for (Header header : message.getHeaders().values()) {
                if (header instanceof RaftHeader ofRaft && !getAddress().equals(message.getDest())) {
                    raft.sendsTerm(ofRaft.currTerm());
                }
            }
            return down_prot.down(message);
        }
    }
}

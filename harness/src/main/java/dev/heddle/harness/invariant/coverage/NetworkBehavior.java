package dev.heddle.harness.invariant.coverage;

import dev.heddle.harness.invariant.Remark;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The inventory of what a peer and a network can do to a program. Each behavior is either simulated, or is a limitation
 * that a passing run reports if the application used its protocol. The table in docs/reference/network.md is
 * generated from this list.
 *
 * <p>The sources are Linux's tcp(7), udp(7), socket(7) and resolv.conf(5), Toxiproxy's toxics, the fault filters of
 * Envoy and Istio, and Jepsen's nemeses.
 */
public enum NetworkBehavior {
    SPLIT("a write arrives in pieces", "tcp(7); Toxiproxy slicer", "split-write"),
    JOINED("several writes arrive together", "tcp(7) TCP_NODELAY", "join-writes"),
    CHUNKED("an HTTP response arrives as headers followed by chunks", "Envoy", "chunk-response"),
    LATE("bytes arrive late", "Toxiproxy latency; Istio delay; Jepsen slow!", "delay", "slow-service"),
    SLOW("bytes trickle in", "Toxiproxy bandwidth; Envoy response_rate_limit", "trickle", "trickle-reply"),
    TRUNCATED("a connection ends in the middle of a write", "Toxiproxy limit_data", "cut-off", "cut-off-reply"),
    RESET("a connection is reset, even if it is idle", "Toxiproxy reset_peer", "reset", "disconnect", "fail-call"),
    REFUSED("a connection is refused", "Toxiproxy down; Jepsen kill", "crash"),
    CLOSED_ON_REUSE("a kept-alive connection is closed just as it is reused", "Envoy idle_timeout", "close-on-reuse"),
    UNANSWERED("a request is accepted and never answered", "Toxiproxy timeout; Jepsen pause", "hang"),
    UNREAD("a peer stops reading, so a write blocks", "tcp(7) tcp_rmem", "hang"),
    STALLED("a response stops halfway", "Toxiproxy timeout", "stall-reply"),
    CONNECT_UNANSWERED("a connection attempt gets no response", "tcp(7) tcp_syn_retries, tcp_max_syn_backlog",
            "lose-connect"),
    CLOSE_LOST("a close or a reset is lost or late", "Toxiproxy slow_close", "lose-close"),
    DROPPED("a connection loses all packets until it times out", "tcp(7) tcp_retries2", "black-hole"),
    FORGOTTEN("a middlebox forgets an idle connection", "tcp(7) tcp_keepalive_time", "forget-idle"),
    PARTITIONED("a link is cut, one way or both", "Jepsen partitions, flaky!", "cut", "partition"),
    MOVED("a restarted host has a new address", "Kubernetes pods", "new-address"),
    LOOKUP_FAILS("a lookup fails", "RFC 1035 SERVFAIL", "dns-fails"),
    LOOKUP_TIMEOUT("a lookup times out", "resolv.conf(5) attempts", "dns-timeout"),
    LOOKUP_SLOW("a lookup is slow", "resolv.conf(5) timeout", "dns-slow"),
    LOOKUP_STALE("a lookup returns a stale address", "networkaddress.cache.ttl", "dns-stale"),
    ERROR_STATUS("a request gets 429 or 503, with or without taking effect", "Envoy abort; Istio abort", "error-before",
            "error-after"),
    DATAGRAM_LOST("a datagram is lost", "udp(7)", "lose-datagram"),

    CORRUPTED("corrupted bytes", "Jepsen packet corrupt", Protocol.TCP),
    UNREACHABLE("ICMP errors", "ip(7) EHOSTUNREACH; udp(7) ECONNREFUSED", Protocol.TCP, Protocol.UDP),
    EXHAUSTED("port exhaustion", "ip(7) ip_local_port_range", Protocol.TCP),
    URGENT("urgent data", "tcp(7) MSG_OOB", Protocol.TCP),
    REORDERED("reordered datagrams", "udp(7); Jepsen packet reorder", Protocol.UDP),
    SEVERAL_ADDRESSES("several addresses for one name", "resolv.conf(5) rotate", Protocol.DNS),
    CERTIFICATES("expiring certificates", "Istio certificate rotation", Protocol.TLS),
    STREAMS("HTTP/2 to services", "Envoy grpc_status", Protocol.HTTP),
    WITHIN_MACHINE("faults and split writes within one machine", "tcp(7)", Protocol.LOOPBACK);

    /** The kinds of network use that make a limitation relevant. */
    public enum Protocol {
        TCP, LOOPBACK, UDP, DNS, TLS, HTTP;

        private final Remark remark = new Remark(Remark.Topic.PROTOCOL, name());

        /** Returns the remark recording that an execution used this protocol. */
        public Remark remark() {
            return remark;
        }
    }

    private final String words;
    private final String source;
    private final List<String> verbs;
    private final List<Protocol> concerns;

    NetworkBehavior(String words, String source, String... verbs) {
        this(words, source, List.of(verbs), List.of());
    }

    NetworkBehavior(String words, String source, Protocol... concerns) {
        this(words, source, List.of(), List.of(concerns));
    }

    NetworkBehavior(String words, String source, List<String> verbs, List<Protocol> concerns) {
        this.words = words;
        this.source = source;
        this.verbs = verbs;
        this.concerns = concerns;
    }

    public String words() {
        return words;
    }

    public String source() {
        return source;
    }

    /**
     * Returns the leading keywords of the schedule lines that cause the behavior. The list is empty if the behavior is
     * not simulated.
     */
    public List<String> verbs() {
        return verbs;
    }

    /** Returns the descriptions of the limitations that apply to executions with these remarks. */
    static List<String> limits(Collection<Remark> remarks) {
        return Stream.of(values())
                .filter(behavior -> behavior.concerns.stream().map(Protocol::remark).anyMatch(remarks::contains))
                .map(NetworkBehavior::words).toList();
    }
}

package dev.rappel.modules.etcd.change.leadership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClientSockets;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the clients' packets back while the leadership moves. Raft drops the proposals of that moment, and etcd's
 * clients do not repeat a write; their TCP does repeat a packet.
 *
 * <ol>
 *   <li>Every voter's host gets a {@link HoldTable}, which affects nothing yet.
 *   <li>All holds start. From here on the kernel ends them, whatever happens to the run.
 *   <li>Once the writes in flight are applied, the leadership is transferred.
 *   <li>When every voter knows the new leader, the tables are deleted.
 * </ol>
 *
 * <p>If a host cannot hold, all are released and the transfer goes ahead without.
 */
public final class ClientHold {
    static final NoteKind NOT_HELD = new NoteKind("etcd-clients-not-held");

    private static final Logger LOG = LoggerFactory.getLogger(ClientHold.class);
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(4);

    /** A request that a member has received, but not yet proposed, gets this long to show in the log. */
    private static final Duration QUIET_TIME = Duration.ofMillis(20);

    /** Leaves the rest of the hold to the transfer. Leases that expire keep the log growing without any client. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(300);

    private static final String NFT = """
        # Changes the table that holds back etcd's clients
        nft "$1"
        """;

    /**
     * The result of a transfer.
     *
     * @param note what has become of the clients
     */
    record Outcome<T>(T result, String note) {
        String noteSuffix() {
            return note.isEmpty() ? "" : "; " + note;
        }
    }

    private record Voter(HostAccess host, HoldTable table) {}

    private final HostAccess host;
    private final MemberAccessByHost connections;
    private final ClusterState cluster;
    private final List<EtcdClient> clients = new ArrayList<>();
    private List<Voter> withTable = List.of();

    ClientHold(HostAccess host, MemberAccessByHost connections, ClusterState cluster) {
        this.host = host;
        this.connections = connections;
        this.cluster = cluster;
    }

    /** Returns the script that deletes what the hold of a killed run has left on a host. */
    public static Script leftoverRemoval() {
        return HoldTable.REMOVE_LEFTOVERS;
    }

    /** Returns why the clients of this cluster cannot be held, as far as that shows without a change. */
    public static Optional<String> obstacle(Etcd etcd, ClusterState cluster) throws InterruptedException {
        ClientHold hold = new ClientHold(etcd.host(), etcd.connections(), cluster);
        try {
            var _ = Parallel.all(hold.servingHosts(), hold::voter);
            return Optional.empty();
        } catch (Failure unfit) {
            return Optional.of(unfit.getMessage());
        }
    }

    /**
     * Performs a transfer, once.
     *
     * @param transfer uses a connection that is already open, since only those pass the hold
     */
    <T> Outcome<T> around(long successor, Parallel.Piece<T> transfer) throws Failure, InterruptedException {
        try {
            Countdown hold;
            try {
                prepare();
                hold = new Countdown(host, ImpactSettings.MAX_HOLD);
                onAll(withTable, HoldTable::hold);
            } catch (Failure unfit) {
                release();
                T result = transfer.run();
                host.reportNote(NOT_HELD.of("clients were not held: " + unfit.getMessage()));
                return new Outcome<>(result, "");
            }
            boolean drained = awaitDrained(hold);
            // etcd answers the request only at its next heartbeat, long after the members know the new leader.
            try (Parallel.Pending<T> running = Parallel.start(transfer)) {
                boolean inTime = awaitLeader(successor, hold);
                Duration held = hold.elapsed();
                release();
                return new Outcome<>(running.get(), describe(drained, inTime, held));
            }
        } finally {
            release();
            clients.forEach(EtcdClient::close);
        }
    }

    private String describe(boolean drained, boolean inTime, Duration held) {
        if (!inTime) {
            host.reportNote(
                    NOT_HELD.of("the hold on clients may have expired first, because the transfer had not ended after "
                            + held.toMillis() + "ms"));
            return "";
        }
        if (!drained) {
            host.reportNote(NOT_HELD.of("the log kept growing while the clients were held"));
        }
        return "clients held for " + held.toMillis() + "ms";
    }

    private void prepare() throws Failure, InterruptedException {
        List<HostAccess> hosts = servingHosts();
        // Connect first: the tables exempt the connections that exist.
        for (HostAccess each : hosts) {
            clients.add(new Etcd(each, connections).client());
        }
        var _ = Parallel.all(clients, EtcdClient::status);
        withTable = Parallel.all(hosts, this::voter);
        onAll(withTable, HoldTable::create);
    }

    /** Returns the hosts of the voters that answer. The others have no clients to hold, and a learner accepts no writes. */
    private List<HostAccess> servingHosts() throws Failure {
        List<HostAccess> hosts = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (ListedMember voter : cluster.voters()) {
            cluster.byId(voter.id())
                    .ifPresent(member -> ClusterState.hostOf(member, host)
                            .ifPresentOrElse(hosts::add, () -> missing.add(cluster.voterName(voter))));
        }
        if (!missing.isEmpty()) {
            throw Failure.of(
                    Failure.Kind.REFUSED,
                    "the play must include "
                            + String.join(" and ", missing.stream().sorted().toList()) + " for that");
        }
        return hosts;
    }

    private Voter voter(HostAccess own) throws Failure, InterruptedException {
        long id = cluster.on(own.name()).orElseThrow().status().id();
        return new Voter(
                own, new HoldTable(id, ClientSockets.filterable(new Etcd(own, connections), cluster.peerUrls(id))));
    }

    private static void onAll(List<Voter> voters, Function<HoldTable, String> command)
            throws Failure, InterruptedException {
        var _ = Parallel.all(voters, voter -> {
            ScriptResult reply =
                    voter.host().run(Script.of(NFT, COMMAND_TIMEOUT, new Value.Text(command.apply(voter.table()))));
            if (!reply.ok()) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "nft failed on " + voter.host().name())
                        .why(reply.err().lines().findFirst().orElse("exit status " + reply.status()));
            }
            return reply;
        });
    }

    private void release() throws InterruptedException {
        List<Voter> voters = withTable;
        withTable = List.of();
        try {
            if (!voters.isEmpty()) {
                onAll(voters, HoldTable::delete);
            }
        } catch (Failure failure) {
            LOG.debug("a table is left, whose hold the kernel ends: {}", failure.getMessage());
        }
    }

    /** Waits until all voters have been at one log index for a moment. */
    private boolean awaitDrained(Countdown hold) throws InterruptedException {
        Set<Long> previous = Set.of();
        Duration since = Duration.ZERO;
        while (hold.elapsed().compareTo(DRAIN_TIMEOUT) < 0) {
            Set<Long> indexes =
                    statuses(hold).stream().map(MemberStatus::raftIndex).collect(Collectors.toSet());
            if (indexes.size() != 1 || !indexes.equals(previous)) {
                previous = indexes;
                since = hold.elapsed();
            } else if (hold.elapsed().minus(since).compareTo(QUIET_TIME) >= 0) {
                return true;
            }
            host.pause(POLL_INTERVAL);
        }
        return false;
    }

    /** Returns whether all voters have followed the successor before the hold could expire. */
    private boolean awaitLeader(long successor, Countdown hold) throws InterruptedException {
        while (!hold.isOver()) {
            List<MemberStatus> statuses = statuses(hold);
            if (!statuses.isEmpty() && statuses.stream().allMatch(status -> status.leader() == successor)) {
                return !hold.isOver();
            }
            host.pause(POLL_INTERVAL);
        }
        return false;
    }

    /** Returns the status of all voters; none if one does not answer while the hold lasts. */
    private List<MemberStatus> statuses(Countdown hold) throws InterruptedException {
        try {
            return Parallel.all(
                    clients, client -> client.status(hold.remaining().plusMillis(1)));
        } catch (Failure silent) {
            return List.of();
        }
    }
}

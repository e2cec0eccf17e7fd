package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.host.ChannelTimeout;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.job.restore.PeerUrlChoice.Answer;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Connects to the peer URLs of one host of a restore. */
record PeerNetwork(HostAccess host, List<HostAccess> peers) implements PeerUrlChoice.Network {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Returns the members with the peer URLs that they get in the restored cluster.
     *
     * @param hosts the members' hosts, in the same order
     * @param begun the members of the restore that is being resumed, in {@code --initial-cluster} format
     */
    static List<MemberToRestore> assignUrls(
            List<HostAccess> hosts, List<MemberToRestore> members, SnapshotSummary snapshot, Optional<String> begun)
            throws Failure, InterruptedException {
        List<Integer> indexes = IntStream.range(0, hosts.size()).boxed().toList();
        List<HostAddresses> addresses = Parallel.all(
                indexes,
                i -> HostAddresses.on(
                        hosts.get(i), PeerUrlChoice.hostsIn(members.get(i), lists(members.get(i), members, snapshot))));
        return Parallel.all(indexes, i -> {
            MemberToRestore member = members.get(i);
            // Staged data has these URLs already, and the members that are stopped by now no longer answer a probe.
            Optional<MemberToRestore> resumed = begun.flatMap(member::in);
            if (resumed.isPresent() || member.blocker().isPresent()) {
                return resumed.orElse(member);
            }
            return member.with(
                    new PeerUrlChoice(member, lists(member, members, snapshot), addresses.get(i), without(i, addresses))
                            .choose(new PeerNetwork(hosts.get(i), without(i, hosts))));
        });
    }

    private static List<List<ListedMember>> lists(
            MemberToRestore member, List<MemberToRestore> members, SnapshotSummary snapshot) {
        return Stream.concat(
                        Stream.concat(Stream.of(member), members.stream())
                                .map(each -> each.data().members()),
                        Stream.of(snapshot.backend().members()))
                .toList();
    }

    private static <T> List<T> without(int index, List<T> all) {
        List<T> rest = new ArrayList<>(all);
        rest.remove(index);
        return rest;
    }

    @Override
    public Answer fromPeers(Endpoint.Url url) throws Failure, InterruptedException {
        List<Answer> answers = Parallel.all(peers.isEmpty() ? List.of(host) : peers, from -> connect(from, url));
        return Stream.of(Answer.ACCEPTED, Answer.REFUSED, Answer.UNKNOWN)
                .filter(answers::contains)
                .findFirst()
                .orElse(Answer.UNREACHABLE);
    }

    @Override
    public Answer fromItself(Endpoint.Url url) throws Failure, InterruptedException {
        return connect(host, url);
    }

    private static Answer connect(HostAccess from, Endpoint.Url url) throws Failure, InterruptedException {
        try {
            ChannelTimeout.closeQuietly(from.connect(url.host(), url.port(), CONNECT_TIMEOUT));
            return Answer.ACCEPTED;
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return switch (failure.reason()) {
                case PortReason.CONNECTION_REFUSED -> Answer.REFUSED;
                case PortReason.TIMEOUT, PortReason.NO_ROUTE -> Answer.UNREACHABLE;
                default -> Answer.UNKNOWN;
            };
        }
    }
}

package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.PeerConnector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The result of probing a member that the restore excludes, through a host of the restore or on its own host. If the
 * member serves, the restore would leave two clusters that accept writes.
 *
 * @param status empty if the member did not report it
 * @param listed its member list; empty if it did not report one
 * @param detail the error message
 */
record ExcludedMemberProbe(
        ExcludedMember member,
        Finding finding,
        Optional<MemberStatus> status,
        List<ListedMember> listed,
        String detail) {
    /** What a probe found, most conclusive first. */
    enum Finding {
        /** The member has a leader. */
        SERVES,
        /** The member runs, but reports no leader or does not answer a read. */
        NO_QUORUM,
        /** The member runs, but could not be queried. */
        UNKNOWN,
        /** Its own host reports that it is not running. */
        STOPPED,
        /** Connections to its peer port are refused, by its host or by a firewall. */
        REFUSED,
        /** Its host does not answer, has no route, or has a name that no longer resolves. */
        UNREACHABLE,
        /** No connection to it was attempted. */
        NOT_PROBED
    }

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_PARALLEL = 16;

    ExcludedMemberProbe {
        listed = List.copyOf(listed);
    }

    /**
     * @param hosts the hosts of the restore, including each member's {@link ExcludedMember#via}
     * @param included whether a responding member turns out to be part of the restore
     * @param timeout how long a read may take
     */
    static List<ExcludedMemberProbe> all(
            List<ExcludedMember> members,
            List<HostAccess> hosts,
            MemberAccessByHost connections,
            Predicate<ListedMember> included,
            Duration timeout)
            throws Failure, InterruptedException {
        return new Parallel(MAX_PARALLEL)
                        .map(members, member -> {
                            HostAccess via = hosts.stream()
                                    .filter(host ->
                                            host.name().equals(member.via().host()))
                                    .findFirst()
                                    .orElseThrow();
                            return of(member, via, connections.of(via), timeout);
                        })
                        .stream()
                        // A second name of a host, or a load balancer, may lead to a member of the
                        // restore.
                        .filter(probe -> probe.responder().filter(included).isEmpty())
                        .toList();
    }

    private static ExcludedMemberProbe of(ExcludedMember member, HostAccess via, MemberAccess access, Duration timeout)
            throws Failure, InterruptedException {
        List<String> urls = Stream.concat(Stream.of(member.peerUrl()), member.clientUrls().stream())
                .toList();
        List<Optional<Failure>> failures = Parallel.all(urls, url -> connect(via, url));
        boolean peerPortOpen = failures.getFirst().isEmpty();
        ExcludedMemberProbe probe = peerPortOpen
                ? withoutStatus(
                        member,
                        Finding.UNKNOWN,
                        "its peer port is open, but not " + String.join(" or ", member.clientUrls()))
                : notConnected(member, failures.getFirst().orElseThrow());
        for (int i = 1; i < urls.size(); i++) {
            if (failures.get(i).isEmpty()) {
                Endpoint.Url url = Endpoint.Url.parse(urls.get(i));
                ExcludedMemberProbe answer = query(
                        member,
                        () -> PeerConnector.open(via, access, member.via().member()::option, url),
                        timeout);
                // An advertised client URL may be that of a load balancer, which is open without
                // any member.
                if (answer.finding == Finding.SERVES || (peerPortOpen && answer.finding != Finding.UNKNOWN)) {
                    return answer;
                } else if (peerPortOpen) {
                    probe = answer;
                }
            }
        }
        return probe;
    }

    private static ExcludedMemberProbe notConnected(ExcludedMember member, Failure failure) {
        Finding finding = switch (failure.reason()) {
            case PortReason.CONNECTION_REFUSED -> Finding.REFUSED;
            case PortReason.TIMEOUT, PortReason.NO_ROUTE -> Finding.UNREACHABLE;
            default -> Finding.NOT_PROBED;
        };
        return withoutStatus(member, finding, failure.getMessage());
    }

    static ExcludedMemberProbe withoutStatus(ExcludedMember member, Finding finding, String detail) {
        return new ExcludedMemberProbe(member, finding, Optional.empty(), List.of(), detail);
    }

    /** Returns why the port is not open. */
    private static Optional<Failure> connect(HostAccess via, String url) throws Failure, InterruptedException {
        try {
            Endpoint.Url address = Endpoint.Url.parse(url);
            via.connect(address.host(), address.port(), CONNECT_TIMEOUT).close();
            return Optional.empty();
        } catch (IOException closing) {
            return Optional.empty();
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.of(failure);
        }
    }

    static ExcludedMemberProbe query(ExcludedMember member, Parallel.Piece<EtcdClient> connector, Duration timeout)
            throws InterruptedException {
        try (EtcdClient rpc = connector.run()) {
            Finding finding = Finding.SERVES;
            String detail = "";
            try {
                var _ = rpc.read(timeout);
            } catch (Failure failure) {
                finding = classify(failure);
                detail = failure.getMessage();
            }
            if (finding == Finding.NO_QUORUM) {
                return withoutStatus(member, finding, detail);
            }
            Optional<MemberStatus> status = Optional.empty();
            try {
                status = Optional.of(rpc.status());
                if (status.get().learner()) {
                    finding = status.get().leader() == 0 ? Finding.NO_QUORUM : Finding.SERVES;
                }
                return new ExcludedMemberProbe(member, finding, status, rpc.members(), detail);
            } catch (Failure failure) {
                return new ExcludedMemberProbe(member, finding, status, List.of(), detail);
            }
        } catch (Failure failure) {
            return withoutStatus(member, classify(failure), failure.getMessage());
        }
    }

    Optional<ListedMember> responder() {
        return status.flatMap(
                own -> listed.stream().filter(m -> m.id() == own.id()).findFirst());
    }

    private static Finding classify(Failure failure) {
        return switch (QuorumProbe.classify(failure)) {
            case SERVES -> Finding.SERVES;
            case LOST -> Finding.NO_QUORUM;
            case LEARNER, UNKNOWN -> Finding.UNKNOWN;
        };
    }

    /**
     * Whether the member belongs to the cluster being restored, or to a cluster that was split from it. An inventory
     * may have several clusters, and an old member's address may have been reassigned.
     */
    boolean isRelatedTo(List<MemberToRestore> hosts) {
        Optional<String> cluster = status.map(own -> MemberStatus.hex(own.cluster()));
        if (cluster.filter(new ClusterLineage(hosts)::hadMemberOf).isPresent()
                || listed.stream()
                        .flatMap(m -> m.peerUrls().stream())
                        .anyMatch(url ->
                                !Endpoint.isLocalUrl(url) && hosts.stream().anyMatch(host -> host.hasPeerUrl(url)))) {
            return true;
        }
        boolean reassigned =
                !listed.isEmpty() && listed.stream().noneMatch(m -> m.name().equals(member.name()));
        return switch (member.source()) {
            case DATA -> !reassigned;
            // initial-cluster is not updated when members leave, so readable data takes precedence.
            case CONFIGURATION ->
                cluster.isEmpty()
                        || (!reassigned && member.via().data().members().isEmpty());
            case INVENTORY ->
                cluster.isEmpty()
                        && hosts.stream().allMatch(host -> host.data().members().isEmpty());
        };
    }

    /**
     * Returns why this member blocks a restore on these hosts, regardless of {@code
     * etcd_restore_while_serving}.
     */
    Optional<ClusterProblem> problem(List<MemberToRestore> hosts) {
        if (!isRelatedTo(hosts)) {
            return Optional.empty();
        }
        return switch (finding) {
            case SERVES ->
                Optional.of(new ClusterProblem(
                        member.toString(),
                        "the cluster is still serving, and a restore without these members would leave two clusters accepting writes",
                        "to repair one member of a running cluster, use etcd-replace-member.yml; to"
                                + " restore the cluster, include the hosts of all its running members"));
            case UNKNOWN ->
                Optional.of(new ClusterProblem(
                        member.toString(),
                        "the cluster may still be serving: this member is running, is not part of the restore, and cannot be"
                                + " queried: "
                                + detail,
                        "include its host in the restore, or stop etcd there"));
            case NOT_PROBED ->
                Optional.of(new ClusterProblem(
                        member.toString(),
                        "the cluster may still be serving: this member is not part of the restore, and could not be probed: "
                                + detail,
                        probeHelp()));
            case NO_QUORUM, STOPPED, REFUSED, UNREACHABLE -> Optional.empty();
        };
    }

    private String probeHelp() {
        String via = member.via().host();
        String help =
                "allow TCP forwarding in the sshd of %s, or add the member's host to the inventory and make it reachable over SSH"
                        .formatted(via);
        return member.source() == ExcludedMember.Source.CONFIGURATION
                ? "this URL is from initial-cluster on %s: correct it there if it is wrong; otherwise %s"
                        .formatted(via, help)
                : help;
    }
}

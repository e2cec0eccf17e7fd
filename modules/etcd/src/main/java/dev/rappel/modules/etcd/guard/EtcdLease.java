package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.module.ClusterLease;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberLogins;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The lease that reserves an etcd cluster. Granting a lease with a chosen ID is atomic, and a lease without keys
 * changes neither the revision nor the hash of the data. Any voter can serve the calls.
 */
final class EtcdLease implements ClusterLease {
    /** "rappel" in ASCII. Runs of all versions must use the same ID. */
    static final long ID = 0x72617070656cL;

    /** How long an answer of the cluster saves asking again. A lease is renewed more often. */
    private static final Duration RECENT = HostClaim.RENEWAL.plusSeconds(1);

    private final boolean available;
    private final Countdown sinceSurvey = Countdown.realTime(RECENT);
    private volatile Countdown sinceAnswer = Countdown.realTime(Duration.ZERO);

    /** The ways to reach a voter. One that fails goes to the back. */
    private final Deque<Route> routes;

    @FunctionalInterface
    private interface Route {
        EtcdClient open() throws Failure, InterruptedException;
    }

    @FunctionalInterface
    private interface Call<R> {
        R on(EtcdClient client) throws Failure, InterruptedException;
    }

    private EtcdLease(boolean available, List<Route> routes) {
        this.available = available;
        this.routes = new ConcurrentLinkedDeque<>(routes);
    }

    /** Returns the lease of the cluster that a survey from this host has found. */
    static EtcdLease of(Etcd etcd, ClusterState state) throws InterruptedException {
        Optional<Endpoint> own = ownEndpoint(etcd, state);
        List<Route> routes = new ArrayList<>();
        // The host's own member comes last, because it is about to be interrupted.
        for (MemberReport.Answered voter : state.answered().stream()
                .filter(member -> member.isHealthy() && !member.status().learner())
                .sorted(Comparator.comparing(
                        member -> member.host().equals(etcd.host().name())))
                .toList()) {
            boolean inPlay = etcd.host().partitionHosts().stream()
                    .anyMatch(peer -> peer.name().equals(voter.host()));
            routes.add(
                    inPlay || own.isEmpty()
                            ? () -> ClusterSurvey.connect(etcd, state, voter)
                            : () -> throughHost(etcd, own.get(), state, voter));
        }
        return new EtcdLease(state.hasQuorum() && state.alarms().isEmpty(), routes);
    }

    /** Reads the member's certificates while it runs; they cannot be found once it has stopped. */
    private static Optional<Endpoint> ownEndpoint(Etcd etcd, ClusterState state) throws InterruptedException {
        if (state.on(etcd.host().name()).isEmpty()) {
            return Optional.empty();
        }
        try (EtcdClient client = etcd.client()) {
            return Optional.of(client.endpoint())
                    .filter(endpoint -> endpoint.tls().isPresent());
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }

    private static EtcdClient throughHost(Etcd etcd, Endpoint own, ClusterState state, MemberReport.Answered voter)
            throws Failure, InterruptedException {
        Endpoint.Url url = Endpoint.Url.parse(ClusterSurvey.clientUrl(state, voter));
        return EtcdClient.open(
                etcd.host(),
                new Endpoint(url.host(), url.port(), url.host(), own.tls().filter(_ -> url.tls()), Optional.empty()),
                MemberLogins.atUrl(etcd.host(), etcd.access(), url));
    }

    @Override
    public boolean isAvailable() {
        return available;
    }

    @Override
    public boolean grant(Duration timeToLive) throws Failure, InterruptedException {
        // A member without space raises its alarm again for each grant.
        if (!(available && !sinceSurvey.isOver()) && !call(EtcdClient::alarms).isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "etcd grants no lease while an alarm is raised");
        }
        return call(client -> client.leases().grant(ID, timeToLive));
    }

    @Override
    public boolean renew() throws Failure, InterruptedException {
        return call(client -> client.leases().renew(ID));
    }

    /** Is not repeated at another voter: the first call may have succeeded, and the lease be another run's by now. */
    @Override
    public void revoke() throws Failure, InterruptedException {
        // Unless the first route has just worked, the question finds one that does.
        if (!sinceAnswer.isOver() || remaining().isPositive()) {
            try (EtcdClient client = routes.getFirst().open()) {
                client.leases().revoke(ID);
            }
        }
    }

    @Override
    public Duration remaining() throws Failure, InterruptedException {
        return call(client -> client.leases().remaining(ID));
    }

    private <R> R call(Call<R> call) throws Failure, InterruptedException {
        Failure last = Failure.of(Failure.Kind.FAILED, "no voter of the etcd cluster is healthy");
        for (Route route : List.copyOf(routes)) {
            try (EtcdClient client = route.open()) {
                R answer = call.on(client);
                sinceAnswer = Countdown.realTime(RECENT);
                return answer;
            } catch (Failure failure) {
                last = failure;
                routes.addLast(route);
                routes.removeFirstOccurrence(route);
            }
        }
        throw last;
    }
}

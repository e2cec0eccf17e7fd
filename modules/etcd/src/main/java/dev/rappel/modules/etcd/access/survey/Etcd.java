package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.List;

/**
 * The member on a host, and its cluster as it is reached from there. Recent answers are shared.
 *
 * @param connections how to reach the member of this and of any other host
 */
public record Etcd(HostAccess host, MemberAccessByHost connections) {
    /** Whose answers make up a cluster's state. */
    public enum Scope {
        /** Only this host's member. */
        MEMBER,
        /** The hosts that the play treats as one cluster with this one. A {@link ClusterSplit} is refused. */
        PLAY,
        /** Like {@link #PLAY}, and the members that have no host in the play, at their client URLs. */
        BEYOND_PLAY,
        /** Every member of this member's cluster, and none of another, whichever hosts the play has. */
        CLUSTER
    }

    /** How long a member that has been silent during this command is waited for. */
    public enum Wait {
        FULL,
        /** For decisions that do not need the member to be down. It gets its full deadline if there is no quorum. */
        BRIEF,
        /** Brief even without a quorum. For a report, which has waited for the member once. */
        ALWAYS_BRIEF
    }

    public static <A extends Record & EtcdArguments> Etcd of(HostAccess host, ModuleCall<A> call) {
        return new Etcd(host, MemberAccessByHost.of(call));
    }

    /** Returns the member on another host. */
    public Etcd on(HostAccess other) {
        return new Etcd(other, connections);
    }

    public MemberAccess access() {
        return connections.of(host);
    }

    /** Returns a connection to the member, which the caller closes. */
    public EtcdClient client() throws Failure, InterruptedException {
        return MemberConnector.open(this);
    }

    /** Connects to a member that can serve cluster-wide requests: this one, unless it is a learner. */
    public EtcdClient voter() throws Failure, InterruptedException {
        return on(survey().voterHost(host)).client();
    }

    /** Returns the member's status, which needs no quorum. */
    public MemberStatus status() throws Failure, InterruptedException {
        return ClusterQuery.status(this);
    }

    /** Queries the members on the play's hosts, and gives each its full deadline. */
    public ClusterState survey() throws Failure, InterruptedException {
        return survey(Scope.PLAY, Wait.FULL);
    }

    public ClusterState survey(Scope scope, Wait wait) throws Failure, InterruptedException {
        return switch (scope) {
            case MEMBER -> ClusterQuery.of(List.of(host), connections, wait);
            case PLAY -> ClusterQuery.ofPlay(this, wait);
            case BEYOND_PLAY -> ClusterSurvey.beyondPlay(this, wait);
            case CLUSTER -> ClusterSurvey.ofCluster(this, wait);
        };
    }
}

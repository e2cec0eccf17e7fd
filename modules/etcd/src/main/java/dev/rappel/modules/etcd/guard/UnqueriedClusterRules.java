package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.cluster.quorum.QuorumRules;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether a member may be interrupted if its cluster cannot be queried. Performs no I/O. */
final class UnqueriedClusterRules {
    static final String OVERRIDE = "to accept an outage, set `allow_outage: true` on the play";

    private static final NoteKind NOT_SERVING = new NoteKind("etcd-not-serving");

    /**
     * Why the query failed.
     *
     * @param remedy how to let the guard query the cluster
     * @param isOutage whether it shows that the member does not serve, rather than that the guard lacks access
     */
    record Cause(String text, String remedy, boolean isOutage) {}

    private UnqueriedClusterRules() {}

    /**
     * Returns the verdict for a cluster that cannot be queried. It is denied unless all peers are running, and even then
     * it is a hazard, except for a repair.
     */
    static GuardVerdict evaluate(PeerCensus peers, ServiceMember.Situation situation, Cause cause) {
        String remedy = cause.remedy();
        Value.MapValue seen = new ResultBuilder()
                .put("queried", false)
                .put("active_peers", peers.active())
                .fields();
        String cannotQuery = "the guard cannot query etcd (" + cause.text() + ")";
        List<String> missing = Stream.concat(peers.stopped().stream(), peers.unknown().stream())
                .toList();
        String help = remedy + "; " + OVERRIDE;
        if (!peers.identified()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    cannotQuery + ", and cannot identify the other members",
                    remedy + ", or include the hosts of all members in the play",
                    seen);
        }
        if (peers.size() == 1) {
            return new GuardVerdict.Allowed(
                    seen,
                    true,
                    Notices.of(QuorumRules.ONLY_VOTER.of(cannotQuery
                            + ": the member has no peers, so the cluster is unavailable while it is down; " + remedy)));
        }
        if (missing.size() > situation.started().size()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.PEERS_UNHEALTHY,
                    cannotQuery + ", and the quorum may depend on this member" + list("; not running: ", missing),
                    help,
                    seen);
        }
        if (!situation.stopped().isEmpty() || peers.size() == 2) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.TOO_FEW_MEMBERS,
                    cannotQuery
                            + ", and the quorum may depend on this member: "
                            + (peers.size() == 2
                                    ? "the cluster has two members"
                                    : "this playbook leaves another member stopped"),
                    help,
                    seen);
        }
        return allow(
                seen,
                cannotQuery + ": it only checks that the other members are running, and does not transfer leadership",
                cause);
    }

    /**
     * Returns the verdict for the member of a Kubernetes distribution, whose peers cannot be checked without a query.
     *
     * @param owner the distribution's unit
     */
    static GuardVerdict evaluateOwned(String owner, PeerCensus peers, ServiceMember.Situation situation, Cause cause) {
        if (peers.identified() && peers.size() == 1) {
            return evaluate(peers, situation, cause);
        }
        return allow(
                new ResultBuilder().put("queried", false).fields(),
                "the guard cannot query the etcd of " + owner + " (" + cause.text()
                        + "): its hosts go one at a time, but the quorum is not guarded",
                cause);
    }

    private static GuardVerdict allow(Value.MapValue seen, String text, Cause cause) {
        Notice notice = cause.isOutage()
                ? NOT_SERVING.of(text)
                : GuardHazards.CANNOT_ANSWER.of(text).about("etcd").withRemedy(cause.remedy());
        return new GuardVerdict.Allowed(seen, true, Notices.of(notice));
    }

    /** Returns a help line that names the missing variable or keyword. */
    static String remedy(MemberReason reason) {
        return switch (reason) {
            case LOGIN_NEEDED -> "set etcd_auth_user and etcd_auth_password";
            case TLS, CONNECTION_CLOSED -> "set etcd_client_cacert, etcd_client_cert and etcd_client_key";
            case NO_PERMISSION -> "set `become: true`, or etcd_endpoint";
            case UNIT_NOT_FOUND, PROCESS_NOT_FOUND -> "set etcd_unit or etcd_endpoint";
            case TIMEOUT, NO_LEADER, NOT_RUNNING, HOST_UNREACHABLE, LEARNER ->
                "check the cluster with the etcd-health playbook";
            case CONNECTION_REFUSED, UNKNOWN ->
                "set etcd_endpoint; with TLS, also set etcd_client_cacert, etcd_client_cert and etcd_client_key";
        };
    }

    private static String list(String label, List<String> names) {
        return names.isEmpty() ? "" : label + String.join(", ", names);
    }
}

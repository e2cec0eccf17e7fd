package dev.rappel.modules.guards;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decides whether a cluster can spare a member: the cases that are the same for every service, and then the file's
 * rules. Performs no I/O.
 *
 * @param stopped the other members that will be down at the same time
 * @param started the number of members that are down now, but will have been started
 */
record SparePolicy(ClusterView view, Set<String> stopped, int started, Phase phase) {

    static final Act HANDOVER = Act.quiet(Act.Kind.CHANGE, "leader", "transfer leadership to another member");

    private static final String OVERRIDE = "to accept an outage, set `allow_outage: true` on the play";

    private static final Pattern LOGIN_VARIABLE =
            Pattern.compile(".*_(user|username|password|tls|tls_cert|tls_key|client_config)");

    private static final NoteKind ONLY_MEMBER = new NoteKind("only-member");
    private static final NoteKind NEW_CLUSTER = new NoteKind("new-cluster");
    private static final NoteKind CLUSTER_DOWN = new NoteKind("cluster-already-down");
    private static final NoteKind STARTS_MISSING = new NoteKind("starts-missing-members");
    private static final NoteKind FROM_PROBE = new NoteKind("guard-file-note");

    /** What is known about the cluster besides its present state. */
    enum Phase {
        /** It is expected to serve. */
        SERVING,
        /** It is down, and the run has not caused that. */
        REPAIR,
        /** The run has started all the members that it has so far. */
        INSTALLATION
    }

    /** Returns the denial for a member whose state is unknown. */
    static GuardVerdict.Denied unknown(String service, String host, Failure failure) {
        String help = failure.help().isEmpty()
                ? "check the guard's variables, and that the task has `become: true`"
                : failure.help();
        return new GuardVerdict.Denied(
                GuardVerdict.Reason.UNKNOWN_STATE,
                "the guard cannot query " + service + " on " + host + ": " + failure.getMessage(),
                help + "; " + OVERRIDE,
                ModuleCall.nothing());
    }

    /** Returns the verdict for a server that has peers and cannot be queried, under a guard that nobody has named. */
    static GuardVerdict unanswered(GuardDocument file, String evidence, Failure failure) {
        String cause = failure.why().isEmpty() ? failure.getMessage() : failure.why();
        boolean isUnsupported = failure.is(ServerQuery.Reason.UNSUPPORTED_CLUSTER);
        Hazard hazard = GuardHazards.CANNOT_ANSWER
                .of(
                        isUnsupported
                                ? "the guard of " + file.service() + " cannot judge this cluster: " + cause
                                : "the guard cannot query " + file.service() + ", although " + evidence + ": " + cause)
                .about(file.service())
                .withRemedy(
                        isUnsupported
                                ? "write a guard file for this kind of cluster, and name it in `rappel_guards`"
                                : "correct that; the guard needs `become: true`, and logs in with "
                                        + String.join(", ", loginVariables(file)));
        return new GuardVerdict.Allowed(ModuleCall.nothing(), true, Notices.of(hazard));
    }

    private static List<String> loginVariables(GuardDocument file) {
        return file.variables().keySet().stream()
                .filter(LOGIN_VARIABLE.asMatchPredicate())
                .toList();
    }

    /** Returns the verdict in {@link Phase#INSTALLATION}. */
    GuardVerdict installing() {
        return allow(NEW_CLUSTER.of("this run has started " + service()
                + ", so its members are interrupted before the cluster is complete"));
    }

    /** @throws Failure if no member answers, or a condition cannot be evaluated */
    GuardVerdict verdict() throws Failure {
        if (view.isSilent()) {
            throw view.file().failure("probe", "no member answers the probe");
        }
        if (view.others().isEmpty() && stopped.isEmpty()) {
            return allow(ONLY_MEMBER.of(service() + " has only one member, and is unavailable while that is down"));
        }
        if (phase == Phase.INSTALLATION) {
            return installing();
        }
        if (phase == Phase.REPAIR) {
            // No rule about the remaining members can hold, but the others still protect this one.
            return brokenRule(rule -> !rule.names().contains("rest"))
                    .map(this::refusal)
                    .orElseGet(() -> allow(CLUSTER_DOWN.of(
                            "no member of " + service() + " is healthy; they are interrupted one at a time")));
        }
        if (view.isDown()) {
            return deny(
                    GuardVerdict.Reason.PEERS_UNHEALTHY,
                    "no member of " + service() + " is healthy",
                    "repair the cluster first");
        }
        Optional<String> broken = brokenRule(_ -> true);
        boolean startsMissing = stopped.isEmpty()
                && !missing().isEmpty()
                && started >= missing().size();
        if (broken.isPresent() && !startsMissing) {
            return refusal(broken.get());
        }
        if (view.self().leader() && view.file().document().handover().isPresent()) {
            return view.successors(stopped).isEmpty() && !startsMissing
                    ? refusal("another member can take over the leadership")
                    : new GuardVerdict.Denied(
                            GuardVerdict.Reason.LEADER,
                            view.self().name() + " is the leader of " + service(),
                            "the handover did not succeed: see the service's log on that host",
                            seen(),
                            Optional.of(HANDOVER));
        }
        List<Notice> notices = new ArrayList<>();
        if (broken.isPresent()) {
            notices.add(STARTS_MISSING.of("the plan assumes that the members of " + service()
                    + " that it starts become healthy; if not, the run stops"));
        }
        // What only an unhealthy member holds is unavailable already.
        if (view.self().healthy()) {
            view.list()
                    .remarks()
                    .outages()
                    .forEach(text ->
                            notices.add(FileGuardHazards.PARTIAL_OUTAGE.of(text).about(service())));
        }
        return allow(notices.toArray(Notice[]::new));
    }

    /** Returns the sentence of the first of these rules that does not hold. */
    private Optional<String> brokenRule(Predicate<Expression> applies) throws Failure {
        for (Map.Entry<String, Expression> rule : view.file().spare().entrySet()) {
            if (applies.test(rule.getValue())
                    && !view.holds(rule.getValue(), stopped).orElse(true)) {
                return Optional.of(rule.getKey());
            }
        }
        return Optional.empty();
    }

    /** Returns the other members that are not healthy, apart from the stopped ones. */
    private List<ClusterView.Member> missing() {
        return view.others().stream()
                .filter(member -> !member.healthy() && !stopped.contains(member.name()))
                .toList();
    }

    private GuardVerdict refusal(String sentence) {
        List<String> reasons = new ArrayList<>(List.of(service() + " requires that " + sentence));
        missing().stream().filter(ClusterView.Member::isNamed).forEach(member -> reasons.add(member.problem()));
        long unnamed = missing().stream().filter(member -> !member.isNamed()).count();
        if (unnamed > 0) {
            reasons.add("%d of its %d members %s missing"
                    .formatted(unnamed, view.members().size(), unnamed == 1 ? "is" : "are"));
        }
        if (!stopped.isEmpty()) {
            reasons.add("down at the same time: " + String.join(", ", new TreeSet<>(stopped)));
            return deny(
                    GuardVerdict.Reason.TOO_FEW_MEMBERS,
                    String.join("; ", reasons),
                    "start each member again in the play that stops it");
        }
        if (!missing().isEmpty()) {
            return deny(GuardVerdict.Reason.PEERS_UNHEALTHY, String.join("; ", reasons), "repair those members first");
        }
        return view.members().size() == 2
                ? deny(
                        GuardVerdict.Reason.TOO_FEW_MEMBERS,
                        reasons.getFirst() + "; the cluster has only two members",
                        "add a member")
                : deny(GuardVerdict.Reason.PRECONDITION, reasons.getFirst(), "correct that first");
    }

    private GuardVerdict allow(Notice... notices) {
        List<Note> fromProbe =
                view.list().remarks().notes().stream().map(FROM_PROBE::of).toList();
        return new GuardVerdict.Allowed(seen(), true, Notices.of(notices).and(Notices.of(fromProbe)));
    }

    private GuardVerdict deny(GuardVerdict.Reason reason, String why, String help) {
        return new GuardVerdict.Denied(reason, why, help + "; " + OVERRIDE, seen());
    }

    private Value.MapValue seen() {
        return new ResultBuilder()
                .put("self", view.self().name())
                .put("members", view.members().size())
                .put("healthy", names(ClusterView.Member::healthy))
                .put("leaders", names(ClusterView.Member::leader))
                .fields();
    }

    private List<String> names(Predicate<ClusterView.Member> condition) {
        return view.members().stream()
                .filter(condition)
                .map(ClusterView.Member::name)
                .toList();
    }

    private String service() {
        return view.file().service();
    }
}

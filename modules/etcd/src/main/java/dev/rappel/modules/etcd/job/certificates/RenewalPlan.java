package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.tls.CertificateChainCheck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The next step of a cluster's certificate renewal.
 *
 * @param step the next step
 * @param restarts whether that step needs a rolling restart
 * @param replacesValidCa whether that step replaces a CA at once that could be rotated without an outage
 * @param later whether the old CA remains to be dropped after that step
 * @param working whether all members are running with unexpired certificates that their peers trust
 * @param expired whether a member has an expired certificate
 */
record RenewalPlan(
        RenewalStep step,
        boolean restarts,
        boolean replacesValidCa,
        boolean later,
        boolean working,
        boolean expired,
        List<ClusterProblem> problems) {
    RenewalPlan {
        problems = List.copyOf(problems);
    }

    /**
     * Determines the next step.
     *
     * @param drop whether the old CA may be dropped once it is no longer needed
     * @param atOnce whether a new CA replaces one that has not expired in a single step, with an outage
     * @param resumed the step of the run being resumed, which limits how far this run goes
     * @param excluded the hosts that the play leaves out
     */
    static RenewalPlan of(
            List<RenewedMember> members,
            boolean drop,
            boolean atOnce,
            Optional<RenewalStep> resumed,
            Collection<String> excluded,
            Instant now)
            throws Failure {
        boolean old = any(members, RenewalStep.DROP);
        boolean expired = false;
        for (RenewedMember member : members) {
            expired |= member.current().hasExpiredCertificate(now);
        }
        RenewalStep staged = needed(members, drop, old || resumed.equals(Optional.of(RenewalStep.DROP)));
        RenewalStep needed = staged == RenewalStep.TRUST ? insteadOfRoll(members, atOnce, expired) : staged;
        RenewalStep step =
                resumed.filter(earlier -> earlier.compareTo(needed) < 0).orElse(needed);
        List<ClusterProblem> problems = new ArrayList<>(NewCertificateCheck.problems(members, step, now));
        if (step == RenewalStep.TRUST) {
            for (RenewedMember member : members) {
                if (member.current().hasExpiredCertificate(now)) {
                    problems.add(new ClusterProblem(
                            member.current().host(),
                            "a certificate has expired, so the members cannot restart one at a time to load their CA file",
                            "renew it from the present CA first"));
                }
            }
        }
        boolean working = !expired
                && trustEachOther(members)
                && members.stream()
                        .allMatch(member -> member.current().member().process().isPresent());
        boolean replacesValidCa = staged == RenewalStep.TRUST && step == RenewalStep.REPLACE;
        // A cluster that is already broken, or half replaced, must be repairable without a host that is down.
        if (replacesValidCa
                && working
                && members.stream().noneMatch(member -> member.current().waitsForRestart())) {
            excluded.forEach(
                    host -> problems.add(
                            new ClusterProblem(
                                    host,
                                    "the play leaves it out, so it would be cut off when the others replace the CA",
                                    "run the playbook without -l; if the host is lost, remove its member and delete it from the inventory first")));
        }
        boolean copied = false;
        for (RenewedMember member : members) {
            problems.addAll(credentialProblems(member, step, working));
            copied |= !member.current().copiedKeyPairs().isEmpty();
        }
        boolean restarts =
                step == RenewalStep.TRUST || step == RenewalStep.DROP || (step == RenewalStep.CERTIFICATES && copied);
        return new RenewalPlan(
                step, restarts, replacesValidCa, old && step != RenewalStep.DROP, working, expired, problems);
    }

    /** If they do not, connections fail until the last member is renewed, so none can be verified on its own. */
    private static boolean trustEachOther(List<RenewedMember> members) {
        List<MemberTls> all = members.stream()
                .map(member -> member.current().withFiles(Map.of()))
                .toList();
        return all.stream()
                .allMatch(own -> own.chain(TlsRole.SERVES_PEERS).isEmpty()
                        || all.stream()
                                .filter(other -> !other.equals(own))
                                .map(other -> other.cas(TlsSide.PEER))
                                .allMatch(cas -> cas.isEmpty()
                                        || CertificateChainCheck.of(own.chain(TlsRole.SERVES_PEERS), cas)));
    }

    private static List<ClusterProblem> credentialProblems(RenewedMember member, RenewalStep step, boolean working) {
        MemberTlsFiles current = member.current();
        List<ClusterProblem> problems = new ArrayList<>();
        for (String option : member.newFiles().keySet()) {
            String path = current.file(option).orElseThrow().path();
            if (current.member().credentials().isCopy(path)) {
                problems.add(new ClusterProblem(
                        current.host(),
                        path + " is a credential of systemd without a plain source file",
                        "replace it where `systemctl cat " + current.member().unit()
                                + "` defines it, and run etcd-rolling-restart.yml -e etcd_restart_all=true"));
            }
        }
        if (step == RenewalStep.CERTIFICATES
                && !working
                && !current.copiedKeyPairs().isEmpty()) {
            problems.add(new ClusterProblem(
                    current.host(),
                    "systemd copies its certificates at the start, and a rolling restart needs members that run with valid ones",
                    "replace "
                            + current.copiedKeyPairs().stream()
                                    .map(HostFile::path)
                                    .distinct()
                                    .collect(Collectors.joining(", "))
                            + " by hand, and restart one member at a time, those that do not serve first"));
        }
        return problems;
    }

    /** A rolling restart needs a healthy cluster, so it must not precede the repair of expired certificates. */
    private static RenewalStep insteadOfRoll(List<RenewedMember> members, boolean atOnce, boolean expired)
            throws Failure {
        if (atOnce || (expired && any(members, RenewalStep.TRUST))) {
            return RenewalStep.REPLACE;
        }
        return expired && any(members, RenewalStep.CERTIFICATES) ? RenewalStep.CERTIFICATES : RenewalStep.TRUST;
    }

    /**
     * Returns the first renewal step that is not yet complete.
     *
     * @param dropping whether the old CA is still trusted, or its removal was interrupted
     */
    private static RenewalStep needed(List<RenewedMember> members, boolean drop, boolean dropping) throws Failure {
        for (RenewedMember member : members) {
            if (member.current().expiredCaOptions().stream()
                    .anyMatch(option -> member.newFiles(option).isPresent())) {
                return RenewalStep.REPLACE;
            }
        }
        if (any(members, RenewalStep.TRUST)) {
            return RenewalStep.TRUST;
        }
        boolean certificates = any(members, RenewalStep.CERTIFICATES)
                || members.stream().anyMatch(m -> m.current().hasOutdatedCopy());
        if (drop && dropping && !certificates) {
            return RenewalStep.DROP;
        }
        if (members.stream().anyMatch(m -> m.current().waitsForRestart())) {
            return RenewalStep.TRUST;
        }
        for (RenewedMember member : members) {
            // With a single CA, new certificates do not have to wait for the API server's restart.
            if (member.current().apiServerWaitsForRestart()
                    && (!certificates
                            || member.current()
                                            .file(KubernetesClients.API_SERVER_CA)
                                            .orElseThrow()
                                            .clientCas()
                                            .size()
                                    > 1)) {
                return RenewalStep.TRUST;
            }
        }
        return certificates ? RenewalStep.CERTIFICATES : RenewalStep.NONE;
    }

    /** Returns a copy with the given problems. */
    RenewalPlan with(List<ClusterProblem> all) {
        return new RenewalPlan(step, restarts, replacesValidCa, later, working, expired, all);
    }

    private static boolean any(List<RenewedMember> members, RenewalStep step) throws Failure {
        for (RenewedMember member : members) {
            if (!member.changes(step).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Describes the step for a plan. */
    String description() {
        return switch (step) {
            case REPLACE ->
                "the CA has expired or is replaced at once, so a restarted member could not rejoin the cluster; all members receive the new CA and certificates and restart at the same time, which causes an outage";
            case TRUST ->
                "all members are restarted to trust the new CA in addition to the old one; the new certificates are installed in the next run";
            case CERTIFICATES ->
                restarts
                        ? "new certificates are installed, and the members restarted, because systemd copies the files at the start"
                        : "new certificates are installed without a restart";
            case DROP -> "the old CA is removed, which restarts the members";
            case NONE -> "";
        };
    }

    /** Returns instructions for the operator to follow after this step, or an empty string if there are none. */
    String next() {
        return switch (step) {
            case TRUST ->
                "make clients trust the new CA too, then run this playbook again to install the new certificates";
            case CERTIFICATES, NONE ->
                later
                        ? "the old CA is still trusted: once no client needs it, run this playbook with -e"
                                + " etcd_drop_old_authority=true"
                        : "";
            case REPLACE -> "distribute the new CA, and certificates signed by it, to the clients";
            case DROP -> "";
        };
    }
}

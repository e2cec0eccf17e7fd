package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of the start checks for one member, in the order of their list. */
public record StartFindings(List<Finding> all) {
    private static final NoteKind NOT_CHECKED = new NoteKind("etcd-start-not-checked");
    private static final NoteKind UNPROVEN = new NoteKind("etcd-start-unproven");

    /**
     * @param checked false if the problem is that the check could not be made
     * @param blocks whether it is a hazard for this start, unless its check is waived
     * @param acceptedBy the variable, other than {@code etcd_waive_checks}, without which it would block
     */
    public record Finding(
            StartCheck check, HostProblem problem, boolean checked, boolean blocks, Optional<String> acceptedBy) {
        public Finding(StartCheck check, HostProblem problem, boolean checked, boolean blocks) {
            this(check, problem, checked, blocks, Optional.empty());
        }

        /** @param harms whether the fault blocks this start, unless the operator has accepted it */
        static Finding of(StartCheck check, Fault fault, HostProblem problem, boolean harms) {
            return harms
                    ? new Finding(check, problem, true, fault.acceptedBy().isEmpty(), fault.acceptedBy())
                    : new Finding(check, problem, true, false);
        }

        private Notice toNotice(Waivers waivers) {
            if (!blocks && acceptedBy.isEmpty()) {
                return (checked ? UNPROVEN : NOT_CHECKED).of(problem.toString());
            }
            Hazard hazard = problem.toHazard(StartHazards.of(check));
            return waivers.contains(check)
                    ? hazard.acceptedBy(Waivers.VARIABLE)
                    : acceptedBy.map(hazard::acceptedBy).orElse(hazard);
        }
    }

    public static final StartFindings NONE = new StartFindings(List.of());

    public StartFindings {
        all = List.copyOf(all);
    }

    /** Returns the result for a member whose directories could not be examined. */
    public static StartFindings undiscovered(Failure failure) {
        return new StartFindings(List.of(unchecked(StartCheck.DATA_DIR, failure)));
    }

    /** Returns the note about a related query that has no answer. */
    public static StartFindings unanswered(StartCheck check, Failure failure) {
        return new StartFindings(
                List.of(new Finding(check, new HostProblem(failure.getMessage(), failure.help()), false, false)));
    }

    static Finding unchecked(StartCheck check, Failure failure) {
        String what = "the start check `" + check.id() + "` could not be made: " + failure.getMessage();
        return new Finding(check, new HostProblem(what, failure.help()), false, check.protectsData());
    }

    public StartFindings and(StartFindings other) {
        return new StartFindings(Stream.concat(all.stream(), other.all.stream()).toList());
    }

    /** Returns a hazard for each finding that blocks or is waived, and a note for each other one. They name no host. */
    public Notices notices(Waivers waivers) {
        return Notices.of(all.stream().map(finding -> finding.toNotice(waivers)).toList());
    }

    /**
     * Returns why a run must not make this start: the hazards that are not accepted. The engine would let a rollback and its
     * {@code always} tasks pass them, but such a start cannot work or loses data. Empty in a plan, which shows the hazards.
     */
    public Optional<HostProblem> refusal(HostAccess host, Waivers waivers) throws Failure {
        List<Hazard> open = new ArrayList<>();
        for (Hazard hazard : notices(waivers).on(host.name()).hazards()) {
            if (!host.proceedsDespite(hazard)) {
                open.add(hazard);
            }
        }
        return merge(open);
    }

    /** Returns the hazards that no variable waives, as one problem, for a task that only reports them. */
    public Optional<HostProblem> hindrance(Waivers waivers) {
        return merge(notices(waivers).hazards().stream()
                .filter(hazard -> !hazard.isAccepted())
                .toList());
    }

    /** @param lines for the start's act in the plan */
    public StartReview toReview(HostAccess host, Waivers waivers, List<String> lines) throws Failure {
        Optional<HostProblem> refusal = refusal(host, waivers);
        Notices notices = notices(waivers);
        if (refusal.isEmpty()) {
            return new StartReview(List.of(), notices, lines);
        }
        HostProblem problem = refusal.get();
        return new StartReview(
                List.of(new GuardVerdict.Denied(problem.what(), problem.help(), ModuleCall.nothing())),
                Notices.of(notices.notes()),
                lines);
    }

    /** Returns a copy in which the faults that one check has found have another remedy. */
    public StartFindings withHelp(StartCheck check, String help) {
        return new StartFindings(all.stream()
                .map(finding -> finding.check() == check && finding.checked()
                        ? new Finding(
                                check,
                                new HostProblem(finding.problem().what(), help),
                                true,
                                finding.blocks(),
                                finding.acceptedBy())
                        : finding)
                .toList());
    }

    /** Returns the problems with the member's certificates, keys and CRLs, including failed queries. */
    public List<HostProblem> tlsProblems() {
        return all.stream()
                .filter(finding -> (finding.blocks() || !finding.checked())
                        && Set.of(StartCheck.FILES, StartCheck.CRL, StartCheck.PEER_TLS)
                                .contains(finding.check()))
                .map(Finding::problem)
                .toList();
    }

    private static Optional<HostProblem> merge(List<Hazard> hazards) {
        if (hazards.isEmpty()) {
            return Optional.empty();
        }
        String names = hazards.stream().map(Hazard::name).distinct().collect(Collectors.joining(","));
        return Optional.of(new HostProblem(
                hazards.stream().map(Hazard::text).distinct().collect(Collectors.joining("\n")),
                hazards.stream().map(Hazard::remedy).distinct().collect(Collectors.joining("; "))
                        + "\nto accept this hazard instead, add " + Hazard.OPTION + " " + names));
    }
}

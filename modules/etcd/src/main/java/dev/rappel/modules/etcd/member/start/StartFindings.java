package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of the start checks for one member, in the order of their list. */
public record StartFindings(List<Finding> all) {
    /**
     * @param checked false if the problem is that the check could not be made
     * @param blocks whether it blocks this start, unless its check is waived
     */
    public record Finding(StartCheck check, HostProblem problem, boolean checked, boolean blocks) {}

    public static final StartFindings NONE = new StartFindings(List.of());

    public StartFindings {
        all = List.copyOf(all);
    }

    /** Returns the result for a member whose directories could not be examined. */
    public static StartFindings undiscovered(Failure failure) {
        return new StartFindings(List.of(unchecked(StartCheck.DATA_DIR, failure)));
    }

    /** Returns the warning about a related query that has no answer. */
    public static StartFindings warning(StartCheck check, Failure failure) {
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

    /** Returns each blocker, with its waiver. */
    public List<HostProblem> blockers(Waivers waivers) {
        return blocking(waivers).stream()
                .map(finding -> merge(List.of(finding), waivers))
                .toList();
    }

    /** Returns all blockers as one. */
    public Optional<HostProblem> blocker(Waivers waivers) {
        return Optional.of(blocking(waivers)).filter(found -> !found.isEmpty()).map(found -> merge(found, waivers));
    }

    public List<String> warnings(Waivers waivers) {
        return all.stream()
                .filter(finding -> !finding.blocks() || waivers.contains(finding.check()))
                .map(finding -> finding.blocks()
                        ? "waived: " + finding.problem().what()
                        : finding.problem().toString())
                .toList();
    }

    public StartReview toReview(Waivers waivers, List<String> notes) {
        return new StartReview(
                blocker(waivers)
                        .map(problem -> new GuardVerdict.Denied(problem.what(), problem.help(), ModuleCall.nothing()))
                        .stream()
                        .toList(),
                warnings(waivers),
                notes);
    }

    /** Returns the warnings as acts that do nothing, for the plan of a module that checks a later start. */
    public List<Act> notices(String host, Waivers waivers) {
        return warnings(waivers).stream()
                .map(warning -> Act.quiet(Act.Kind.CHECK, host, warning))
                .toList();
    }

    /** Returns a copy in which the faults that one check has found have another remedy. */
    public StartFindings withHelp(StartCheck check, String help) {
        return new StartFindings(all.stream()
                .map(finding -> finding.check() == check && finding.checked()
                        ? new Finding(check, new HostProblem(finding.problem().what(), help), true, finding.blocks())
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

    private List<Finding> blocking(Waivers waivers) {
        return all.stream()
                .filter(finding -> finding.blocks() && !waivers.contains(finding.check()))
                .toList();
    }

    private static HostProblem merge(List<Finding> findings, Waivers waivers) {
        String waiver = waivers.helpToAdd(findings.stream().map(Finding::check).toList());
        return new HostProblem(
                findings.stream()
                        .map(finding -> finding.problem().what())
                        .distinct()
                        .collect(Collectors.joining("\n")),
                Stream.concat(findings.stream().map(finding -> finding.problem().help()), Stream.of(waiver))
                        .filter(help -> !help.isEmpty())
                        .distinct()
                        .collect(Collectors.joining("; ")));
    }
}

package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.Failures;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import dev.rappel.modules.etcd.member.discovery.StaticPod;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the {@link StartCheck}s that apply to a start. On a member without a fault, that takes one round trip. */
public final class StartChecks {
    private static final long MAX_SCRIPT_BYTES = 1 << 20;

    private StartChecks() {}

    /** Returns the findings, which are shared for as long as the discovery is. */
    public static StartFindings run(Etcd etcd, MemberStart start) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        return host.share(
                List.of(StartChecks.class, host.name(), start, etcd.access()), MemberDiscovery.LIFETIME, () -> {
                    MemberStart next = withEditedScripts(host, LiveManifest.withLivePath(start));
                    StartFindings findings = evaluate(etcd, next);
                    // A member in a crash loop can exit while its process is examined.
                    return !findings.all().isEmpty() && hasExited(host, next.member())
                            ? evaluate(etcd, next.withMember(next.member().stopped(), next.config()))
                            : findings;
                });
    }

    /** Names the checks that {@link #run} leaves out, because a task changes their inputs in a way that is not known yet. */
    public static Optional<String> postponed(MemberStart start) {
        String ids = Stream.of(StartCheck.values())
                .filter(check -> check.appliesTo(start.occasion()) && !isKnowable(check, start))
                .filter(check -> check.concerns(start.member()))
                .map(StartCheck::id)
                .collect(Collectors.joining(", "));
        if (!ids.isEmpty()) {
            return Optional.of("start checks that only the run can make: " + ids);
        }
        return start.certaintyOf(Stream.of(StartInput.BINARY, StartInput.OPTIONS)) == StartInput.Certainty.DOUBTFUL
                ? Optional.of("an earlier task may change the binary or its options; only the run can check them")
                : Optional.empty();
    }

    private static boolean isKnowable(StartCheck check, MemberStart start) {
        return start.certaintyOf(check.inputs().stream()) != StartInput.Certainty.UNKNOWN;
    }

    /** Makes the check {@code data-mount} for the directories into which a new or restored member's data will go.
     *
     * @param wal empty if the WAL is in the data directory
     */
    public static StartFindings ofNewData(HostAccess host, String data, String wal, MountSettings settings)
            throws Failure, InterruptedException {
        return new StartFindings(
                DataMountRule.ofNewData(host, data, wal.isEmpty() ? data + "/member/wal" : wal, settings).stream()
                        .map(fault -> StartFindings.Finding.of(
                                StartCheck.DATA_MOUNT, fault, fault.problem(), fault.severity() == Fault.Severity.HARM))
                        .toList());
    }

    private static StartFindings evaluate(Etcd etcd, MemberStart start) throws Failure, InterruptedException {
        Map<Boolean, List<StartCheck>> byBatching = Stream.of(StartCheck.values())
                .filter(check -> check.appliesTo(start.occasion()))
                .filter(check -> isKnowable(check, start))
                .collect(Collectors.partitioningBy(
                        check -> !check.rule().queries(start).isEmpty()
                                || !check.rule().files(start).isEmpty()));
        List<StartCheck> batched = byBatching.getOrDefault(true, List.of());
        StartProbe probe = new StartProbe(etcd.host(), etcd.connections(), start);
        // The other checks may wait for the cluster, which takes longer than prefetched answers last.
        try (var others = Parallel.start(() -> evaluate(byBatching.getOrDefault(false, List.of()), start, probe))) {
            etcd.host()
                    .prefetch(
                            batched.stream()
                                    .flatMap(check -> check.rule().queries(start).stream())
                                    .map(query -> StartProbe.shared(query).script())
                                    .distinct()
                                    .toList(),
                            batched.stream()
                                    .flatMap(check -> check.rule().files(start).stream())
                                    .distinct()
                                    .toList());
            List<StartFindings.Finding> findings = evaluate(batched, start, probe);
            findings.addAll(others.get());
            if (start.has(MemberStart.Trait.MOUNTS_EDITED) && start.occasion() == Occasion.START) {
                findings.add(new StartFindings.Finding(
                        StartCheck.DATA_MOUNT, DataMountRule.uncheckedMounts(), false, false));
            }
            findings.sort(Comparator.comparing(StartFindings.Finding::check));
            return new StartFindings(findings);
        }
    }

    private static List<StartFindings.Finding> evaluate(List<StartCheck> checks, MemberStart start, StartProbe probe)
            throws Failure, InterruptedException {
        List<StartFindings.Finding> findings = new ArrayList<>();
        for (StartCheck check : checks) {
            try {
                for (Fault fault : check.rule().evaluate(start, probe)) {
                    StartInput.Certainty certainty =
                            start.certaintyOf(Stream.concat(check.inputs().stream(), fault.restsOn().stream()));
                    boolean deferred = start.has(MemberStart.Trait.AFTER_COMMAND) && !check.protectsData();
                    if ((certainty == StartInput.Certainty.KNOWN && !deferred)
                            || fault.severity() == Fault.Severity.ADVICE) {
                        boolean harms = blocks(check, fault, start, probe);
                        if (harms || fault.acceptedBy().isEmpty()) {
                            findings.add(
                                    StartFindings.Finding.of(check, fault, withCaution(fault.problem(), start), harms));
                        }
                    } else if (certainty != StartInput.Certainty.UNKNOWN
                            && fault.acceptedBy().isEmpty()) {
                        HostProblem problem = new HostProblem(
                                "unless a task changes this before the start, "
                                        + fault.problem().what(),
                                // The remedy would take back a move of the data that a command completes.
                                check.protectsData()
                                        ? "the check is repeated before the start"
                                        : fault.problem().help());
                        findings.add(new StartFindings.Finding(check, problem, true, false));
                    }
                }
            } catch (Failure failure) {
                Failures.throwIfUnreachable(failure);
                findings.add(StartFindings.unchecked(check, failure));
            }
        }
        return findings;
    }

    /** The fault of an etcd module's start is on the host, where the operator may repair it by hand. Health adds its own caution. */
    private static HostProblem withCaution(HostProblem problem, MemberStart start) {
        boolean byHand = start.has(MemberStart.Trait.STRICT) && start.occasion() != Occasion.HEALTH;
        return byHand && start.member().pod().isPresent() && start.member().isRunning()
                ? new HostProblem(problem.what(), problem.help() + "; " + StaticPod.EDIT_CAUTION)
                : problem;
    }

    private static boolean blocks(StartCheck check, Fault fault, MemberStart start, StartProbe probe)
            throws Failure, InterruptedException {
        return switch (fault.severity()) {
            case ADVICE -> false;
            case RISK -> start.has(MemberStart.Trait.STRICT);
            // The rollback of a member that is down has nothing to lose from a start that fails.
            case HARM -> start.occasion() != Occasion.ROLLBACK || check.protectsData() || probe.isServing();
        };
    }

    /** Behind a wrapper, discovery takes the options from the process. Those are outdated once a file has changed. */
    private static MemberStart withEditedScripts(HostAccess host, MemberStart start)
            throws Failure, InterruptedException {
        Member member = start.member();
        if (!start.config().wrapper()
                || !member.runsOldConfig()
                || !member.host().isRoot()) {
            return start;
        }
        host.prefetch(List.of(), member.scripts());
        List<MemberFile> texts = new ArrayList<>();
        for (MemberFile text : member.files()) {
            boolean unread =
                    text.role() == MemberFile.Role.SCRIPT && text.text().isEmpty();
            texts.add(
                    unread
                            ? text.with(
                                    new String(
                                            host.read(text.path(), MAX_SCRIPT_BYTES)
                                                    .orElseGet(() -> new byte[0]),
                                            StandardCharsets.UTF_8),
                                    text.changed())
                            : text);
        }
        MemberConfig scripted =
                start.config().withScriptedFlags(member.withFiles(texts).sources());
        Optional<String> file = scripted.configFileFlag();
        if (file.equals(start.config().configFileFlag())) {
            return start.withMember(member, scripted);
        }
        // The script switches to another source of all options, about which the process says nothing.
        Optional<byte[]> content = file.isPresent() ? host.read(file.get(), MAX_SCRIPT_BYTES) : Optional.empty();
        content.ifPresent(bytes -> texts.add(new MemberFile(
                MemberFile.Role.CONFIG,
                file.orElseThrow(),
                new String(bytes, StandardCharsets.UTF_8),
                "",
                "",
                member.host().clock())));
        MinorVersion minor = start.minor().orElse(EtcdVersions.FALLBACK);
        return start.withMember(
                member, member.withFiles(texts).stopped().config(minor).asWritten(minor));
    }

    private static boolean hasExited(HostAccess host, Member member) throws Failure, InterruptedException {
        if (member.process().isEmpty() || !member.host().isRoot()) {
            return false;
        }
        String pid = Long.toString(member.process().get().pid());
        return !BestEffortQuery.output(host, ScriptFactory.reading("[ -d \"/proc/$1/root/\" ] || echo exited", pid))
                .isBlank();
    }
}

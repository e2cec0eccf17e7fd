package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates the new certificates of all members of a cluster, and determines the next renewal step. */
public record RenewalPreflightModule(MemberDiscovery discovery)
        implements ReadOnlyModule<RenewalPreflightArguments, RenewalPreflightModule.State>,
                LocalFileReader<RenewalPreflightArguments, RenewalPreflightModule.State> {
    /**
     * The state of the renewal.
     *
     * @param unused the local files that replace no file on a host
     *
     */
    record State(RenewalPlan renewal, List<String> unused, Notices notices) {}

    private static final NoteKind LOSES_NAME_LATER = new NoteKind("etcd-certificate-loses-name-later");

    private static final int MAX_UNUSED_SHOWN = 12;

    public static final ModuleSpec<RenewalPreflightArguments> SPEC = ModuleSpec.of(
                    "etcd.renewal_preflight", RenewalPreflightArguments.class, """
                    Validates new certificates for the members of the play. Each must \
                    match its key, cover the member's addresses, allow server and client \
                    use, be currently valid, and be signed by a CA that the other \
                    members trust or will trust. Returns the next step for \
                    `etcd.certificate_files`: all members must trust a new CA before any \
                    presents a certificate signed by it.\
                    """, """
                    - name: Check the new certificates
                      etcd.renewal_preflight:
                        folder: certificates/prod
                      become: true
                      run_once: true
                      register: renewal
                    """)
            .results(
                    Outputs.text(
                            "step",
                            "`trust`: members start trusting the new CA too; `certificates`: new certificates are installed; `drop`: the old CA is removed; `replace`: the CA has expired or `at_once` is set, and"
                                    + " everything is replaced at once; `none`: nothing is left to do."),
                    Outputs.bool("restarts", "Whether the next step requires a rolling restart."),
                    Outputs.bool(
                            "working",
                            "Whether all members are running with unexpired certificates that their peers trust."),
                    Outputs.bool("expired", "Whether a member had an expired certificate when the renewal began."),
                    Outputs.text("excluded", "The hosts that the play leaves out, separated by commas."),
                    Outputs.text("next", "The action required after the next step; empty if there is none."));

    @Override
    public ModuleSpec<RenewalPreflightArguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localInput(ModuleCall<RenewalPreflightArguments> call) {
        return Optional.of(call.args().folder());
    }

    @Override
    public boolean readsGeneratedFiles() {
        return false;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RenewalPreflightArguments> call) {
        return new ObservationMethod.Direct<>(host -> planRenewal(host, call));
    }

    @Override
    public boolean choosesPhase() {
        return true;
    }

    private State planRenewal(HostAccess host, ModuleCall<RenewalPreflightArguments> call)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        Path directory = call.args().folder();
        // The refusal of a container comes first, so that nobody prepares certificates in vain.
        List<MemberTlsFiles> files = Parallel.all(
                host.partitionHosts(),
                h -> MemberTlsFiles.on(h, discovery, etcd.on(h).access().unit()));
        if (!Files.isDirectory(directory)) {
            throw Failure.of(Failure.Kind.INVALID, "no such directory: " + directory.toAbsolutePath())
                    .help("specify the directory with the new certificates: -e etcd_certificates=…");
        }
        List<RenewedMember> members = Parallel.all(files, each -> RenewedMember.of(each, directory));
        RenewalPlan renewal = RenewalPlan.of(
                members,
                call.args().dropOldAuthority(),
                call.args().atOnce(),
                call.resumedText("step").map(RenewalStep::of),
                call.excludedHosts().get().keySet(),
                Instant.now());
        List<ClusterProblem> problems = new ArrayList<>(renewal.problems());
        for (int i = 0; i < members.size(); i++) {
            OwnAccessCheck.problem(
                            members.get(i),
                            renewal.step(),
                            etcd.on(host.partitionHosts().get(i)).access())
                    .ifPresent(problems::add);
        }
        if (problems.isEmpty()) {
            problems.addAll(PatroniAccessCheck.problems(host.partitionHosts(), members, renewal.step()));
        }
        if (problems.isEmpty() && renewal.step() == RenewalStep.CERTIFICATES) {
            List<HostAccess> hosts = host.partitionHosts();
            Parallel.all(
                            members,
                            member -> NewCertificateTrial.problem(hosts.get(members.indexOf(member)), member, members))
                    .forEach(problem -> problem.ifPresent(problems::add));
        }
        Set<Path> used = members.stream()
                .flatMap(member -> member.newFiles().values().stream())
                .map(file -> Path.of(file.name()))
                .collect(Collectors.toSet());
        return new State(
                renewal.with(problems),
                new LocalCertificateDirectory(Optional.of(directory)).unusedFiles(used),
                problems.isEmpty() ? notices(renewal, members, call.args().atOnce()) : Notices.NONE);
    }

    static Notices notices(RenewalPlan renewal, List<RenewedMember> members, boolean atOnce) throws Failure {
        List<Notice> notices = new ArrayList<>();
        if (renewal.replacesValidCa()) {
            notices.add(CertificateHazards.CA_AT_ONCE.of(
                    (renewal.expired()
                                    ? "a certificate has expired, so the members cannot restart one at a time to trust the new CA: "
                                    : "")
                            + "all members restart together, and clients need the new CA afterwards",
                    atOnce));
        }
        boolean installs = renewal.step() == RenewalStep.CERTIFICATES || renewal.step() == RenewalStep.REPLACE;
        for (RenewedMember member : members) {
            List<String> lost = member.lostNames();
            if (lost.isEmpty()) {
                continue;
            }
            String host = member.current().host();
            String text = "its new certificate is no longer valid for " + abbreviated(lost);
            notices.add(
                    installs
                            ? CertificateHazards.LOSES_NAME
                                    .of(text + ", so clients that use such a name would reject it")
                                    .on(host)
                            : LOSES_NAME_LATER
                                    .of(text + "; a later run installs it")
                                    .on(host));
        }
        return Notices.of(notices);
    }

    @Override
    public Notices notices(State state, ModuleCall<RenewalPreflightArguments> call) {
        return state.notices;
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RenewalPreflightArguments> call) {
        List<ClusterProblem> problems = state.renewal.problems();
        if (!problems.isEmpty()) {
            return new Change.Blocked<>(ClusterProblem.seen(problems), ClusterProblem.help(problems));
        }
        List<Act> checks = new ArrayList<>();
        if (state.renewal.step() != RenewalStep.NONE) {
            checks.add(Act.quiet(Act.Kind.CHECK, "step", state.renewal.description()));
        }
        if (!state.unused.isEmpty()) {
            checks.add(Act.quiet(Act.Kind.CHECK, "not used:", abbreviated(state.unused)));
        }

        return checks.isEmpty() || call.done().isPresent()
                ? new Change.None<>()
                : new Change.Some<>(checks, state, Set.of());
    }

    private static String abbreviated(List<String> files) {
        int omitted = files.size() - MAX_UNUSED_SHOWN;
        return omitted <= 0
                ? String.join(", ", files)
                : String.join(", ", files.subList(0, MAX_UNUSED_SHOWN)) + " and " + omitted + " more";
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<RenewalPreflightArguments> call) {
        RenewalStep step = state.renewal.step();
        return new ResultBuilder()
                .put("step", step.toString())
                .put("restarts", state.renewal.restarts())
                .put("working", state.renewal.working())
                .put(
                        "expired",
                        state.renewal.expired()
                                || call.resumed()
                                        .filter(earlier -> new Value.Bool(true)
                                                .equals(earlier.fields().get("expired")))
                                        .isPresent())
                .put("excluded", String.join(", ", call.excludedHosts().get().keySet()))
                .put("next", state.renewal.next())
                .fields();
    }
}

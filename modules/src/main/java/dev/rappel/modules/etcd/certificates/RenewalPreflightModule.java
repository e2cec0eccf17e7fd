package dev.rappel.modules.etcd.certificates;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.host.MemberDiscovery;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks new certificates for all members of a cluster, and finds the next step. */
public final class RenewalPreflightModule
        implements ReadOnlyModule<RenewalPreflightArguments, RenewalPreflightModule.State> {
    /** The state of the renewal. */
    record State(RenewalPlan renewal) {}

    public static final ModuleSpec<RenewalPreflightArguments> SPEC =
            ModuleSpec.of(
                            "etcd.renewal_preflight",
                            RenewalPreflightArguments.class,
                            """
                            New certificates are good for the members of the play: each key belongs to its \
                            certificate, which is for the member's addresses, for servers and clients, good now, and \
                            of an authority that the other members trust, or will. Says what `etcd.certificate_files` \
                            does next: where the authority is a new one, all members trust it before any shows a \
                            certificate of it.\
                            """,
                            """
                            - name: Check the new certificates
                              etcd.renewal_preflight:
                                folder: certificates/prod
                              become: true
                              run_once: true
                              register: renewal
                            """)
                    .results(
                            new DeclaredOutput(
                                    "step",
                                    ValueType.Simple.TEXT,
                                    "`trust`: all members trust the new authority too;"
                                            + " `certificates`: they get new ones; `drop`: the old"
                                            + " authority goes; `replace`: the CA has expired, and everything is replaced at once; `none`: nothing is left to do."),
                            new DeclaredOutput(
                                    "restarts",
                                    ValueType.Simple.BOOL,
                                    "Whether that step needs a rolling restart."),
                            new DeclaredOutput(
                                    "working",
                                    ValueType.Simple.BOOL,
                                    "Whether all members run, and none of their certificates has run"
                                            + " out."),
                            new DeclaredOutput(
                                    "next",
                                    ValueType.Simple.TEXT,
                                    "What comes after that step; empty where nothing does."));

    private final MemberDiscovery discovery;

    public RenewalPreflightModule(MemberDiscovery discovery) {
        this.discovery = discovery;
    }

    @Override
    public ModuleSpec<RenewalPreflightArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RenewalPreflightArguments> call) {
        return new ObservationMethod.Direct<>(host -> new State(look(host, call)));
    }

    @Override
    public boolean choosesPhase() {
        return true;
    }

    private RenewalPlan look(HostAccess host, ModuleCall<RenewalPreflightArguments> call)
            throws Failure, InterruptedException {
        MemberAccessByHost connections =
                MemberAccessByHost.of(call, RenewalPreflightArguments::access);
        Path folder = call.args().folder();
        if (!Files.isDirectory(folder)) {
            throw Failure.of(Failure.Kind.INVALID, "there is no folder " + folder.toAbsolutePath())
                    .help("name the one with the new certificates: -e etcd_certificates=…");
        }
        List<RenewedMember> members =
                Parallel.all(
                        host.partitionHosts(),
                        h ->
                                RenewedMember.of(
                                        MemberTlsFiles.on(h, discovery, connections.of(h).unit()),
                                        folder));
        RenewalPlan renewal =
                RenewalPlan.of(
                        members,
                        call.args().dropOldAuthority(),
                        call.resumedText("step").map(RenewalStep::of),
                        Instant.now());
        List<ClusterProblem> problems = new ArrayList<>(renewal.problems());
        for (int i = 0; i < members.size(); i++) {
            OwnAccessCheck.problem(
                            members.get(i),
                            renewal.step(),
                            connections.of(host.partitionHosts().get(i)))
                    .ifPresent(problems::add);
        }
        if (problems.isEmpty() && renewal.step() == RenewalStep.CERTIFICATES) {
            List<HostAccess> hosts = host.partitionHosts();
            Parallel.all(
                            members,
                            member ->
                                    NewCertificateTrial.problem(
                                            hosts.get(members.indexOf(member)), member, members))
                    .forEach(problem -> problem.ifPresent(problems::add));
        }
        return renewal.with(problems);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RenewalPreflightArguments> call) {
        List<ClusterProblem> problems = state.renewal.problems();
        if (!problems.isEmpty()) {
            return new Change.Blocked<>(
                    ClusterProblem.seen(problems), ClusterProblem.help(problems));
        }
        return state.renewal.step() == RenewalStep.NONE || call.done().isPresent()
                ? new Change.None<>()
                : new Change.Some<>(
                        List.of(Act.quiet(Act.Kind.CHECK, "step", state.renewal.told())),
                        state,
                        Set.of());
    }

    @Override
    public Value.Fields result(State state, ModuleCall<RenewalPreflightArguments> call) {
        RenewalStep step = state.renewal.step();
        return new ResultBuilder()
                .put("step", step.toString())
                .put("restarts", step == RenewalStep.TRUST || step == RenewalStep.DROP)
                .put("working", state.renewal.working())
                .put("next", state.renewal.next())
                .fields();
    }
}

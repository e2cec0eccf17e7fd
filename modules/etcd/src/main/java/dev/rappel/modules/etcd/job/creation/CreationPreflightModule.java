package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.RandomHex;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.change.binary.ArchiveRequest;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether the hosts of a play get a new cluster, and checks all that its members will need. */
public record CreationPreflightModule(MemberDiscovery discovery, LocalReleaseCache releases)
        implements ReadOnlyModule<CreationPreflightArguments, CreationPreflightModule.State>,
                LocalFileReader<CreationPreflightArguments, CreationPreflightModule.State> {
    private static final int MAX_MEMBERS = 9;

    /**
     * @param members the value of {@code initial-cluster}; empty if there is nothing to create
     * @param endpoints the members' client URLs
     * @param reset the hosts whose members have failed, and start again with empty data
     */
    record State(
            String members,
            String token,
            String endpoints,
            List<String> reset,
            Optional<HostProblem> blocker,
            Notices notices) {
        static State refused(HostProblem problem) {
            return new State("", "", "", List.of(), Optional.of(problem), Notices.NONE);
        }

        static State refused(List<ClusterProblem> problems) {
            return refused(new HostProblem(ClusterProblem.seen(problems), ClusterProblem.help(problems)));
        }
    }

    public static final ModuleSpec<CreationPreflightArguments> SPEC = ModuleSpec.of(
                    "etcd.create_preflight", CreationPreflightArguments.class, """
                    Checks that a cluster can be created on the hosts of the play: their addresses, ports, directories, \
                    options and certificates. Data or a member on any host blocks it, unless that belongs to the same \
                    unfinished or failed creation, or all hosts already form one cluster with the requested version and TLS.\
                    """, """
                    - name: Check the hosts
                      etcd.create_preflight:
                        archive: etcd-v3.6.18-linux-amd64.tar.gz
                      become: true
                      run_once: true
                      register: creation
                    """)
            .results(
                    Outputs.bool("needed", "Whether members have yet to be installed or started."),
                    Outputs.text("members", "The value of `initial-cluster`."),
                    Outputs.text("token", "The token of the unfinished creation, or a new one."),
                    Outputs.text("reset", "The hosts for `etcd.create_reset`, separated by commas."),
                    Outputs.text("endpoints", "The client URLs of the new members."));

    @Override
    public ModuleSpec<CreationPreflightArguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localInput(ModuleCall<CreationPreflightArguments> call) {
        NewMemberSettings member = call.args().member();
        return Optional.of(member.certificates()).filter(_ -> member.tls());
    }

    @Override
    public boolean readsGeneratedFiles() {
        return false;
    }

    private static ArchiveRequest archiveRequest(ModuleCall<CreationPreflightArguments> call) {
        return ArchiveRequest.of(call, call.args().archive(), call.args().archiveOptions(), false);
    }

    @Override
    public List<Path> downloadedFiles(ModuleCall<CreationPreflightArguments> call) {
        return releases.archives().downloaded(archiveRequest(call));
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<CreationPreflightArguments> call) {
        return new ObservationMethod.Direct<>(host -> observe(host, call));
    }

    private State observe(HostAccess host, ModuleCall<CreationPreflightArguments> call)
            throws Failure, InterruptedException {
        Set<String> excluded = call.excludedHosts().get().keySet();
        List<HostAccess> hosts = host.partitionHosts();
        if (!excluded.isEmpty()) {
            return State.refused(new HostProblem(
                    "a cluster is created on all hosts of its group, but the play leaves out "
                            + String.join(", ", excluded),
                    "run it without -l"));
        } else if (hosts.size() > MAX_MEMBERS) {
            return State.refused(new HostProblem(
                    "a cluster of %d members is too large".formatted(hosts.size()), "use three or five hosts"));
        }
        List<HostTraces> traces = Parallel.all(hosts, each -> {
            CreationPreflightArguments args = call.on(each.name());
            return HostTraces.on(each, discovery, args.access().unit(), args.member());
        });
        List<ResetRules.Evidence> evidence =
                Parallel.all(hosts, each -> traces.get(hosts.indexOf(each)).evidence(each));
        if (!ResetRules.resettable(evidence).isEmpty()) {
            return check(hosts, traces, evidence, call);
        }
        return switch (decide(evidence, List.of())) {
            case CreationRules.Finished() -> existing(hosts, traces, call);
            case CreationRules.Refused(HostProblem problem) ->
                formOneCluster(host, call) ? existing(hosts, traces, call) : State.refused(problem);
            case CreationRules.Proceed _ -> check(hosts, traces, evidence, call);
        };
    }

    private static CreationRules.Verdict decide(List<ResetRules.Evidence> evidence, List<String> reset) {
        return CreationRules.decide(evidence.stream()
                .map(ResetRules.Evidence::host)
                .map(host -> reset.contains(host.name()) ? host.afterReset() : host)
                .toList());
    }

    private State existing(List<HostAccess> hosts, List<HostTraces> traces, ModuleCall<CreationPreflightArguments> call)
            throws Failure, InterruptedException {
        NewRelease release = NewRelease.of(hosts.getFirst(), archiveRequest(call), releases);
        List<ClusterProblem> problems = new ArrayList<>();
        List<Note> notes = new ArrayList<>();
        for (int i = 0; i < hosts.size(); i++) {
            String name = hosts.get(i).name();
            ExistingMemberCheck check = new ExistingMemberCheck(
                    name, traces.get(i).member(), call.on(name).member());
            problems.addAll(check.problems(release.version()));
            check.unappliedOptions().ifPresent(notes::add);
        }
        return problems.isEmpty()
                ? new State("", "", "", List.of(), Optional.empty(), Notices.of(notes))
                : State.refused(problems);
    }

    private static boolean formOneCluster(HostAccess host, ModuleCall<CreationPreflightArguments> call)
            throws Failure, InterruptedException {
        ClusterState cluster = Etcd.of(host, call).survey();
        // Single members with default settings share a cluster ID and a member ID.
        long distinct = cluster.answered().stream()
                .map(member -> member.status().id())
                .distinct()
                .count();
        return cluster.isOneCluster()
                && !cluster.listed().isEmpty()
                && distinct == cluster.reports().size();
    }

    private State check(
            List<HostAccess> hosts,
            List<HostTraces> traces,
            List<ResetRules.Evidence> evidence,
            ModuleCall<CreationPreflightArguments> call)
            throws Failure, InterruptedException {
        NewRelease release = NewRelease.of(hosts.getFirst(), archiveRequest(call), releases);
        List<NewClusterCheck.Candidate> candidates = Parallel.all(hosts, each -> {
            CreationPreflightArguments args = call.on(each.name());
            return new NewClusterCheck.Candidate(
                    each,
                    traces.get(hosts.indexOf(each)),
                    NewMember.on(each, args.access().unit(), args.member()),
                    args);
        });
        String members = candidates.stream()
                .map(each ->
                        each.member().name() + "=" + each.member().peerUrl().written())
                .collect(Collectors.joining(","));
        NewCluster cluster =
                NewCluster.of(members, release, name -> call.on(name).member());
        Set<String> outdated = new HashSet<>();
        for (NewClusterCheck.Candidate candidate : candidates) {
            if (candidate.hasStarted() && !candidate.missingFiles(cluster).isEmpty()) {
                outdated.add(candidate.host().name());
            }
        }
        List<String> reset = ResetRules.toReset(evidence, outdated);
        Optional<String> token;
        switch (decide(evidence, reset)) {
            case CreationRules.Refused(HostProblem problem) -> {
                return State.refused(problem);
            }
            case CreationRules.Proceed(Optional<String> unfinished) -> token = unfinished;
            // All have started, but the creation has not been verified.
            case CreationRules.Finished() ->
                token = traces.getFirst().bootstrap().map(BootstrapFile::token);
        }
        NewClusterCheck check = new NewClusterCheck(candidates, cluster, reset, MountSettings.of(call));
        List<ClusterProblem> problems = check.problems();
        if (!problems.isEmpty()) {
            return State.refused(problems);
        }
        String endpoints = candidates.stream()
                .map(candidate -> candidate.member().clientUrl().written())
                .collect(Collectors.joining(","));
        return new State(
                members,
                token.orElseGet(() -> "rappel-" + RandomHex.of(8)),
                endpoints,
                reset,
                Optional.empty(),
                check.notices());
    }

    @Override
    public Change<State> diff(State state, ModuleCall<CreationPreflightArguments> call) {
        return state.blocker().isPresent() ? state.blocker().get().blocked() : new Change.None<>();
    }

    @Override
    public Notices notices(State state, ModuleCall<CreationPreflightArguments> call) {
        return state.notices();
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<CreationPreflightArguments> call) {
        int size = InitialCluster.peerUrls(state.members()).size();
        List<String> lines = new ArrayList<>();
        if (!state.reset().isEmpty()) {
            lines.add("an earlier creation failed before any write reached %s; the data there is set aside"
                    .formatted(String.join(", ", state.reset())));
        }
        if (state.blocker().isEmpty() && size % 2 == 0) {
            lines.add(
                    size == 0
                            ? "these hosts already have a cluster; change its options with etcd-tune.yml"
                            : "%d members tolerate no more failures than %d do".formatted(size, size - 1));
        }
        return Optional.of(String.join("\n", lines))
                .filter(text -> !text.isEmpty())
                .map(text -> new Message(new Value.Text(text), 0));
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<CreationPreflightArguments> call) {
        return new ResultBuilder()
                .put("needed", !state.members().isEmpty())
                .put("members", state.members())
                .put("token", state.token())
                .put("reset", String.join(",", state.reset()))
                .put("endpoints", state.endpoints())
                .fields();
    }
}

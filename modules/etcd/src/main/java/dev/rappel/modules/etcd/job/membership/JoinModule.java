package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Failures;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.restart.MemberRestartModule;
import dev.rappel.modules.etcd.cluster.consistency.ComparisonRequest;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import dev.rappel.modules.etcd.cluster.impact.ComparisonPurpose;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.passwords.EmptyPasswords;
import dev.rappel.modules.etcd.member.passwords.PasswordLog;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds a host to the cluster as a voting member.
 *
 * @param discovery finds the binaries and configuration of members
 * @param start starts the new member
 */
public record JoinModule(MemberDiscovery discovery, MemberRestartModule start)
        implements ResultlessModule<JoinArguments, JoinModule.State>, LocalFileReader<JoinArguments, JoinModule.State> {
    /**
     * The progress of a host's join.
     *
     * @param left the actions that remain until the host runs a voting member
     * @param refusal why the host cannot join
     * @param divergence the signs that the voters hold different data
     * @param instructions the steps that are left to the operator
     */
    public record State(
            List<Act> left,
            Optional<Failure> refusal,
            List<ClusterProblem> divergence,
            List<String> instructions,
            Notices notices) {
        private static final State DONE = new State(List.of(), Optional.empty(), List.of(), List.of(), Notices.NONE);

        public State {
            left = List.copyOf(left);
            divergence = List.copyOf(divergence);
            instructions = List.copyOf(instructions);
        }
    }

    public static final ModuleSpec<JoinArguments> SPEC = ModuleSpec.of("etcd.join", JoinArguments.class, """
        Adds the host to the cluster as a voting member. A host without a member gets the binary, \
        unit and options of a healthy member, with its own names and addresses. The new member joins \
        as a learner with an empty data directory, and is promoted once it has caught up. It \
        receives the leader's database, so the run first checks that the voters agree by hash. \
        Certificates and keys come from a directory that you provide. A static pod rejoins with its own \
        manifest; for a new node among static pods, the task prints the `kubeadm join` to run.\
        """, """
        - name: Add the new host to the cluster
          etcd.join:
            certificates: certificates
          become: true
        """);

    /**
     * How long a membership change is retried. etcd rejects such changes until all members have been connected for 5
     * seconds.
     */
    private static final Duration MEMBERSHIP_TIMEOUT = Duration.ofSeconds(60);

    private static final NoteKind TWO_VOTERS = new NoteKind("etcd-join-two-voters");
    private static final NoteKind MIXED_VERSIONS = new NoteKind("etcd-join-mixed-versions");

    private static final long MAX_BINARY_SIZE = 256 << 20;

    @Override
    public ModuleSpec<JoinArguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localInput(ModuleCall<JoinArguments> call) {
        return call.args().certificates();
    }

    @Override
    public boolean readsGeneratedFiles() {
        return false;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<JoinArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            ClusterState cluster = SplitCheck.requireUnsplit(Etcd.of(host, call));
            Optional<MemberReport.Answered> own = cluster.on(host.name());
            // The first host reports for the whole play.
            boolean first = host.partitionHosts().getFirst().name().equals(host.name());
            boolean voter = own.filter(a -> !a.status().learner()).isPresent();
            if (voter && !first) {
                return State.DONE;
            }
            try {
                MemberLocator locator = new MemberLocator(
                        host,
                        cluster,
                        discovery,
                        MemberAccessByHost.of(call),
                        name -> call.on(name).address());
                MembersToRemove leaving =
                        locator.resolve(RemovalArguments.names(call.args().leaving()));
                if (first && !host.unreachableHosts().isEmpty()) {
                    UnreachableHostsCheck.check(
                            host.unreachableHosts(), call.excludedHosts().get(), leaving, locator);
                }
                if (!voter && !leaving.includesHost(host.name())) {
                    List<ClusterProblem> divergence =
                            new DataComparator(Etcd.of(host, call)).signsOfDivergence(cluster);
                    if (!divergence.isEmpty()) {
                        return new State(List.of(), Optional.empty(), divergence, List.of(), Notices.NONE);
                    }
                }
                JoinPlanner.Remaining remaining =
                        voter ? JoinPlanner.Remaining.of(List.of()) : left(host, call, leaving, own);

                boolean compare = call.done().isEmpty() && cluster.voters().size() > 1;
                List<Act> acts = new ArrayList<>(compare ? afterComparison(remaining) : remaining.acts());
                boolean joins = own.isEmpty()
                        && (!remaining.acts().isEmpty()
                                || remaining.instructions().isPresent());
                if (joins
                        && PasswordLog.isAppliedBy34(cluster)
                        && !new PasswordLog(Etcd.of(host, call))
                                .unsafeHosts(cluster)
                                .isEmpty()) {
                    acts.addFirst(JoinStep.TruncateLog.act());
                }
                return new State(
                        acts,
                        Optional.empty(),
                        List.of(),
                        remaining.instructions().stream().toList(),
                        remaining.notices().and(first ? ofCluster(leaving) : Notices.NONE));
            } catch (Failure refused) {
                Failures.throwIfUnreachable(refused);
                // No earlier task can lift this refusal: the planner already skips the causes that
                // they remove.
                return new State(List.of(), Optional.of(refused), List.of(), List.of(), Notices.NONE);
            }
        });
    }

    /** Puts the comparison before the join, also before one that is left to the operator. */
    static List<Act> afterComparison(JoinPlanner.Remaining remaining) {
        if (remaining.acts().isEmpty() && remaining.instructions().isEmpty()) {
            return List.of();
        }
        Act check = DataComparator.check("to be compared on the voters, because a new member copies the leader's");
        return Stream.concat(Stream.of(check.withNote(remaining.instructions().orElse(""))), remaining.acts().stream())
                .toList();
    }

    /** Returns the notes about the cluster after the play. */
    private static Notices ofCluster(MembersToRemove leaving) {
        List<Note> notes = new ArrayList<>();
        if (Majority.needsBoth(leaving.stayingHosts())
                && leaving.cluster().voters().stream()
                                .filter(m -> !leaving.listed().contains(m))
                                .count()
                        <= 2) {
            notes.add(TWO_VOTERS.of(
                    "this leaves two voters, and the cluster stops if either fails; add a third host to the play"));
        }
        JoinVersions.mixedVersions(leaving.cluster()).map(MIXED_VERSIONS::of).ifPresent(notes::add);
        return Notices.of(notes);
    }

    private JoinPlanner.Remaining left(
            HostAccess host,
            ModuleCall<JoinArguments> call,
            MembersToRemove leaving,
            Optional<MemberReport.Answered> own)
            throws Failure, InterruptedException {
        ClusterState cluster = leaving.cluster();
        if (own.isEmpty()) {
            return new JoinPlanner(host, call, discovery, cluster, leaving).plan();
        }
        List<Act> promotion = cluster.listed().stream()
                .filter(m ->
                        m.id() == own.get().status().id() && !leaving.listed().contains(m))
                .map(m -> JoinStep.Promote.act(m.name(), m.peerUrls()))
                .toList();
        if (!promotion.isEmpty()) {
            PeerConnections.all(Etcd.of(host, call), cluster).verify(host, Duration.ZERO);
        }
        return JoinPlanner.Remaining.of(promotion);
    }

    @Override
    public Notices notices(State state, ModuleCall<JoinArguments> call) {
        return state.notices;
    }

    @Override
    public Change<State> diff(State state, ModuleCall<JoinArguments> call) {
        if (state.refusal.isPresent()) {
            return new Change.Blocked<>(
                    state.refusal.get().getMessage(), state.refusal.get().help());
        } else if (!state.divergence.isEmpty()) {
            return new Change.Blocked<>(
                    "no member joins while the data may differ: " + ClusterProblem.seen(state.divergence),
                    ClusterProblem.help(state.divergence),
                    Change.Lifted.BY_ACTS);
        }
        return state.left.isEmpty() ? new Change.None<>() : new Change.Some<>(state.left, State.DONE, Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<JoinArguments> call, Act act)
            throws Failure, InterruptedException {
        if (act.kind() == Act.Kind.CHECK) {
            new DataComparator(Etcd.of(host, call))
                    .compareOncePerRun(new ComparisonRequest(
                            ComparisonPurpose.BEFORE_CHANGE,
                            HashSettings.of(call, call.args().hash().hashTimeout())))
                    .requireAgreement(Failure.Kind.REFUSED);
            return ModuleCall.nothing();
        }
        StepRunner.run(host, act.subject() + " was not changed", act.steps());
        Optional<JoinStep> step = act.effects(JoinStep.class).findFirst();
        if (step.isPresent()) {
            MembershipChange change = new MembershipChange(Etcd.of(host, call));
            switch (step.get()) {
                case JoinStep.CopyFile file -> copy(host, file);
                case JoinStep.TruncateLog() ->
                    new PasswordLog(Etcd.of(host, call))
                            .truncate(call.args().appending().raftSnapshotTimeout());
                case JoinStep.CancelDowngrade() ->
                    JoinVersions.cancelDowngrade(
                            Etcd.of(host, call), call.args().timeout());
                case JoinStep.Add(List<String> urls) ->
                    change.until(
                            list -> list.stream().anyMatch(m -> m.peerUrls().equals(urls)),
                            MEMBERSHIP_TIMEOUT,
                            member -> member.addLearner(urls));
                case JoinStep.Start() -> {
                    Member member = discovery.on(host, call.args().access().unit());
                    long data = largestDatabase(Etcd.of(host, call).survey());
                    start.start(
                            host,
                            JoinArguments.start(call, data, MemberTimeouts.toStart(member)),
                            call.args().waivers());
                }
                case JoinStep.Promote(List<String> urls) -> {
                    // A learner that can only dial out catches up too, but must not get a vote.
                    ClusterState cluster = Etcd.of(host, call).survey();
                    PeerConnections.all(Etcd.of(host, call), cluster)
                            .verify(host, call.args().deadline().orElse(MEMBERSHIP_TIMEOUT));
                    // A learner accepts no login, so one that somebody else has started is harmless until now.
                    if (PasswordLog.isAppliedBy34(cluster)) {
                        EmptyPasswords.requireLikePeers(
                                host, cluster.voters(host.partitionHosts()), MemberAccessByHost.of(call));
                    }
                    change.until(
                            list -> learner(list, urls).isEmpty(),
                            call.args().timeout(),
                            member -> promote(member, urls));
                }
            }
        }
        return ModuleCall.nothing();
    }

    /** Returns the size of the largest database among the members. */
    static long largestDatabase(ClusterState cluster) {
        return cluster.answered().stream()
                .mapToLong(a -> a.status().dbSize())
                .max()
                .orElse(0);
    }

    private static void promote(EtcdClient member, List<String> peerUrls) throws Failure, InterruptedException {
        Optional<ListedMember> learner = learner(member.members(), peerUrls);
        if (learner.isPresent()) {
            member.promote(learner.get().id());
        }
    }

    private static Optional<ListedMember> learner(List<ListedMember> list, List<String> peerUrls) {
        return list.stream()
                .filter(m -> m.learner() && m.peerUrls().equals(peerUrls))
                .findFirst();
    }

    /** Copies a file through the controller, so that hosts need no SSH access to each other. */
    private static void copy(HostAccess host, JoinStep.CopyFile copy) throws Failure, InterruptedException {
        String from = copy.host();
        String path = copy.from();
        HostAccess source = host.partitionHosts().stream()
                .filter(h -> h.name().equals(from))
                .findFirst()
                .orElseThrow();
        try {
            Path file = Files.createTempFile("etcd", "");
            try {
                Files.write(
                        file,
                        source.read(path, MAX_BINARY_SIZE)
                                .orElseThrow(
                                        () -> Failure.of(Failure.Kind.FAILED, path + " no longer exists on " + from)
                                                .help("restore the file on that host, then resume the run")));
                FileContent content = new FileContent.Local(file, LocalFileDigest.of(file), Files.size(file));
                host.upload(new Upload(
                        content,
                        copy.to(),
                        copy.permissions().mode(),
                        Optional.of(copy.permissions().owner())));
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, path + " was not copied from " + from)
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    @Override
    public Undo undo(State before, ModuleCall<JoinArguments> call, Change.Some<State> change) {
        return change.acts().stream().noneMatch(act -> act.kind().changes())
                ? new Undo.Nothing()
                : new Undo.Impossible(
                        "the member is not promoted until it is serving; `rappel resume` continues the join");
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<JoinArguments> call) {
        return state.instructions.isEmpty()
                ? Optional.empty()
                : Optional.of(new Message(new Value.Text(String.join("\n", state.instructions)), 0));
    }
}

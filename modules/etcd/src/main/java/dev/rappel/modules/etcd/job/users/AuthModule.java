package dev.rappel.modules.etcd.job.users;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.cluster.clients.ClientCheck;
import dev.rappel.modules.etcd.cluster.clients.ClientFinder;
import dev.rappel.modules.etcd.cluster.clients.DependentClient;
import dev.rappel.modules.etcd.cluster.clients.MemberService;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.passwords.PasswordLog;
import dev.rappel.modules.etcd.member.passwords.StoredAuth;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Brings the users and roles into their declared state, with one request for each act. */
public final class AuthModule implements Module<AuthArguments, AuthModule.State> {

    private static final NoteKind OPEN_V2_KEYS = new NoteKind("etcd-auth-v2-stays-open");
    private static final NoteKind PASSWORD_IN_WAL = new NoteKind("etcd-auth-password-in-wal");

    record State(List<AuthStep> steps, List<ClusterProblem> problems, Notices notices) {}

    private record MemberAuth(StoredAuth stored, MemberService service, List<DependentClient> clients) {}

    public static final ModuleSpec<AuthArguments> SPEC = ModuleSpec.of("etcd.auth", AuthArguments.class, """
            Ensures that a healthy cluster has the declared users and roles, and that authentication is on or off. \
            It is blocked if it would lock out Rappel; locking out an API server or a Patroni on a member's host is a hazard. It sets \
            no password while 3.4 and 3.5 are mixed. Its changes are not rolled back: take a snapshot if a call with \
            `read_only` returns `deletes`, as `etcd-auth.yml` does.\
            """, """
            - name: Let the certificate of `app` use its keys
              etcd.auth:
                roles: {app: [{prefix: /app/, access: readwrite}]}
                users: {app: {roles: [app], no_password: true}}
              become: true
              run_once: true
            """)
            .results(Outputs.bool("deletes", "Whether a user, a role or a permission remains to be taken away."));

    @Override
    public ModuleSpec<AuthArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<AuthArguments> call) {
        return new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    private State inspect(HostAccess host, ModuleCall<AuthArguments> call) throws Failure, InterruptedException {
        AuthArguments args = call.args();
        ClusterState cluster = Etcd.of(host, call).survey();
        if (cluster.answered().isEmpty()
                && cluster.unresponsive().stream().allMatch(member -> member.reason() == MemberReason.LOGIN_NEEDED)) {
            throw Failure.of(Failure.Kind.REFUSED, "etcd rejects Rappel's login")
                    .help("set etcd_auth_user and etcd_auth_password to a user that has the role root now; to change"
                            + " that user's password, declare a second such user, and log in as that one");
        }
        // A member that is down, or not among the hosts, may run 3.4 and may have clients.
        List<ClusterProblem> unhealthy = ClusterHealthCheck.findings(cluster);
        if (!unhealthy.isEmpty()) {
            throw ClusterProblem.failure(
                    Failure.Kind.REFUSED, "users are changed only in a healthy cluster", unhealthy);
        }
        List<MemberAuth> members = Parallel.all(host.partitionHosts(), each -> member(each, call));
        AuthDifference change =
                new AuthDifference(members.stream().map(MemberAuth::stored).toList(), args);
        List<AuthStep> steps = change.steps();
        List<ClusterProblem> problems = new ArrayList<>(change.problems());
        // A new password is exempt: the client's file must have it first, and the client can restart only afterwards.
        boolean needsKnownSettings = change.after().enabled()
                && steps.stream().anyMatch(step -> step.deletes() || step.operation() == AuthStep.Operation.ENABLE);
        Notices notices = Notices.NONE;
        for (ClientCheck check : clientChecks(members, change)) {
            if (check.client().kind() == DependentClient.Kind.RAPPEL) {
                problems.addAll(check.problems());
            } else {
                notices = notices.and(ofClient(check, needsKnownSettings, args));
            }
        }
        boolean enables = steps.stream().anyMatch(step -> step.operation() == AuthStep.Operation.ENABLE);
        if (enables && members.stream().anyMatch(member -> member.service().has(MemberService.Feature.V2_API))) {
            notices = notices.and(Notices.of(
                    OPEN_V2_KEYS.of("the v2 API has users of its own, so its keys stay open to any client")));
        }
        boolean has34 = PasswordLog.isAppliedBy34(cluster);
        boolean mixed = cluster.answered().stream()
                        .map(member -> MinorVersion.parse(member.status().version()))
                        .distinct()
                        .count()
                > 1;
        boolean logsPassword = has34 && steps.stream().anyMatch(step -> step.setsPassword(args));
        if (logsPassword && mixed) {
            problems.add(new ClusterProblem(
                    "the cluster",
                    "no password is set while 3.4 and 3.5 are mixed, because 3.4 may store an empty one",
                    "finish the version change first"));
        } else if (logsPassword) {
            notices = notices.and(Notices.of(
                    PASSWORD_IN_WAL.of("etcd 3.4 writes the password into every member's WAL in clear text")));
        }
        return new State(steps, problems.stream().distinct().toList(), notices);
    }

    /** A client on a member's host is taken to use this cluster, even through a proxy. */
    private static List<ClientCheck> clientChecks(List<MemberAuth> members, AuthDifference change) {
        MemberService.Users before = new MemberService.Users(change.before(), change::accepts);
        MemberService.Users after = new MemberService.Users(change.after(), change::willAccept);
        List<ClientCheck> checks = new ArrayList<>();
        for (MemberAuth local : members) {
            for (DependentClient client : local.clients()) {
                // Patroni reads the member list, and then turns to any member.
                List<MemberService> used = (client.usesGrpc() ? Stream.of(local) : members.stream())
                        .map(MemberAuth::service)
                        .toList();
                checks.add(new ClientCheck(
                        client,
                        client.endpoints().stream()
                                .flatMap(endpoint -> used.stream()
                                        .map(service -> new ClientCheck.Route(
                                                endpoint, service.withUsers(before), service.withUsers(after))))
                                .toList()));
            }
        }
        return checks;
    }

    private static Notices ofClient(ClientCheck check, boolean needsKnownSettings, AuthArguments args) {
        Notices lockouts = check.lockouts(args.ignoreClients());
        if (args.ignoreClients()) {
            return lockouts;
        }
        return lockouts.and(check.notices())
                .and(needsKnownSettings ? check.changedSettings(args.clients()) : Notices.NONE);
    }

    private static List<DependentClient> clientsOn(HostAccess host, AuthArguments args)
            throws Failure, InterruptedException {
        try {
            return ClientFinder.on(host, args.clients());
        } catch (Failure unreadable) {
            if (args.ignoreClients()) {
                return List.of(); // They are looked for only to record what the operator has waived.
            }
            throw unreadable;
        }
    }

    private static MemberAuth member(HostAccess host, ModuleCall<AuthArguments> call)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        List<DependentClient> clients = new ArrayList<>();
        try (EtcdClient rpc = etcd.client()) {
            clients.add(DependentClient.rappel(etcd.access(), rpc.endpoint()));
            clients.addAll(clientsOn(host, call.args()));
            return new MemberAuth(
                    CommittedAuth.await(etcd, rpc, call.args().timeout()),
                    MemberService.running(etcd, rpc.status().version()),
                    clients);
        }
    }

    @Override
    public Change<State> diff(State state, ModuleCall<AuthArguments> call) {
        AuthArguments args = call.args();
        if (args.readOnly()) {
            return new Change.None<>();
        } else if (!state.problems.isEmpty()) {
            return new Change.Blocked<>(ClusterProblem.seen(state.problems), ClusterProblem.help(state.problems));
        }
        List<Act> acts = state.steps.stream().map(step -> step.toAct(args)).toList();
        return acts.isEmpty()
                ? new Change.None<>()
                : new Change.Some<>(acts, new State(List.of(), List.of(), Notices.NONE), Set.of());
    }

    @Override
    public Notices notices(State state, ModuleCall<AuthArguments> call) {
        return call.args().readOnly() || state.steps.isEmpty() ? Notices.NONE : state.notices;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AuthArguments> call, Act act)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = Etcd.of(host, call).voter()) {
            AuthStep.of(act).send(rpc.auth(), call.args());
        }
        return ModuleCall.nothing();
    }

    @Override
    public boolean mayChangeHost(ModuleCall<AuthArguments> call) {
        return !call.args().readOnly();
    }

    @Override
    public Undo undo(State before, ModuleCall<AuthArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("declare the earlier users and roles instead");
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<AuthArguments> call) {
        return new ResultBuilder()
                .put("deletes", state.steps.stream().anyMatch(AuthStep::deletes))
                .fields();
    }
}

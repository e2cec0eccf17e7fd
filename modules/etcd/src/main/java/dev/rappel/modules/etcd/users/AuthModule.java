package dev.rappel.modules.etcd.users;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.auth.PasswordLog;
import dev.rappel.modules.etcd.auth.StoredAuth;
import dev.rappel.modules.etcd.cluster.ClusterHealthCheck;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.cluster.MemberReason;
import dev.rappel.modules.etcd.host.member.Member;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.urls.DependentClient;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Brings the users and roles into their declared state, with one request for each act. */
public record AuthModule(MemberDiscovery discovery) implements Module<AuthArguments, AuthModule.State> {

    /** @param has34 whether a member runs 3.4 */
    record State(List<AuthStep> steps, List<ClusterProblem> problems, boolean has34) {}

    private record MemberAuth(StoredAuth stored, List<KnownLogin> logins, List<DependentClient> clients) {}

    public static final ModuleSpec<AuthArguments> SPEC = ModuleSpec.of("etcd.auth", AuthArguments.class, """
            Ensures that a healthy cluster has the declared users and roles, and that authentication is on or off. \
            It is blocked if it would lock out Rappel, or an API server or a Patroni on a member's host, and sets \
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
        ClusterState cluster = ClusterQuery.at(host, connections(call));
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
        members.stream()
                .flatMap(member -> member.logins().stream())
                .distinct()
                .forEach(login -> login.lockOut(change).ifPresent(problems::add));
        // A new password is exempt: the client's file must have it first, and the client can restart only afterwards.
        if (change.after().enabled()
                && steps.stream().anyMatch(step -> step.deletes() || step.operation() == AuthStep.Operation.ENABLE)) {
            members.stream()
                    .flatMap(member -> member.clients().stream())
                    .forEach(client -> args.clients().unknownSettings(client).ifPresent(problems::add));
        }
        boolean has34 = PasswordLog.isAppliedBy34(cluster);
        boolean mixed = cluster.answered().stream()
                        .map(member -> MinorVersion.parse(member.status().version()))
                        .distinct()
                        .count()
                > 1;
        if (has34 && mixed && steps.stream().anyMatch(step -> step.setsPassword(args))) {
            problems.add(new ClusterProblem(
                    "the cluster",
                    "no password is set while 3.4 and 3.5 are mixed, because 3.4 may store an empty one",
                    "finish the version change first"));
        }

        return new State(steps, problems, has34);
    }

    private MemberAuth member(HostAccess host, ModuleCall<AuthArguments> call) throws Failure, InterruptedException {
        MemberAccess access = connections(call).of(host);
        Member member = discovery.on(host, access.unit());
        boolean certificatesName = member.runningMinor()
                .flatMap(minor -> member.config(minor).value("client-cert-auth"))
                .filter(value -> value.matches("(?i)true|t|1"))
                .isPresent();
        List<DependentClient> clients = call.args().ignoreClients() ? List.of() : DependentClient.on(host);
        List<KnownLogin> logins = new ArrayList<>(KnownLogin.ofClients(host, clients, certificatesName));
        try (EtcdClient rpc = MemberConnector.open(host, connections(call))) {
            logins.add(KnownLogin.own(access, rpc.endpoint(), certificatesName));
            return new MemberAuth(
                    CommittedAuth.await(
                            host, rpc, connections(call), call.args().timeout()),
                    logins,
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
        List<Act> acts = state.steps.stream()
                .map(step -> state.has34 && step.setsPassword(args)
                        ? step.toAct(args)
                                .withNote("etcd 3.4 writes the password into every member's WAL in clear text")
                        : step.toAct(args))
                .toList();
        return acts.isEmpty()
                ? new Change.None<>()
                : new Change.Some<>(acts, new State(List.of(), List.of(), state.has34), Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AuthArguments> call, Act act)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = ClusterQuery.voter(host, connections(call))) {
            AuthStep.of(act).send(rpc.auth(), call.args());
        }
        return ModuleCall.nothing();
    }

    private static MemberAccessByHost connections(ModuleCall<AuthArguments> call) {
        return MemberAccessByHost.of(call, AuthArguments::access);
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

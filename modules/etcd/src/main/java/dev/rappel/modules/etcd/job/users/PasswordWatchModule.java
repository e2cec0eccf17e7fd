package dev.rappel.modules.etcd.job.users;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.PauseWarning;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.member.passwords.EmptyPasswords;
import dev.rappel.modules.etcd.member.passwords.StoredAuth;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Ends a roll between 3.4 and 3.5 in which somebody has changed a user. It needs no login, whose password may be that change. */
public record PasswordWatchModule() implements Module<PasswordWatchArguments, EmptyPasswords> {
    private static final NoteKind UNWATCHED = new NoteKind("etcd-passwords-unwatched");
    private static final String REVISION = "revision";

    public static final ModuleSpec<PasswordWatchArguments> SPEC = ModuleSpec.of(
                    "etcd.password_watch", PasswordWatchArguments.class, """
            Watches the users during a roll between 3.4 and 3.5. Without `revision`, it checks that no member \
            accepts an empty password that another rejects, and returns the auth revision. With it, it also fails \
            if a user or a role has changed. Make it the first task of each host's turn, and repeat it after the \
            roll. If it fails, follow it with `etcd.stop_exposed`.\
            """, """
            - name: Record the auth revision
              etcd.password_watch:
              become: true
              run_once: true
              register: passwords
            """)
            .results(
                    Outputs.integer(REVISION, "The auth revision, which rises with each change to a user or a role."),
                    Outputs.bool("users", "Whether the cluster has users."),
                    Outputs.texts("hosts", "Without `revision`: the hosts of the cluster."));

    @Override
    public ModuleSpec<PasswordWatchArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<EmptyPasswords> observe(ModuleCall<PasswordWatchArguments> call) {
        return call.args().revision().isPresent()
                ? new ObservationMethod.Known<>(EmptyPasswords.NONE)
                : new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    private static EmptyPasswords inspect(HostAccess host, ModuleCall<PasswordWatchArguments> call)
            throws Failure, InterruptedException {
        EmptyPasswords found = EmptyPasswords.find(host.partitionHosts(), MemberAccessByHost.of(call));
        boolean matters = hasUsers(found)
                || call.args().revision().isPresent()
                || call.args().authentication().keepAuthentication();
        for (Failure failure : found.unchecked().values()) {
            // A member that is down accepts nothing, and is examined after its start.
            if (matters && !failure.is(MemberReason.NOT_RUNNING)) {
                throw failure;
            }
        }
        return found;
    }

    @Override
    public Change<EmptyPasswords> diff(EmptyPasswords state, ModuleCall<PasswordWatchArguments> call) {
        if (call.args().revision().isPresent()) {
            Act check = Act.quiet(
                            Act.Kind.CHECK,
                            "passwords",
                            "fail if a user or a role has changed, and stop a member that accepts an empty password")
                    .withAddedEffects(
                            List.of(
                                    new PauseWarning(
                                            UNWATCHED.of(
                                                    "nothing watches the passwords during the pause, so nobody may add a user or set a password; `resume` checks them first"))));
            return call.done().isPresent() ? new Change.None<>() : new Change.Some<>(List.of(check), state, Set.of());
        }
        boolean changed = call.resumed()
                .map(earlier -> earlier.fields().get(REVISION))
                .filter(earlier -> !earlier.equals(result(state, call).fields().get(REVISION)))
                .isPresent();
        List<ClusterProblem> problems = (changed ? state : state.disputed()).problems();
        if (!problems.isEmpty()) {
            String exposed = state.hosts().stream().filter(state::exposes).collect(Collectors.joining(", "));
            // A plan changes nothing, so it cannot stop them.
            String advice = exposed.isEmpty()
                    ? ""
                    : "\nuntil then, anybody can log in through " + exposed
                            + ": keep clients away, or repair it at once";
            return new Change.Blocked<>(ClusterProblem.seen(problems), ClusterProblem.help(problems) + advice);
        }
        if (state.isEnabled() && revisions(state).distinct().count() > 1) {
            return new Change.Blocked<>(
                    state.stored().entrySet().stream()
                            .map(member -> member.getKey() + " has "
                                    + member.getValue().revision())
                            .collect(Collectors.joining(", ", "the members' auth revisions differ: ", "")),
                    "run again when nobody changes users; replace a member that still differs with etcd-replace-member.yml");
        }
        return new Change.None<>();
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<PasswordWatchArguments> call, Act act)
            throws Failure, InterruptedException {
        host.expireObservations();
        EmptyPasswords found = inspect(host, call);
        long recorded = call.args().revision().orElseThrow();
        boolean changed = revisions(found).anyMatch(revision -> revision > recorded);
        List<ClusterProblem> problems = (changed ? found : found.disputed()).problems();
        if (!problems.isEmpty()) {
            throw ClusterProblem.failure(
                    Failure.Kind.FAILED, "a password was set while 3.4 and 3.5 were mixed", problems);
        } else if (changed) {
            throw Failure.of(Failure.Kind.FAILED, "a user or a role was changed during the roll")
                    .why("the auth revision is no longer " + recorded + "; no running member accepts an empty password")
                    .help("make sure that nobody changes users any more, then resume");
        }
        return ModuleCall.nothing();
    }

    private static boolean hasUsers(EmptyPasswords found) {
        return found.stored().values().stream()
                .anyMatch(auth -> !auth.rules().users().isEmpty());
    }

    private static LongStream revisions(EmptyPasswords found) {
        return found.stored().values().stream().mapToLong(StoredAuth::revision);
    }

    @Override
    public Value.MapValue result(EmptyPasswords state, ModuleCall<PasswordWatchArguments> call) {
        return new ResultBuilder()
                .put(
                        REVISION,
                        call.args()
                                .revision()
                                .orElseGet(() -> revisions(state).max().orElse(0)))
                .put("users", call.args().revision().isPresent() || hasUsers(state))
                .put("hosts", state.hosts())
                .fields();
    }

    /** A resumed run compares the revision with the recorded one. */
    @Override
    public boolean choosesPhase() {
        return true;
    }

    @Override
    public boolean repeatsOnResume() {
        return true;
    }

    @Override
    public Undo undo(
            EmptyPasswords before, ModuleCall<PasswordWatchArguments> call, Change.Some<EmptyPasswords> change) {
        return new Undo.Nothing();
    }
}

package dev.rappel.ansible.modules.account;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.account.AttributeChange;
import dev.rappel.modules.account.GroupArguments;
import dev.rappel.modules.account.GroupModule;
import dev.rappel.modules.account.UserArguments;
import dev.rappel.modules.account.UserModule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Ansible's {@code user}: the native module with Ansible's defaults, further arguments and result. */
public final class AnsibleUserModule implements Remover<AnsibleUserArguments, AnsibleUserModule.Account> {
    private static final String KIND = "kind";

    /**
     * The observed state of a user.
     *
     * @param outdated whether an earlier task changes the same user
     */
    public record Account(UserModule.User user, UserDetails details, boolean outdated) {}

    public static final ModuleSpec<AnsibleUserArguments> SPEC =
            ModuleSpec.of("ansible.builtin.user", AnsibleUserArguments.class, """
        Creates, changes or removes a local user.\
        """, """
        - user: {name: app, system: true}
        """);

    private final UserModule users = new UserModule();

    @Override
    public ModuleSpec<AnsibleUserArguments> spec() {
        return SPEC;
    }

    private static ModuleCall<UserArguments> toNative(UserDetails details, ModuleCall<AnsibleUserArguments> call) {
        return DelegatedCalls.with(call, details.toNative(call.args()));
    }

    @Override
    public ObservationMethod<Account> observe(ModuleCall<AnsibleUserArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            UserDetails details = UserDetails.observe(host, call.args());
            UserModule.User user = DelegatedCalls.observe(host, users.observe(toNative(details, call)));
            return new Account(
                    new UserModule.User(
                            user.root(),
                            user.entry(),
                            user.groups(),
                            user.missing(),
                            details.has("home_exists") || movesHome(user, details, call.args()),
                            details.has("same_password"),
                            user.sshKey().or(() -> details.get("public_key")),
                            user.sshDirectory(),
                            user.sharedGroup(),
                            user.namesakeGid()),
                    details,
                    false);
        });
    }

    private static boolean movesHome(UserModule.User user, UserDetails details, AnsibleUserArguments args) {
        return args.moveHome()
                && details.has("old_home")
                && args.home().isPresent()
                && !args.home().equals(user.entry().map(UserModule.Entry::home));
    }

    @Override
    public Account predict(Account observed, ModuleCall<AnsibleUserArguments> call, List<Act> earlier) {
        String name = call.args().name();
        boolean ownGroup = earlier.stream().anyMatch(act -> act.effects().contains(new GroupModule.GroupCreated(name)));
        UserDetails details = ownGroup ? observed.details().withOwnGroup() : observed.details();
        return new Account(
                users.predict(observed.user(), toNative(details, call), earlier),
                details,
                call.done().isEmpty()
                        && earlier.stream().anyMatch(act -> act.subject().equals("user " + name)));
    }

    /** Later tasks depend on the user's existence, IDs and home directory. */
    @Override
    public boolean changesAnything(ModuleCall<AnsibleUserArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public List<String> removals(ModuleCall<AnsibleUserArguments> call) {
        return UserModule.removals(
                call.args().state(), call.args().name(), call.args().remove());
    }

    @Override
    public Change<Account> diff(Account state, ModuleCall<AnsibleUserArguments> call) {
        AnsibleUserArguments args = call.args();
        if (state.outdated()) {
            return new Change.Blocked<>(
                    "an earlier task changes user " + args.name(), "run that task first", Change.Lifted.BY_ACTS);
        }
        boolean wanted = args.state() == GroupArguments.State.PRESENT;
        List<String> unknown = state.details().unknownGids(args);
        if (wanted && !unknown.isEmpty()) {
            return new Change.Blocked<>(
                    "no group has the GID " + String.join(", ", unknown),
                    "create it in an earlier task",
                    Change.Lifted.BY_ACTS);
        }
        UserArguments converted = state.details().toNative(args);
        List<String> options = new ArrayList<>();
        if (wanted
                && args.nonUnique()
                && args.uid().isPresent()
                && !args.uid().equals(state.user().entry().map(UserModule.Entry::uid))) {
            options.add("-o");
        }
        if (wanted && movesHome(state.user(), state.details(), args)) {
            options.add("-m");
        }
        if (!wanted && args.force()) {
            options.add("-f");
        }
        UserModule.Extras extras = new UserModule.Extras(
                options, List.of(args.skeleton(), args.umask().orElse("")), shadowActs(state, args, converted));
        return DelegatedCalls.convert(UserModule.diff(state.user(), converted, extras), _ -> state);
    }

    /** Returns the act that locks, unlocks or ages the password, if any. */
    private static List<Act> shadowActs(Account state, AnsibleUserArguments args, UserArguments converted) {
        UserDetails details = state.details();
        boolean isNew = state.user().entry().isEmpty();
        boolean setsPassword = args.password().isPresent()
                && (isNew || (converted.updatesPassword() && !state.user().password()));
        List<AttributeChange> changes = new ArrayList<>(args.aging().changes(details.get("aging")));
        List<String> aging = changes.stream()
                .map(change -> "--" + change.name() + "=" + change.after())
                .toList();
        List<String> descriptions = new ArrayList<>(changes.stream()
                .map(change -> change.name() + " " + (isNew ? "" : change.before() + " → ") + change.after())
                .toList());
        List<Step> steps = new ArrayList<>();
        if (!aging.isEmpty()) {
            steps.add(UserModule.step(converted, "age", aging.toArray(String[]::new)));
        }
        // usermod refuses to unlock an account that has no password.
        args.passwordLock()
                .filter(lock -> !isNew
                        && !setsPassword
                        && lock != details.has("locked")
                        && (lock || !details.has("no_password")))
                .ifPresent(lock -> {
                    descriptions.add(lock ? "lock the password" : "unlock the password");
                    changes.add(AttributeChange.ofSwitch("locked", lock));
                    steps.add(UserModule.step(converted, "change", lock ? "-L" : "-U"));
                });
        if (steps.isEmpty()) {
            return List.of();
        }
        return List.of(Act.quiet(
                        Act.Kind.CHANGE,
                        "user " + args.name(),
                        String.join("\n", descriptions),
                        steps.toArray(Step[]::new))
                .withEffects(changes));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AnsibleUserArguments> call, Act act)
            throws Failure, InterruptedException {
        StepRunner.run(host, act.subject() + " was not changed", act.steps());
        return act.kind() != Act.Kind.CHANGE
                        && act.subject().equals("user " + call.args().name())
                ? new ResultBuilder().put(KIND, act.kind().name()).fields()
                : ModuleCall.nothing();
    }

    @Override
    public Undo undo(Account before, ModuleCall<AnsibleUserArguments> call, Change.Some<Account> change) {
        ModuleCall<UserArguments> converted = toNative(before.details(), call);
        Undo undo = users.undo(before.user(), converted, DelegatedCalls.promising(change, before.user()));
        if (!(undo instanceof Undo.Steps steps) || !movesHome(before.user(), before.details(), call.args())) {
            return undo;
        }
        Step moveBack = UserModule.step(
                converted.args(),
                "home-back",
                before.user().entry().orElseThrow().home(),
                call.args().home().orElseThrow());
        // A generated key is deleted where it was created, before the directory moves back.
        return new Undo.Steps(
                Stream.of(steps.then(), List.of(moveBack), steps.steps())
                        .flatMap(List::stream)
                        .toList(),
                List.of(),
                steps.tidy());
    }

    @Override
    public Value.MapValue result(Account state, ModuleCall<AnsibleUserArguments> call) {
        AnsibleUserArguments args = call.args();
        boolean createdOrRemoved =
                call.done().filter(done -> done.fields().containsKey(KIND)).isPresent();
        ResultBuilder result = new ResultBuilder().put("name", args.name());
        if (args.state() == GroupArguments.State.ABSENT || state.user().entry().isEmpty()) {
            result.put("state", "absent");
            return (createdOrRemoved ? result.put("force", args.force()).put("remove", args.remove()) : result)
                    .fields();
        }
        UserModule.Entry entry = state.user().entry().get();
        result.put("state", "present")
                .put("uid", entry.uid())
                .put("group", Long.parseLong(entry.gid()))
                .put("comment", entry.comment())
                .put("home", entry.home())
                .put("shell", entry.shell());
        if (createdOrRemoved) {
            result.put("system", args.system()).put("create_home", args.createHome());
        } else {
            result.put("append", args.append()).put("move_home", args.moveHome());
        }
        args.password().ifPresent(_ -> result.put("password", "NOT_LOGGING_PASSWORD"));
        args.groups().ifPresent(groups -> result.put("groups", String.join(",", groups)));
        if (args.sshKey().generateSshKey()) {
            result.put("ssh_fingerprint", state.details().get("fingerprint").orElse(""))
                    .put("ssh_key_file", args.sshKey().in(entry.home()))
                    .put("ssh_public_key", state.user().sshKey().orElse(""));
        }
        return result.fields();
    }
}

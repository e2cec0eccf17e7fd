package dev.rappel.modules.account;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.PlannedAccount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, changes or removes a user. */
public final class UserModule implements Remover<UserArguments, UserModule.User> {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SSH_PUBLIC_KEY = "ssh_public_key";

    /** The result fields that are unknown until the user exists on the host. */
    private static final Set<String> UNKNOWN_UNTIL_APPLIED =
            Set.of("uid", "group", "home", "shell", "ssh_key_file", SSH_PUBLIC_KEY);

    /**
     * The observed state of a user.
     *
     * @param entry empty if the user does not exist
     * @param groups the user's supplementary groups
     * @param missing requested groups that do not exist
     * @param home whether the home directory exists
     * @param password whether the current password hash is the requested one
     * @param sshKey the public key, if the requested key file exists
     * @param sshDirectory whether the key file's directory exists
     * @param sharedGroup the default primary group of a new user; empty if it is named after the
     *     user
     * @param namesakeGid the GID of the group that has the user's name
     */
    public record User(
            boolean root,
            Optional<Entry> entry,
            Set<String> groups,
            Set<String> missing,
            boolean home,
            boolean password,
            Optional<String> sshKey,
            boolean sshDirectory,
            Optional<String> sharedGroup,
            Optional<String> namesakeGid) {}

    /** The user's {@code /etc/passwd} entry, plus the name of the primary group. */
    public record Entry(long uid, String gid, String group, String comment, String home, String shell) {}

    public static final ModuleSpec<UserArguments> SPEC = ModuleSpec.of("user", UserArguments.class, """
        Creates, changes or removes a local user. For an existing user, only the \
        attributes that the task specifies are changed.\
        """, """
        - name: Create the application user
          user:
            name: app
            groups: [adm]
            append: true
            shell: /usr/sbin/nologin
            system: true
          become: true
        """)
            .results(
                    Outputs.text("name", "The user's name."),
                    Outputs.integer("uid", "The UID; -1 if the user does not exist."),
                    Outputs.integer("group", "The GID of the primary group; -1 if the user does not exist."),
                    Outputs.text("home", "The user's home directory."),
                    Outputs.text("shell", "The user's login shell."),
                    Outputs.text("ssh_key_file", "The path of the key; empty without `generate_ssh_key`."),
                    Outputs.text(SSH_PUBLIC_KEY, "The public key; empty without `generate_ssh_key`."));

    private static final String SCRIPT = ScriptFactory.text(UserModule.class, "user.sh");
    private static final String GENERATE_KEY =
            SCRIPT + BackupScripts.FUNCTIONS + ScriptFactory.text(UserModule.class, "note-key.sh");

    @Override
    public ModuleSpec<UserArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<User> observe(ModuleCall<UserArguments> call) {
        return new ObservationMethod.Scripted<>(query(call.args()), UserModule::read);
    }

    private static Script query(UserArguments args) {
        Stream<Value> words = Stream.of(
                new Value.Text("look"),
                new Value.Text(args.name()),
                hash(args),
                new Value.Text(args.home().orElse("")),
                new Value.Text(args.sshKey().generateSshKey() ? args.sshKey().file() : ""));
        Stream<Value> groups = Stream.concat(
                        args.group().stream(), args.groups().stream().flatMap(List::stream))
                .map(Value.Text::new);
        Script script = Script.of(SCRIPT, TIMEOUT, Stream.concat(words, groups).toArray(Value[]::new));
        return script.withImpact(Script.Impact.NONE);
    }

    private static Value hash(UserArguments args) {
        return args.password().<Value>map(hash -> hash).orElse(new Value.Text(""));
    }

    private static User read(ScriptResult reply) throws Failure {
        Map<String, String> output = ScriptFactory.parseOutput(reply, "cannot list the host's users");
        String[] entry = output.getOrDefault("passwd", "").split(":", 7);
        return new User(
                output.getOrDefault("me", "").equals("0"),
                entry.length < 7
                        ? Optional.empty()
                        : Optional.of(new Entry(
                                Long.parseLong(entry[2]),
                                entry[3],
                                output.getOrDefault("group", ""),
                                entry[4],
                                entry[5],
                                entry[6])),
                names(output, "in:"),
                names(output, "missing:"),
                output.containsKey("home"),
                output.containsKey("password"),
                Optional.ofNullable(output.get("key")),
                output.containsKey("ssh"),
                Optional.ofNullable(output.get("shared_group")),
                Optional.ofNullable(output.get("namesake")).filter(gid -> !gid.isEmpty()));
    }

    private static Set<String> names(Map<String, String> output, String kind) {
        return output.keySet().stream()
                .filter(name -> name.startsWith(kind))
                .map(name -> name.substring(kind.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Predicts the user's state, treating groups that earlier tasks will create as existing. */
    @Override
    public User predict(User observed, ModuleCall<UserArguments> call, List<Act> earlier) {
        Set<String> created = earlier.stream()
                .flatMap(act -> act.effects(GroupModule.GroupCreated.class))
                .map(GroupModule.GroupCreated::name)
                .collect(Collectors.toSet());
        Set<String> missing = new TreeSet<>(observed.missing());
        missing.removeAll(created);
        return new User(
                observed.root(),
                observed.entry(),
                observed.groups(),
                missing,
                observed.home(),
                observed.password(),
                observed.sshKey(),
                observed.sshDirectory(),
                observed.sharedGroup().filter(_ -> !created.contains(call.args().name())),
                observed.namesakeGid());
    }

    /**
     * Creating a user affects later tasks: those that assign files to the user cannot be planned until the account
     * exists.
     */
    @Override
    public boolean changesAnything(ModuleCall<UserArguments> call, List<Act> acts) {
        return acts.getFirst().kind() == Act.Kind.CREATE;
    }

    @Override
    public List<String> removals(ModuleCall<UserArguments> call) {
        return removals(call.args().state(), call.args().name(), call.args().remove());
    }

    @Override
    public Change<User> diff(User state, ModuleCall<UserArguments> call) {
        return diff(state, call.args(), Extras.NONE);
    }

    /**
     * What Ansible's module adds to the native one.
     *
     * @param options more options for {@code useradd}, {@code usermod} or {@code userdel}, whichever runs
     * @param home the skeleton and the umask of a new home directory; empty for the host's defaults
     * @param acts the acts that follow the others
     */
    public record Extras(List<String> options, List<String> home, List<Act> acts) {
        static final Extras NONE = new Extras(List.of(), List.of(), List.of());
    }

    public static Change<User> diff(User state, UserArguments args, Extras extras) {
        boolean wanted = args.state() == GroupArguments.State.PRESENT;
        List<Act> acts = wanted
                ? present(state, args, extras)
                : state.entry().stream()
                        .map(entry -> removal(entry, args, extras))
                        .toList();
        if (acts.isEmpty()) {
            return new Change.None<>();
        }
        if (!state.root()) {
            return ScriptFactory.onlyRoot(GroupModule.ROOT);
        }
        if (wanted && !state.missing().isEmpty()) {
            return new Change.Blocked<>(
                    "missing group " + String.join(", ", state.missing()) + " on the host",
                    "create it in an earlier task: `group: {name: …}`",
                    Change.Lifted.BY_ACTS);
        }
        return new Change.Some<>(acts, state, UNKNOWN_UNTIL_APPLIED);
    }

    public static List<String> removals(GroupArguments.State state, String name, boolean withHome) {
        return state == GroupArguments.State.ABSENT
                ? List.of("user " + name + (withHome ? " with its home directory" : ""))
                : List.of();
    }

    private static Act removal(Entry entry, UserArguments args, Extras extras) {
        return act(
                Act.Kind.REMOVE,
                args,
                "uid " + entry.uid() + (args.remove() ? ", with " + entry.home() : ""),
                List.of(step(
                        args,
                        args.remove() ? "remove-all" : "remove",
                        extras.options().toArray(String[]::new))));
    }

    private static Act act(Act.Kind kind, UserArguments args, String what, List<Step> steps) {
        return Act.quiet(kind, "user " + args.name(), what, steps.toArray(Step[]::new));
    }

    public static Step step(UserArguments args, String what, String... additional) {
        return ScriptFactory.step(
                SCRIPT,
                Stream.concat(Stream.of(what, args.name()), Stream.of(additional))
                        .toArray(String[]::new));
    }

    private static List<Act> present(User state, UserArguments args, Extras extras) {
        Optional<Entry> now = state.entry();
        Options options = new Options();
        options.add("-u", "uid", now.map(e -> "" + e.uid()), args.uid().map(n -> "" + n));
        options.add("-c", "comment", now.map(Entry::comment), args.comment());
        options.add("-d", "home", now.map(Entry::home), args.home());
        options.add("-s", "shell", now.map(Entry::shell), args.shell());
        Set<String> groups = new TreeSet<>(args.groups().orElse(List.of()));
        if (args.append() || args.groups().isEmpty()) {
            groups.addAll(state.groups());
        }
        options.add(
                "-G", "groups", Optional.of(String.join(",", state.groups())), Optional.of(String.join(",", groups)));
        List<Step> steps = new ArrayList<>();
        if (now.isEmpty()) {
            options.words.addFirst(args.group().orElse(""));
            if (args.home().isEmpty()) {
                options.words.addAll(List.of("-d", home(state, args)));
            }
            if (args.system()) {
                options.words.add("-r");
            }
            options.words.addAll(extras.options());
            steps.add(step(args, "new", options.words.toArray(String[]::new)));
            args.group().ifPresent(group -> options.texts.add("group " + group));
        } else {
            options.add("-g", "group", now.map(Entry::group), args.group());
            if (!options.words.isEmpty()) {
                options.words.addAll(extras.options());
                steps.add(step(args, "change", options.words.toArray(String[]::new)));
            }
        }
        if (args.password().isPresent() && (now.isEmpty() || (args.updatesPassword() && !state.password()))) {
            options.texts.add("password");
            steps.add(new Step.Run(
                    Script.of(SCRIPT, TIMEOUT, new Value.Text("password"), new Value.Text(args.name()), hash(args))));
        }
        List<Act> acts = new ArrayList<>();
        if (now.isEmpty()) {
            options.texts.addFirst("new");
        }
        if (!steps.isEmpty()) {
            Act.Kind kind = now.isEmpty() ? Act.Kind.CREATE : Act.Kind.CHANGE;
            acts.add(act(kind, args, String.join("\n", options.texts), steps)
                    .withEffects(
                            now.isEmpty() ? createdAccounts(state, args) : changedAttributes(state, args, groups)));
        }
        String home = home(state, args);
        String ownership = args.name() + ":" + primaryGroup(state, args);
        if (args.createHome() && !state.home()) {
            String[] parameters =
                    Stream.concat(Stream.of(home), extras.home().stream()).toArray(String[]::new);
            acts.add(Act.quiet(Act.Kind.CREATE, home, "new, " + ownership, step(args, "home", parameters)));
        }
        SshKeyGenerationArguments key = args.sshKey();
        if (key.generateSshKey() && state.sshKey().isEmpty()) {
            Step made = ScriptFactory.step(
                    GENERATE_KEY,
                    "key",
                    args.name(),
                    key.in(home),
                    key.sshKeyType().word(),
                    key.sshKeyBits().map(bits -> "" + bits).orElse(""),
                    key.sshKeyComment().orElse(""));
            acts.add(Act.quiet(Act.Kind.CREATE, key.in(home), "new, 0600, " + ownership, made));
        }
        acts.addAll(extras.acts());
        return acts;
    }

    private static List<AttributeChange> changedAttributes(User state, UserArguments args, Set<String> groups) {
        Entry now = state.entry().orElseThrow();
        return Stream.concat(
                        Stream.of(
                                        args.uid().map(uid -> new AttributeChange("uid", "" + now.uid(), "" + uid)),
                                        args.group()
                                                .map(group -> new AttributeChange(
                                                        "gid", now.group().isEmpty() ? now.gid() : now.group(), group)),
                                        args.comment().map(text -> new AttributeChange("comment", now.comment(), text)),
                                        args.home().map(home -> new AttributeChange("home", now.home(), home)),
                                        args.shell().map(shell -> new AttributeChange("shell", now.shell(), shell)))
                                .flatMap(Optional::stream)
                                .filter(change -> !change.before().equals(change.after())),
                        AttributeChange.ofGroups(state.groups(), groups))
                .toList();
    }

    private static List<PlannedAccount> createdAccounts(User state, UserArguments args) {
        PlannedAccount user = new PlannedAccount(PlannedAccount.Kind.USER, args.name(), args.uid());
        return args.group().isEmpty() && state.sharedGroup().isEmpty()
                ? List.of(user, new PlannedAccount(PlannedAccount.Kind.GROUP, args.name(), Optional.empty()))
                : List.of(user);
    }

    /** The user's primary group once the task is done. */
    private static String primaryGroup(User state, UserArguments args) {
        return args.group()
                .or(() -> state.entry().map(entry -> entry.group().isEmpty() ? entry.gid() : entry.group()))
                .or(state::sharedGroup)
                .orElse(args.name());
    }

    private static String home(User state, UserArguments args) {
        return args.home()
                .or(() -> state.entry().map(Entry::home))
                .map(UserArguments::stripTrailingSlashes)
                .orElse("/home/" + args.name());
    }

    /** The options for {@code useradd} or {@code usermod}, with their descriptions for the plan. */
    private static final class Options {
        private final List<String> words = new ArrayList<>();
        private final List<String> texts = new ArrayList<>();

        void add(String option, String name, Optional<String> now, Optional<String> wanted) {
            if (wanted.isPresent() && !wanted.equals(now)) {
                words.addAll(List.of(option, wanted.get()));
                texts.add(now.filter(old -> !old.isEmpty())
                        .map(old -> name + " " + old + " → " + wanted.get())
                        .orElse(name + " " + wanted.get()));
            }
        }
    }

    @Override
    public Undo undo(User before, ModuleCall<UserArguments> call, Change.Some<User> change) {
        UserArguments args = call.args();
        if (args.state() == GroupArguments.State.ABSENT && args.remove()) {
            return new Undo.Impossible("the user's files are deleted");
        }
        return new UserUndo(before, args, change.acts()).undo();
    }

    @Override
    public Value.MapValue result(User state, ModuleCall<UserArguments> call) {
        String home = state.entry().map(Entry::home).orElse("");
        SshKeyGenerationArguments key = call.args().sshKey();
        return new ResultBuilder()
                .put("name", call.args().name())
                .put("uid", state.entry().map(Entry::uid).orElse(-1L))
                .put("group", state.entry().map(e -> Long.parseLong(e.gid())).orElse(-1L))
                .put("home", home)
                .put("shell", state.entry().map(Entry::shell).orElse(""))
                .put("ssh_key_file", state.sshKey().map(_ -> key.in(home)).orElse(""))
                .put(SSH_PUBLIC_KEY, state.sshKey().orElse(""))
                .fields();
    }
}

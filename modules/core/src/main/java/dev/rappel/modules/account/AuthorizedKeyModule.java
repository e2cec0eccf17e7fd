package dev.rappel.modules.account;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.config.ConfigChange;
import dev.rappel.modules.config.ConfigFile;
import dev.rappel.modules.config.ConfigModule;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathUndo;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds or removes SSH public keys in a user's {@code authorized_keys}. */
public final class AuthorizedKeyModule
        extends ConfigModule<AuthorizedKeyArguments, Optional<AuthorizedKeyModule.KeyFile>> {
    private static final String QUERY = ScriptFactory.text(AuthorizedKeyModule.class, "authorized-key.sh");

    /**
     * The file of a user who exists.
     *
     * @param wantedDirectory the permissions that {@code manage_dir} gives to the file's directory
     * @param homeMissing whether the file would be in a home directory that does not exist
     * @param linked whether the file is reached through a link that the user may control
     */
    public record KeyFile(
            ConfigFile file,
            ConfigFile directory,
            PathEntry.Owned wantedDirectory,
            boolean homeMissing,
            boolean linked) {}

    public static final ModuleSpec<AuthorizedKeyArguments> SPEC =
            ModuleSpec.of("authorized_key", AuthorizedKeyArguments.class, """
        Adds SSH public keys to a user's `authorized_keys`, or removes them. A changed file gets the user as its \
        owner and mode 0600.\
        """, """
        - name: Authorize the deploy key
          authorized_key:
            user: deploy
            key: ssh-ed25519 AAAAC3Nza ops@example.com
          become: true
        """);

    @Override
    public ModuleSpec<AuthorizedKeyArguments> spec() {
        return SPEC;
    }

    @Override
    protected Optional<KeyFile> read(HostAccess host, ModuleCall<AuthorizedKeyArguments> call)
            throws Failure, InterruptedException {
        AuthorizedKeyArguments args = call.args();
        Map<String, String> output = ScriptFactory.parseOutput(
                host.run(ScriptFactory.reading(QUERY, args.user(), args.path().orElse(""))),
                "cannot list the host's users");
        String path = output.get("file");
        if (path == null) {
            return Optional.empty();
        }
        PathEntry.Owned owned = new PathEntry.Owned(
                Long.parseLong(output.getOrDefault("uid", "")),
                Long.parseLong(output.getOrDefault("gid", "")),
                args.user(),
                output.getOrDefault("group", ""),
                0700);
        ConfigFile file = ConfigFile.observe(
                host,
                path,
                new FileOwnership(
                        Optional.of(args.user()), Optional.of("" + owned.gid()), Optional.of(new FileMode(0600))));
        return Optional.of(new KeyFile(
                file,
                ConfigFile.observe(host, file.path().parent().text()),
                owned,
                args.path().isEmpty() && !output.containsKey("home"),
                output.containsKey("link")));
    }

    @Override
    public Optional<KeyFile> predict(
            Optional<KeyFile> observed, ModuleCall<AuthorizedKeyArguments> call, List<Act> earlier) {
        // The user's home directory and IDs are not known until that task has run.
        if (call.done().isEmpty()
                && earlier.stream()
                        .anyMatch(act ->
                                act.subject().equals("user " + call.args().user()))) {
            return Optional.empty();
        }
        return observed.map(keys -> new KeyFile(
                keys.file().after(earlier),
                keys.directory().after(earlier),
                keys.wantedDirectory(),
                keys.homeMissing(),
                keys.linked()));
    }

    @Override
    protected void plan(Optional<KeyFile> state, ModuleCall<AuthorizedKeyArguments> call, ConfigChange change) {
        AuthorizedKeyArguments args = call.args();
        if (state.isEmpty()) {
            change.block(
                    "user `" + args.user() + "` does not exist on the host",
                    "create the user first, or correct `user`",
                    Change.Lifted.BY_ACTS);
            return;
        }
        KeyFile keys = state.get();
        ConfigFile file = keys.file();
        change.outcome()
                .put("user", args.user())
                .put("key", call.text("key", args.key()))
                .put("state", args.state().word())
                .put("keyfile", file.path().text())
                .put("exclusive", args.exclusive())
                .put("manage_dir", args.manageDir());
        String text = args.edit(file.text());
        if (!change.requireReadable(file) || text.equals(file.text())) {
            return;
        }
        if (keys.linked() && !args.follow()) {
            change.block(
                    file.path().text() + " is reached through a symbolic link",
                    "check the link, then set `follow: true`",
                    Change.Lifted.BY_ACTS);
        }
        if (keys.homeMissing() && args.manageDir()) {
            change.block(
                    "the home directory of " + args.user() + " does not exist",
                    "create it in an earlier task",
                    Change.Lifted.BY_ACTS);
        }
        PathEntry.Owned wanted = keys.wantedDirectory();
        HostPath directory =
                keys.directory().state().place().orElse(keys.directory().path());
        if (args.manageDir()
                && keys.directory().state().at() instanceof PathEntry.Directory(PathEntry.Owned now)
                && !(now.ids().equals(wanted.ids()) && now.mode() == wanted.mode())) {
            change.add(
                    Act.quiet(
                                    Act.Kind.CHANGE,
                                    directory.text(),
                                    FileOwnership.describe(now) + " → " + FileOwnership.describe(wanted),
                                    PathChangeSteps.setPermissions(directory, wanted))
                            .withEffects(List.of(new FileEffect.PermissionsSet(directory, wanted))),
                    PathUndo.ofPermissions(directory, now, wanted, List.of()));
        }
        change.createParent(file, args.manageDir() ? wanted : file.state().own(0755));
        change.write(file, call.text("key", text));
    }
}

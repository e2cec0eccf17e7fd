package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.config.ConfigChange;
import dev.rappel.modules.config.ConfigFile;
import dev.rappel.modules.config.ConfigModule;
import dev.rappel.modules.config.Presence;
import dev.rappel.modules.file.path.PathEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Writes or removes a source file in apt's deb822 format, with its signing key. */
public final class Deb822RepositoryModule extends ConfigModule<Deb822Arguments, Deb822RepositoryModule.Repository>
        implements Remover<Deb822Arguments, Deb822RepositoryModule.Repository> {
    /**
     * The observed repository.
     *
     * @param keyFiles the file for the downloaded key, or all that a removal deletes
     * @param key what the URL in {@code signed_by} serves
     */
    public record Repository(ConfigFile file, List<ConfigFile> keyFiles, Optional<SigningKey> key) {}

    public static final ModuleSpec<Deb822Arguments> SPEC =
            ModuleSpec.of("deb822_repository", Deb822Arguments.class, """
        Writes or removes `/etc/apt/sources.list.d/NAME.sources`. It does not refresh the package lists. A key \
        that is given by its URL is downloaded by the host on every run, and replaced if it has changed.\
        """, """
        - name: Add the vendor's repository
          deb822_repository:
            name: example
            uris: ["https://apt.example.com/debian"]
            suites: [bookworm]
            components: [main]
            signed_by: https://apt.example.com/key.asc
          become: true
        """);

    @Override
    public ModuleSpec<Deb822Arguments> spec() {
        return SPEC;
    }

    @Override
    protected Repository read(HostAccess host, ModuleCall<Deb822Arguments> call) throws Failure, InterruptedException {
        Deb822Arguments args = call.args();
        ConfigFile file = ConfigFile.observe(host, args.path(), ConfigFile.mode(args.mode()));
        if (args.state() == Presence.ABSENT) {
            return new Repository(
                    file,
                    List.of(
                            ConfigFile.observe(host, args.keyPath(true)),
                            ConfigFile.observe(host, args.keyPath(false))),
                    Optional.empty());
        }
        if (args.keyUrl().isEmpty()) {
            return new Repository(file, List.of(), Optional.empty());
        }
        ScriptResult reply = host.run(AptScripts.operation(
                        call.texts("environment", args.environment()),
                        args.deadline(),
                        new Value.Text("download"),
                        call.text("signed_by", args.keyUrl().get()))
                .withImpact(Script.Impact.NONE));
        if (!reply.ok() || reply.out().isBlank()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot download the signing key")
                    .why(reply.err().lines().findFirst().orElse("the URL serves an empty file"))
                    .help("check that the host can reach the URL in `signed_by`");
        }
        SigningKey key = new SigningKey(reply.out().strip());
        return new Repository(
                file,
                List.of(ConfigFile.observe(host, args.keyPath(key.isArmored()), ConfigFile.mode(new FileMode(0644)))),
                Optional.of(key));
    }

    @Override
    public Repository predict(Repository observed, ModuleCall<Deb822Arguments> call, List<Act> earlier) {
        return new Repository(
                observed.file().after(earlier),
                observed.keyFiles().stream().map(file -> file.after(earlier)).toList(),
                observed.key());
    }

    @Override
    public List<String> removals(ModuleCall<Deb822Arguments> call) {
        return call.args().state() == Presence.ABSENT ? List.of(call.args().path() + " and its key") : List.of();
    }

    @Override
    protected void plan(Repository state, ModuleCall<Deb822Arguments> call, ConfigChange change) {
        Deb822Arguments args = call.args();
        Value repo = new Value.Nothing();
        if (args.state() == Presence.ABSENT) {
            change.remove(state.file());
            state.keyFiles().forEach(change::remove);
        }
        Optional<String> keyFile = state.keyFiles().reversed().stream()
                .findFirst()
                .map(file -> file.path().text());
        if (args.state() == Presence.PRESENT) {
            state.key().ifPresent(key -> {
                ConfigFile file = state.keyFiles().getFirst();
                change.createParent(file, file.state().own(0755));
                change.write(file, key);
            });
            String stanza = args.stanza(keyFile.or(args::signedBy));
            repo = SourceList.content(call, stanza);
            change.write(state.file(), repo);
            PathEntry.Owned owned = state.file()
                    .state()
                    .at()
                    .permissions()
                    .orElse(state.file().state().own(0));
            change.outcome()
                    .put("state", "file")
                    .put("uid", owned.uid())
                    .put("gid", owned.gid())
                    .put("owner", owned.user())
                    .put("group", owned.group())
                    .put("mode", args.mode().toString())
                    .put("size", stanza.getBytes(StandardCharsets.UTF_8).length);
        }
        change.declare(AptEffect.SOURCES_CHANGED);
        change.requireRoot(state.file().isObservedByRoot(), "change apt's sources");
        change.outcome()
                .put("repo", repo)
                .put("dest", args.path())
                .put(
                        "key_filename",
                        keyFile.or(() -> args.signedBy().filter(key -> key.startsWith("/")))
                                .<Value>map(Value.Text::new)
                                .orElse(new Value.Nothing()));
    }
}

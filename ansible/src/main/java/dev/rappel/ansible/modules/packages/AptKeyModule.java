package dev.rappel.ansible.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.config.ConfigChange;
import dev.rappel.modules.config.ConfigModule;
import dev.rappel.modules.config.Presence;
import dev.rappel.modules.packages.AptEffect;
import dev.rappel.modules.packages.AptScripts;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Ansible's {@code apt_key}, for hosts that still have the deprecated apt-key(8). */
public final class AptKeyModule extends ConfigModule<AptKeyArguments, Optional<AptKeyModule.Keys>>
        implements Remover<AptKeyArguments, Optional<AptKeyModule.Keys>> {
    private static final String SCRIPT = ScriptFactory.text(AptKeyModule.class, "apt-key.sh");
    private static final int LONG_ID_LENGTH = 16;

    /**
     * The keys of a host that has apt-key and gpg.
     *
     * @param id the task's key
     * @param trusted the keys and subkeys in the keyring
     * @param material in base64, the key to add or the one that a rollback would add again
     * @param offered the keys and subkeys in the task's source, if it was read
     */
    public record Keys(
            boolean root,
            boolean hasAgent,
            boolean keyringMissing,
            String id,
            List<Key> trusted,
            String material,
            List<Key> offered) {}

    /** A key or subkey, by its long ID. */
    public record Key(String id, boolean primary, boolean expired) {
        /** Parses the output of {@code gpg --with-colons}. */
        public static List<Key> parse(String output) {
            return output.lines()
                    .map(line -> line.split(":", -1))
                    .filter(fields -> fields.length > 4 && fields[0].matches("pub|sub"))
                    .map(fields -> new Key(fields[4], fields[0].equals("pub"), fields[1].equals("e")))
                    .toList();
        }

        public boolean isValidAs(String wanted) {
            return !expired && (id.endsWith(wanted) || wanted.endsWith(id));
        }
    }

    public static final ModuleSpec<AptKeyArguments> SPEC =
            ModuleSpec.of("ansible.builtin.apt_key", AptKeyArguments.class, """
        Adds a key to apt's trusted keys, or removes it.\
        """, """
        - apt_key: {url: "https://apt.example.com/key.asc"}
        """);

    @Override
    public ModuleSpec<AptKeyArguments> spec() {
        return SPEC;
    }

    @Override
    protected Optional<Keys> read(HostAccess host, ModuleCall<AptKeyArguments> call)
            throws Failure, InterruptedException {
        AptKeyArguments args = call.args();
        String keyring = args.keyring().orElse("");
        String listing = output(host, ScriptFactory.reading(SCRIPT, "list", keyring));
        Map<String, String> flags = NameValueParser.pairs(listing.lines().toList());
        if (flags.containsKey("unavailable")) {
            return Optional.empty();
        }
        List<Key> trusted = Key.parse(listing);
        boolean wanted = args.state() == Presence.PRESENT;
        String material = "";
        List<Key> offered = List.of();
        if (args.id().isEmpty() || (wanted && !has(trusted, args.id().get()))) {
            material = source(host, call);
            offered = Key.parse(output(host, ScriptFactory.reading(SCRIPT, "show", "", material)));
        }
        String id = args.id().orElse(offered.isEmpty() ? "" : offered.getFirst().id());
        if (id.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the key").why("the source contains no OpenPGP key");
        }
        if (!wanted && has(trusted, id)) {
            material = output(host, ScriptFactory.reading(SCRIPT, "export", keyring, id));
        }
        return Optional.of(new Keys(
                flags.getOrDefault("me", "").equals("0"),
                flags.containsKey("agent"),
                flags.containsKey("missing"),
                id,
                trusted,
                material,
                offered));
    }

    private static String source(HostAccess host, ModuleCall<AptKeyArguments> call)
            throws Failure, InterruptedException {
        AptKeyArguments args = call.args();
        if (args.data().isPresent()) {
            return Base64.getEncoder().encodeToString(args.data().get().getBytes(StandardCharsets.UTF_8));
        }
        if (args.file().isPresent()) {
            return output(
                    host,
                    ScriptFactory.reading("base64 -w 0 < \"$1\"", args.file().get()));
        }
        String url = args.url()
                .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, "cannot add the key")
                        .why("the host does not have it, and the task has no source")
                        .help("set `url`, `data` or `file`"));
        return output(
                host,
                AptScripts.operation(
                                call.texts("environment", args.environment()),
                                args.deadline(),
                                new Value.Text("download"),
                                call.text("url", url))
                        .withImpact(Script.Impact.NONE));
    }

    private static String output(HostAccess host, Script script) throws Failure, InterruptedException {
        ScriptResult reply = host.run(script);
        if (!reply.ok()) {
            throw StepRunner.failure("cannot read the keys", reply);
        }
        return reply.out().strip();
    }

    private static boolean has(List<Key> keys, String id) {
        return keys.stream().anyMatch(key -> key.isValidAs(id));
    }

    @Override
    public List<String> removals(ModuleCall<AptKeyArguments> call) {
        return call.args().state() == Presence.ABSENT
                ? List.of("apt key " + call.args().id().orElse("of the given source"))
                : List.of();
    }

    @Override
    protected void plan(Optional<Keys> state, ModuleCall<AptKeyArguments> call, ConfigChange change) {
        if (state.isEmpty()) {
            change.block(
                    "this host lacks apt-key or gpg",
                    "install `gnupg` in an earlier task, or use `deb822_repository` with `signed_by`",
                    Change.Lifted.BY_PROGRAMS);
            return;
        }
        Keys keys = state.get();
        String id = keys.id();
        String keyring = call.args().keyring().orElse("");
        change.outcome()
                .put("id", id)
                .put("key_id", id)
                .put("short_id", id.substring(id.length() - LONG_ID_LENGTH / 2))
                .put("fp", id.substring(Math.max(0, id.length() - LONG_ID_LENGTH)))
                .put(
                        "before",
                        keys.trusted().stream()
                                .filter(key -> !key.expired())
                                .map(Key::id)
                                .toList());
        boolean wanted = call.args().state() == Presence.PRESENT;
        if (has(keys.trusted(), id) == wanted) {
            return;
        }
        if (!keys.hasAgent()) {
            change.block(
                    "apt-key cannot import keys without gpg-agent",
                    "install `gnupg` in an earlier task",
                    Change.Lifted.BY_PROGRAMS);
        }
        Step add = ScriptFactory.step(SCRIPT, "add", keyring, keys.material());
        if (!wanted) {
            change.add(
                    Act.quiet(
                            Act.Kind.REMOVE,
                            "apt key " + id,
                            "trusted",
                            ScriptFactory.step(SCRIPT, "delete", keyring, id)),
                    add);
        } else if (!has(keys.offered(), id)) {
            change.block("the source has no unexpired key " + id, "correct `id` or the source", Change.Lifted.BY_ACTS);
        } else {
            List<String> added = keys.offered().stream()
                    .filter(Key::primary)
                    .map(Key::id)
                    .filter(one ->
                            keys.trusted().stream().noneMatch(key -> key.id().equals(one)))
                    .toList();
            change.add(
                    Act.quiet(Act.Kind.CREATE, "apt key " + id, ("trust " + String.join(", ", added)).strip(), add),
                    added.stream()
                            .map(one -> ScriptFactory.step(SCRIPT, "delete", keyring, one))
                            .toArray(Step[]::new));
            if (keys.keyringMissing()) {
                change.afterUndo(ScriptFactory.step(SCRIPT, "remove-empty", keyring));
            }
        }
        change.declare(AptEffect.SOURCES_CHANGED);
        change.requireRoot(keys.root(), "change apt's keys");
    }
}

package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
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
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.config.ConfigChange;
import dev.rappel.modules.config.ConfigFile;
import dev.rappel.modules.config.ConfigModule;
import dev.rappel.modules.config.Presence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Adds or removes a source in apt's one-line format. */
public final class AptRepositoryModule extends ConfigModule<AptRepositoryArguments, AptRepositoryModule.Sources>
        implements Remover<AptRepositoryArguments, AptRepositoryModule.Sources> {
    /**
     * The observed sources.
     *
     * @param files the files that may mention the source, and last the one to which it would be added
     * @param refreshPending whether an interrupted task has changed the sources without refreshing the lists
     */
    public record Sources(List<ConfigFile> files, boolean refreshPending) {}

    public static final ModuleSpec<AptRepositoryArguments> SPEC =
            ModuleSpec.of("apt_repository", AptRepositoryArguments.class, """
        Adds a source to apt's `.list` files, or removes it from them. A source that is commented out is enabled \
        in place, and a file whose last line is removed is deleted.\
        """, """
        - name: Add the backports
          apt_repository:
            repo: deb http://deb.debian.org/debian bookworm-backports main
            filename: backports
          become: true
        """);

    @Override
    public ModuleSpec<AptRepositoryArguments> spec() {
        return SPEC;
    }

    private static Script script(ModuleCall<AptRepositoryArguments> call, Value... parameters) {
        return AptScripts.operation(
                call.texts("environment", call.args().environment()),
                call.args().deadline(),
                parameters);
    }

    private static Script script(ModuleCall<AptRepositoryArguments> call, String... parameters) {
        return script(call, ScriptFactory.values(Stream.of(parameters)));
    }

    @Override
    protected Sources read(HostAccess host, ModuleCall<AptRepositoryArguments> call)
            throws Failure, InterruptedException {
        AptRepositoryArguments args = call.args();
        if (args.repo().startsWith("ppa:")) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot change apt's sources")
                    .why("`ppa:` is not supported")
                    .help("give the PPA's URL and key to `deb822_repository`");
        }
        ScriptResult reply = host.run(script(call, new Value.Text("sources"), call.text("repo", args.uri()))
                .withImpact(Script.Impact.NONE));
        if (!reply.ok()) {
            throw StepRunner.failure("cannot read apt's sources", reply);
        }
        List<ConfigFile> files = new ArrayList<>();
        for (String line : reply.out().lines().toList()) {
            if (line.startsWith("/") && !line.equals(args.path())) {
                files.add(ConfigFile.observe(host, line));
            }
        }
        files.add(ConfigFile.observe(host, args.path()));
        return new Sources(files, reply.out().lines().anyMatch("pending"::equals));
    }

    @Override
    public Sources predict(Sources observed, ModuleCall<AptRepositoryArguments> call, List<Act> earlier) {
        return new Sources(
                observed.files().stream().map(file -> file.after(earlier)).toList(), observed.refreshPending());
    }

    /** Later tasks may install other packages than were planned. */
    @Override
    public boolean changesAnything(ModuleCall<AptRepositoryArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public List<String> removals(ModuleCall<AptRepositoryArguments> call) {
        return call.args().state() == Presence.ABSENT
                ? List.of("apt repository " + call.args().source())
                : List.of();
    }

    @Override
    protected void plan(Sources state, ModuleCall<AptRepositoryArguments> call, ConfigChange change) {
        AptRepositoryArguments args = call.args();
        if (!state.files().stream().allMatch(change::requireReadable)) {
            return;
        }
        String source = args.source();
        List<String> added = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        boolean wanted = args.state() == Presence.PRESENT;
        if (wanted && state.files().stream().noneMatch(file -> new SourceList(file.text()).mentions(source))) {
            ConfigFile file = state.files().getLast();
            change.createParent(file, file.state().own(0755));
            change.write(
                    args.mode().map(mode -> file.with(ConfigFile.mode(mode))).orElse(file),
                    SourceList.content(call, new SourceList(file.text()).append(source)));
            if (file.text().isEmpty()) {
                added.add(file.path().text());
            }
        }
        for (ConfigFile file : state.files()) {
            SourceList list = new SourceList(file.text());
            String text = wanted ? list.enable(source) : list.remove(source);
            if (text.isEmpty() && !file.text().isEmpty()) {
                change.remove(file);
                removed.add(file.path().text());
            } else if (!text.equals(file.text())) {
                change.write(file, SourceList.content(call, text));
            }
        }
        boolean changed = !change.isEmpty();
        change.outcome()
                .put("changed", changed)
                .put("repo", SourceList.content(call, args.repo()))
                .put("state", args.state().word())
                .put("sources_added", added)
                .put("sources_removed", removed);
        change.declare(AptEffect.SOURCES_CHANGED);
        if (args.updateCache() && (changed || state.refreshPending())) {
            if (changed) {
                change.beginWith(
                        new Step.Run(script(call, "request-refresh")),
                        SecretEnvironment.withoutSecrets(new Step.Run(script(call, "cancel-refresh"))));
            }
            change.addOrRevert(AptModule.refresh(script(
                            call, "refresh", "" + args.updateCacheRetries(), "" + args.updateCacheRetryMaxDelay()))
                    .withEffects(List.of(AptEffect.LISTS_REFRESHED)));
        }
        change.requireRoot(state.files().getLast().isObservedByRoot(), "change apt's sources");
    }
}

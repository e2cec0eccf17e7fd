package dev.rappel.modules.system;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Remover;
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
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Enables or disables locales in {@code /etc/locale.gen} and generates them. */
public final class LocaleGenModule extends ConfigModule<LocaleGenArguments, LocaleGenModule.Locales>
        implements Remover<LocaleGenArguments, LocaleGenModule.Locales> {
    private static final String FILE = "/etc/locale.gen";

    /**
     * The observed locales.
     *
     * @param generated the normalized names of the available locales
     */
    public record Locales(ConfigFile file, Set<String> generated) {}

    /** Records that a planned act generates or removes these locales. */
    private record Generated(List<String> names, Presence state) implements Effect {}

    public static final ModuleSpec<LocaleGenArguments> SPEC =
            ModuleSpec.of("locale_gen", LocaleGenArguments.class, """
        Enables or disables locales in `/etc/locale.gen` and runs `locale-gen`. A locale that is already \
        available is left alone.\
        """, """
        - name: Generate the database's locale
          locale_gen:
            name: [en_US.UTF-8]
          become: true
        """);

    @Override
    public ModuleSpec<LocaleGenArguments> spec() {
        return SPEC;
    }

    @Override
    protected Locales read(HostAccess host, ModuleCall<LocaleGenArguments> call) throws Failure, InterruptedException {
        ScriptResult reply = host.run(ScriptFactory.reading("locale -a"));
        if (!reply.ok()) {
            throw StepRunner.failure("cannot list the host's locales", reply);
        }
        return new Locales(
                ConfigFile.observe(host, FILE),
                reply.out().lines().map(LocaleGenModule::normalize).collect(Collectors.toSet()));
    }

    /** Spells the codeset as {@code locale -a} does: {@code en_US.UTF-8} becomes {@code en_US.utf8}. */
    static String normalize(String name) {
        return Pattern.compile("\\.[^@]+")
                .matcher(name)
                .replaceFirst(codeset -> Matcher.quoteReplacement(
                        codeset.group().toLowerCase(Locale.ROOT).replace("-", "")));
    }

    @Override
    public Locales predict(Locales observed, ModuleCall<LocaleGenArguments> call, List<Act> earlier) {
        Set<String> generated = new HashSet<>(observed.generated());
        earlier.stream().flatMap(act -> act.effects(Generated.class)).forEachOrdered(effect -> {
            if (effect.state() == Presence.PRESENT) {
                generated.addAll(effect.names());
            } else {
                effect.names().forEach(generated::remove);
            }
        });
        return new Locales(observed.file().after(earlier), generated);
    }

    @Override
    public List<String> removals(ModuleCall<LocaleGenArguments> call) {
        return call.args().state() == Presence.ABSENT
                ? List.of("locales " + String.join(", ", call.args().name()))
                : List.of();
    }

    @Override
    protected void plan(Locales state, ModuleCall<LocaleGenArguments> call, ConfigChange change) {
        LocaleGenArguments args = call.args();
        change.outcome().put("name", args.name()).put("mechanism", "glibc").put("ubuntu_mode", false);
        if (!state.file().exists()) {
            change.block(
                    FILE + " does not exist",
                    "install the package `locales` in an earlier task",
                    Change.Lifted.BY_PROGRAMS);
            return;
        }
        List<String> names =
                args.name().stream().map(LocaleGenModule::normalize).toList();
        boolean wanted = args.state() == Presence.PRESENT;
        // As in Ansible, a list counts as absent if one of its locales is.
        if (state.generated().containsAll(names) == wanted || !change.requireReadable(state.file())) {
            return;
        }
        String text = state.file().text();
        for (String name : args.name()) {
            Matcher line = Pattern.compile("(?m)^#?[ \\t]*(" + Pattern.quote(name) + " .+)")
                    .matcher(text);
            if (line.find()) {
                text = line.replaceAll(wanted ? "$1" : "# $1");
            } else if (state.generated().contains(normalize(name)) != wanted) {
                change.block(
                        FILE + " does not list " + name,
                        "spell the locale as that file does",
                        Change.Lifted.BY_PROGRAMS);
            }
        }
        Step generate = ScriptFactory.step("locale-gen", args.deadline());
        change.write(state.file(), new Value.Text(text));
        change.add(Act.quiet(
                        wanted ? Act.Kind.CREATE : Act.Kind.REMOVE, "locales", String.join(", ", args.name()), generate)
                .withEffects(List.of(new Generated(names, args.state()))));
        change.afterUndo(generate);
        change.requireRoot(state.file().isObservedByRoot(), "generate locales");
    }
}

package dev.rappel.modules.system;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.config.ConfigChange;
import dev.rappel.modules.config.ConfigFile;
import dev.rappel.modules.config.ConfigModule;
import dev.rappel.modules.config.Presence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads or unloads a kernel module, now and at boot. */
public final class ModprobeModule extends ConfigModule<ModprobeArguments, ModprobeModule.KernelModule>
        implements Remover<ModprobeArguments, ModprobeModule.KernelModule> {
    private static final String QUERY = ScriptFactory.text(ModprobeModule.class, "modprobe.sh");
    private static final String LOAD_DIRECTORY = "/etc/modules-load.d/";
    private static final String OPTIONS_DIRECTORY = "/etc/modprobe.d/";

    /**
     * The observed state.
     *
     * @param files the boot configuration files that mention the module or are named after it, if the task manages them
     */
    public record KernelModule(boolean root, boolean loaded, boolean loadable, List<ConfigFile> files) {}

    public static final ModuleSpec<ModprobeArguments> SPEC =
            ModuleSpec.of("modprobe", ModprobeArguments.class, """
        Loads or unloads a kernel module, and can make the host load it at boot.\
        """, """
        - name: Filter bridged traffic
          modprobe:
            name: br_netfilter
            persistent: present
          become: true
        """);

    @Override
    public ModuleSpec<ModprobeArguments> spec() {
        return SPEC;
    }

    @Override
    protected KernelModule read(HostAccess host, ModuleCall<ModprobeArguments> call)
            throws Failure, InterruptedException {
        String name = call.args().name();
        ScriptResult reply = host.run(ScriptFactory.reading(QUERY, name));
        Map<String, String> output = ScriptFactory.parseOutput(reply, "cannot list the host's kernel modules");
        List<ConfigFile> files = new ArrayList<>();
        if (call.args().persistent() != ModprobeArguments.Persistence.DISABLED) {
            Set<String> paths =
                    new TreeSet<>(List.of(LOAD_DIRECTORY + name + ".conf", OPTIONS_DIRECTORY + name + ".conf"));
            reply.out().lines().filter(line -> line.startsWith("/")).forEach(paths::add);
            for (String path : paths) {
                files.add(ConfigFile.observe(host, path));
            }
        }
        return new KernelModule(
                output.getOrDefault("me", "").equals("0"),
                output.containsKey("loaded"),
                output.containsKey("exists"),
                files);
    }

    @Override
    public KernelModule predict(KernelModule observed, ModuleCall<ModprobeArguments> call, List<Act> earlier) {
        boolean loaded = earlier.stream()
                .filter(act -> act.subject().equals(subject(call.args())))
                .map(act -> act.kind() == Act.Kind.CREATE)
                .reduce(observed.loaded(), (_, last) -> last);
        return new KernelModule(
                observed.root(),
                loaded,
                observed.loadable() || observed.loaded(),
                observed.files().stream().map(file -> file.after(earlier)).toList());
    }

    /** A module brings devices and kernel parameters. */
    @Override
    public boolean changesAnything(ModuleCall<ModprobeArguments> call, List<Act> acts) {
        return true;
    }

    private static String subject(ModprobeArguments args) {
        return "kernel module " + args.name();
    }

    @Override
    public List<String> removals(ModuleCall<ModprobeArguments> call) {
        return call.args().state() == Presence.ABSENT ? List.of(subject(call.args())) : List.of();
    }

    @Override
    protected void plan(KernelModule state, ModuleCall<ModprobeArguments> call, ConfigChange change) {
        ModprobeArguments args = call.args();
        String name = args.name();
        change.outcome()
                .put("name", name)
                .put("params", args.params())
                .put("state", args.state().word());
        // An alias loads a module that has another name, so it never appears to be loaded.
        if (args.state() == Presence.PRESENT && !state.loaded() && call.done().isEmpty()) {
            if (!state.loadable()) {
                change.block(
                        "the kernel has no module " + name,
                        "install it in an earlier task, or correct `name`",
                        Change.Lifted.BY_PROGRAMS);
            }
            change.add(
                    Act.quiet(
                            Act.Kind.CREATE,
                            subject(args),
                            ("load " + args.params()).strip(),
                            modprobe(Stream.concat(Stream.of(name), args.parameters().stream()))),
                    modprobe(Stream.of("-r", name)));
        } else if (args.state() == Presence.ABSENT && state.loaded()) {
            change.add(
                    Act.quiet(Act.Kind.REMOVE, subject(args), "unload", modprobe(Stream.of("-r", name))),
                    modprobe(Stream.of(name)));
        }
        if (state.files().stream().allMatch(change::requireReadable)) {
            planBoot(state.files(), args, change);
        }
        change.requireRoot(state.root(), "change kernel modules");
    }

    private static void planBoot(List<ConfigFile> files, ModprobeArguments args, ConfigChange change) {
        String name = args.name();
        boolean wanted = args.persistent() == ModprobeArguments.Persistence.PRESENT;
        Pattern load = Pattern.compile("(?m)^ *(" + name + ") *(?:[#;].*)?$");
        Pattern option = Pattern.compile("(?m)^options " + name + " (\\w+=\\S+) *(?:[#;].*)?$");
        for (String directory : List.of(LOAD_DIRECTORY, OPTIONS_DIRECTORY)) {
            boolean loads = directory.equals(LOAD_DIRECTORY);
            Pattern entry = loads ? load : option;
            List<String> entries = !wanted ? List.of() : loads ? List.of(name) : args.parameters();
            List<ConfigFile> inDirectory = files.stream()
                    .filter(file -> file.path().text().startsWith(directory))
                    .toList();
            Set<String> found = inDirectory.stream()
                    .flatMap(file -> entry.matcher(file.text()).results())
                    .map(line -> line.group(1))
                    .collect(Collectors.toSet());
            if (found.equals(Set.copyOf(entries))) {
                continue;
            }
            for (ConfigFile file : inDirectory) {
                String text = wanted && file.path().text().equals(directory + name + ".conf")
                        ? entries.stream()
                                .map(one -> loads ? one : "options " + name + " " + one)
                                .collect(Collectors.joining("\n", "", "\n"))
                        : entry.matcher(file.text()).replaceAll("#$0");
                if (!text.equals(file.text())) {
                    change.write(file, new Value.Text(text));
                }
            }
        }
    }

    private static Step modprobe(Stream<String> arguments) {
        return ScriptFactory.step("modprobe \"$@\"", arguments.toArray(String[]::new));
    }
}

package dev.rappel.ansible.modules.host;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.config.ConfigChange;
import dev.rappel.modules.config.ConfigFile;
import dev.rappel.modules.config.ConfigModule;
import dev.rappel.modules.host.KernelParameter;
import dev.rappel.modules.host.SysctlArguments;
import dev.rappel.modules.host.SysctlModule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Ansible's {@code sysctl}. Unlike the native module, it rewrites the file in its own format and reloads all
 * parameters in it.
 */
public final class SysctlAnsibleModule extends ConfigModule<SysctlArguments, SysctlAnsibleModule.Settings> {
    private static final String SCRIPT = ScriptFactory.text(SysctlAnsibleModule.class, "sysctl.sh");

    /**
     * The observed state.
     *
     * @param live the running kernel's values of the task's and the file's parameters
     * @param readOnly whether the task's parameter cannot be set
     */
    public record Settings(ConfigFile file, Map<String, String> live, boolean readOnly) {}

    /** Records that a planned act sets these values in the running kernel. */
    private record Applied(Map<String, String> values) implements Effect {}

    public static final ModuleSpec<SysctlArguments> SPEC = ModuleSpec.of(
            "ansible.posix.sysctl", SysctlArguments.class, SysctlModule.SPEC.doc(), SysctlModule.SPEC.example());

    @Override
    public ModuleSpec<SysctlArguments> spec() {
        return SPEC;
    }

    @Override
    protected Settings read(HostAccess host, ModuleCall<SysctlArguments> call) throws Failure, InterruptedException {
        ConfigFile file = ConfigFile.observe(host, call.args().sysctlFile().orElse("/etc/sysctl.conf"));
        Stream<String> parameters = Stream.concat(
                Stream.of("read", call.args().name()), new SysctlFile(file.text()).settings().keySet().stream());
        ScriptResult reply = host.run(ScriptFactory.reading(SCRIPT, parameters.toArray(String[]::new)));
        Map<String, String> live =
                new HashMap<>(ScriptFactory.parseOutput(reply, "cannot read the host's kernel parameters"));
        live.replaceAll((_, value) -> SysctlArguments.plain(value));
        return new Settings(file, live, reply.lines().contains("read-only"));
    }

    @Override
    public Settings predict(Settings observed, ModuleCall<SysctlArguments> call, List<Act> earlier) {
        Map<String, String> live = new HashMap<>(observed.live());
        earlier.stream()
                .flatMap(act -> act.effects(Applied.class))
                .forEachOrdered(applied -> live.putAll(applied.values()));
        return new Settings(observed.file().after(earlier), live, observed.readOnly());
    }

    @Override
    protected void plan(Settings state, ModuleCall<SysctlArguments> call, ConfigChange change) {
        if (!change.requireReadable(state.file())) {
            return;
        }
        SysctlArguments args = call.args();
        String name = args.name();
        Optional<String> value =
                args.value().map(String::strip).filter(_ -> args.state() == SysctlArguments.State.PRESENT);
        SysctlFile file = new SysctlFile(state.file().text());
        boolean rewrites = !value.equals(Optional.ofNullable(file.settings().get(name)));
        // The kernel may report a value in another form, or lack the parameter, so it is applied only once per run.
        boolean differs = value.isPresent()
                && !value.map(SysctlArguments::plain)
                        .equals(Optional.ofNullable(state.live().get(name)))
                && call.done().isEmpty();
        if (differs && !state.live().containsKey(name) && !args.ignoreerrors() && (args.reload() || args.sysctlSet())) {
            change.block(
                    "the kernel has no parameter " + name,
                    "load the kernel module that provides it in an earlier task, correct `name`, or set `ignoreerrors: true`",
                    Change.Lifted.BY_PROGRAMS);
        }
        if (differs && state.live().containsKey(name) && state.readOnly() && (args.reload() || args.sysctlSet())) {
            change.block(
                    "cannot set " + name + ": the parameter is read-only, which is typical in containers",
                    "set it on the container's host, or use `reload: false` to only write the file",
                    Change.Lifted.BY_PROGRAMS);
        }
        if (rewrites) {
            file = file.with(name, value);
            change.write(state.file(), call.text("value", file.text()));
        }
        if (args.reload() && (rewrites || differs)) {
            apply(
                    change,
                    state,
                    args,
                    file.settings(),
                    "-p",
                    state.file().path().text());
        } else if (args.sysctlSet() && differs) {
            apply(change, state, args, Map.of(name, value.orElseThrow()), "-w", name + "=" + value.orElseThrow());
        }
        change.requireRoot(state.file().isObservedByRoot(), "change kernel parameters");
    }

    private static void apply(
            ConfigChange change,
            Settings state,
            SysctlArguments args,
            Map<String, String> settings,
            String option,
            String operand) {
        Map<String, String> applied = new TreeMap<>();
        List<String> lines = new ArrayList<>();
        List<Step> restore = new ArrayList<>();
        settings.forEach((name, written) -> {
            String value = SysctlArguments.plain(written);
            String old = state.live().get(name);
            if (old != null && !old.equals(value)) {
                applied.put(name, value);
                lines.add(name + " " + old + " → " + value);
                restore.add(ScriptFactory.step(SCRIPT, "restore", name, old));
                restore.add(KernelParameter.inspection(name, old, value));
            }
        });
        Step step = args.ignoreerrors()
                ? ScriptFactory.step(SCRIPT, "apply", "-e", option, operand)
                : ScriptFactory.step(SCRIPT, "apply", option, operand);
        change.add(
                Act.quiet(
                                Act.Kind.CHANGE,
                                "kernel parameters",
                                lines.isEmpty() ? "reload" : String.join("\n", lines),
                                step)
                        .withEffects(List.of(new Applied(applied))),
                restore.toArray(Step[]::new));
    }
}

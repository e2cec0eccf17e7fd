package dev.rappel.ansible.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.packages.PackageArguments;
import dev.rappel.modules.packages.PackageModule;
import dev.rappel.modules.packages.PackagePlan;
import dev.rappel.modules.packages.PackageTask;
import java.util.List;

/** Ansible's {@code dnf} and {@code yum}, on top of the native module. */
public final class DnfModule implements Remover<DnfArguments, PackagePlan>, PackageTask<DnfArguments, PackagePlan> {
    public static final ModuleSpec<DnfArguments> SPEC =
            ModuleSpec.of("ansible.builtin.dnf", DnfArguments.class, """
        Installs, upgrades or removes packages with dnf or yum.\
        """, """
        - dnf: {name: redis, enablerepo: epel}
        """);

    private final PackageModule packages = new PackageModule();

    @Override
    public ModuleSpec<DnfArguments> spec() {
        return SPEC;
    }

    private static ModuleCall<PackageArguments> toNative(ModuleCall<DnfArguments> call) {
        return DelegatedCalls.with(call, call.args().toNative());
    }

    @Override
    public ObservationMethod<PackagePlan> observe(ModuleCall<DnfArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            PackageManager manager = PackageManager.of(host);
            if (manager != PackageManager.DNF) {
                throw manager.unsupported("this host does not use dnf or yum");
            }
            return observe(host, manager, call);
        });
    }

    PackagePlan observe(HostAccess host, PackageManager manager, ModuleCall<DnfArguments> call)
            throws Failure, InterruptedException {
        ModuleCall<PackageArguments> converted;
        try {
            converted = toNative(call);
        } catch (IllegalArgumentException e) {
            throw manager.unsupported(String.valueOf(e.getMessage()));
        }
        return DelegatedCalls.observe(host, packages.observe(converted));
    }

    @Override
    public PackagePlan predict(PackagePlan observed, ModuleCall<DnfArguments> call, List<Act> earlier) {
        return packages.predict(observed, toNative(call), earlier);
    }

    @Override
    public boolean changesAnything(ModuleCall<DnfArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public List<String> removals(ModuleCall<DnfArguments> call) {
        return call.args().selection().removals();
    }

    @Override
    public Change<PackagePlan> diff(PackagePlan state, ModuleCall<DnfArguments> call) {
        return packages.diff(state, toNative(call));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<DnfArguments> call, Act act)
            throws Failure, InterruptedException {
        return packages.act(host, toNative(call), act);
    }

    @Override
    public Undo undo(PackagePlan before, ModuleCall<DnfArguments> call, Change.Some<PackagePlan> change) {
        return packages.undo(before, toNative(call), change);
    }

    @Override
    public Value.MapValue result(PackagePlan state, ModuleCall<DnfArguments> call) {
        Value changes =
                ResultBuilder.field(packages.result(state, toNative(call)), "changes", new Value.ListValue(List.of()));
        boolean changed = !changes.equals(new Value.ListValue(List.of()));
        return new ResultBuilder()
                .put("changed", changed)
                .put("msg", changed ? "" : "Nothing to do")
                .put("rc", 0)
                .put("results", changes)
                .fields();
    }
}

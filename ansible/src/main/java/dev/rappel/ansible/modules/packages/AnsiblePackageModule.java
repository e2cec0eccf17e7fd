package dev.rappel.ansible.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.packages.AptArguments;
import dev.rappel.modules.packages.AptModule;
import java.util.List;
import java.util.Optional;

/** Ansible's {@code package}, which passes the task to the module for the host's package manager. */
public final class AnsiblePackageModule
        implements Remover<AnsiblePackageArguments, AnsiblePackageModule.Delegate<?, ?>>,
                DisruptingModule<AnsiblePackageArguments, AnsiblePackageModule.Delegate<?, ?>> {
    public static final ModuleSpec<AnsiblePackageArguments> SPEC =
            ModuleSpec.of("ansible.builtin.package", AnsiblePackageArguments.class, """
        Installs, upgrades or removes packages with the host's package manager.\
        """, """
        - package: {name: haproxy, state: present}
        """);

    private static final AptModule APT = new AptModule();
    private static final DnfModule DNF = new DnfModule();

    /** The selected module, with its arguments and the state that it observed. */
    public record Delegate<A extends Record, S>(Module<A, S> module, A args, S state) {
        private Delegate<?, ?> with(S other) {
            return new Delegate<>(module, args, other);
        }

        private Delegate<?, ?> predict(ModuleCall<?> call, List<Act> earlier) {
            return with(module.predict(state, DelegatedCalls.with(call, args), earlier));
        }

        private Change<Delegate<?, ?>> diff(ModuleCall<?> call) {
            return DelegatedCalls.convert(module.diff(state, DelegatedCalls.with(call, args)), this::with);
        }

        private Undo undo(ModuleCall<?> call, Change.Some<?> change) {
            return module.undo(state, DelegatedCalls.with(call, args), DelegatedCalls.promising(change, state));
        }

        private Value.MapValue result(ModuleCall<?> call) {
            return module.result(state, DelegatedCalls.with(call, args));
        }

        private Value.MapValue checkModeResult(ModuleCall<?> call) {
            return module.checkModeResult(state, DelegatedCalls.with(call, args));
        }
    }

    @Override
    public ModuleSpec<AnsiblePackageArguments> spec() {
        return SPEC;
    }

    private static ModuleCall<AptArguments> forApt(ModuleCall<AnsiblePackageArguments> call) throws Failure {
        try {
            return DelegatedCalls.with(
                    call, new AptArguments(call.args().selection(), call.args().apt()));
        } catch (IllegalArgumentException e) {
            throw PackageManager.APT.unsupported(String.valueOf(e.getMessage()));
        }
    }

    private static ModuleCall<DnfArguments> forDnf(ModuleCall<AnsiblePackageArguments> call) {
        return DelegatedCalls.with(
                call, new DnfArguments(call.args().selection(), call.args().dnf()));
    }

    @Override
    public ObservationMethod<Delegate<?, ?>> observe(ModuleCall<AnsiblePackageArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            PackageManager manager = PackageManager.of(host);
            Optional<String> mismatch = call.args().mismatch(manager);
            if (mismatch.isPresent()) {
                throw manager.unsupported(mismatch.get());
            }
            if (manager == PackageManager.APT) {
                ModuleCall<AptArguments> apt = forApt(call);
                return new Delegate<>(APT, apt.args(), DelegatedCalls.observe(host, APT.observe(apt)));
            }
            ModuleCall<DnfArguments> dnf = forDnf(call);
            return new Delegate<>(DNF, dnf.args(), DNF.observe(host, manager, dnf));
        });
    }

    @Override
    public Delegate<?, ?> predict(
            Delegate<?, ?> observed, ModuleCall<AnsiblePackageArguments> call, List<Act> earlier) {
        return observed.predict(call, earlier);
    }

    @Override
    public boolean changesAnything(ModuleCall<AnsiblePackageArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public List<String> removals(ModuleCall<AnsiblePackageArguments> call) {
        return call.args().apt().removals(call.args().selection());
    }

    @Override
    public Change<Delegate<?, ?>> diff(Delegate<?, ?> state, ModuleCall<AnsiblePackageArguments> call) {
        return state.diff(call);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AnsiblePackageArguments> call, Act act)
            throws Failure, InterruptedException {
        return PackageManager.of(host) == PackageManager.APT
                ? APT.act(host, forApt(call), act)
                : DNF.act(host, forDnf(call), act);
    }

    @Override
    public Undo undo(
            Delegate<?, ?> before, ModuleCall<AnsiblePackageArguments> call, Change.Some<Delegate<?, ?>> change) {
        return before.undo(call, change);
    }

    @Override
    public Value.MapValue result(Delegate<?, ?> state, ModuleCall<AnsiblePackageArguments> call) {
        return state.result(call);
    }

    @Override
    public Value.MapValue checkModeResult(Delegate<?, ?> state, ModuleCall<AnsiblePackageArguments> call) {
        return state.checkModeResult(call);
    }
}

package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** Installs, updates or removes packages. */
public final class PackageModule implements Module<PackageArguments, PackagePlan> {
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SIMULATION_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String CHANGES = "changes";
    private static final String SCRIPT = ScriptFactory.text(PackageModule.class, "package-units.sh")
            + ScriptFactory.text(PackageModule.class, "packages.sh");

    public static final ModuleSpec<PackageArguments> SPEC = ModuleSpec.of("package", PackageArguments.class, """
        Installs, upgrades or removes packages with the host's package manager: apt, dnf, \
        yum or zypper. The plan lists every changed package with its versions, as \
        simulated by the package manager. It never prompts, and modified configuration \
        files are kept. Services are restarted only by their own packages; `service` with \
        `state: started` restarts those that still run an old binary. Upgrading or \
        removing a package that ships an active service is guarded like a restart or a \
        stop of that service.\
        """, """
        - name: Upgrade openssl
          package:
            name: [openssl, libssl3]
            state: latest
            update_cache: true
          become: true
        """)
            .results(new DeclaredOutput(
                    CHANGES,
                    new ValueType.Items(ValueType.Simple.TEXT),
                    "The packages that this task changed, each with its versions."));

    @Override
    public ModuleSpec<PackageArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<PackagePlan> observe(ModuleCall<PackageArguments> call) {
        // The package lists were refreshed just before the change.
        String staleAfter = call.done().isEmpty() ? call.args().staleAfter() : "";
        if (call.args().name().isEmpty()) {
            return staleAfter.isEmpty()
                    ? new ObservationMethod.Known<>(new PackagePlan(true, List.of(), Set.of(), Set.of()))
                    : new ObservationMethod.Scripted<>(
                            script("age", QUERY_TIMEOUT, staleAfter, call, List.of())
                                    .withImpact(Script.Impact.NONE),
                            PackagePlan::readAge);
        }
        return new ObservationMethod.Scripted<>(
                script("look", SIMULATION_TIMEOUT, staleAfter, call, call.args().name())
                        .withImpact(Script.Impact.NONE),
                PackagePlan::read);
    }

    private static Script script(
            String what,
            Duration deadline,
            String staleAfter,
            ModuleCall<PackageArguments> call,
            List<String> packages) {
        PackageArguments args = call.args();
        SequencedMap<String, Value> options = call.texts("environment", args.environment());
        args.installRecommends().ifPresent(wanted -> options.put("RECOMMENDS", new Value.Text("" + wanted)));
        if (args.purge()) {
            options.put("PURGE", new Value.Text("true"));
        }
        Stream<String> parameters = Stream.of(what, args.state().word(), staleAfter);
        return new Script(
                SCRIPT, List.of(ScriptFactory.values(Stream.concat(parameters, packages.stream()))), options, deadline);
    }

    @Override
    public PackagePlan predict(PackagePlan observed, ModuleCall<PackageArguments> call, List<Act> earlier) {
        return observed.with(observed.units().after(earlier))
                .after(
                        earlier.stream()
                                .flatMap(act -> act.effects(PlannedPackageChanges.class))
                                .flatMap(changed -> changed.changes().stream())
                                .toList(),
                        call.args());
    }

    /** Maintainer scripts can change anything on the host. */
    @Override
    public boolean changesAnything(ModuleCall<PackageArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public Change<PackagePlan> diff(PackagePlan state, ModuleCall<PackageArguments> call) {
        List<PackagePlan.Changed> changes = state.changes();
        if (changes.isEmpty() && !state.stale()) {
            return new Change.None<>();
        }
        if (!state.root()) {
            return ScriptFactory.onlyRoot("change packages");
        }
        PackageArguments args = call.args();
        Step step = new Step.Run(script("change", args.deadline(), args.staleAfter(), call, args.name()));
        if (changes.isEmpty()) {
            return new Change.Some<>(
                    List.of(Act.quiet(Act.Kind.CHANGE, "lists of packages", "updated", step)),
                    new PackagePlan(true, List.of(), Set.of(), Set.of()),
                    Set.of());
        }
        PlannedPackageChanges changed = new PlannedPackageChanges(changes);
        List<String> lines = new ArrayList<>(changed.lines());
        List<Effect> effects = new ArrayList<>(List.of(changed));
        state.units().interruptedBy(changes).forEach((unit, extent) -> {
            effects.add(new Disruption(new Disruption.Unit(unit), extent));
            if (extent == Disruption.Extent.LASTING) {
                lines.add("stops " + unit);
                effects.add(new PlannedUnitState(unit, false));
            } else {
                lines.add("may restart " + unit);
            }
        });
        Act act = Act.quiet(changed.kind(), "packages", String.join("\n", lines), step)
                .withAddedEffects(effects);
        return new Change.Some<>(
                List.of(act), new PackagePlan(true, List.of(), state.available(), state.configured()), Set.of(CHANGES));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<PackageArguments> call, Act act)
            throws Failure, InterruptedException {
        awaitLock(host, call);
        StepRunner.run(host, "the packages were not changed", act.steps());
        return new ResultBuilder()
                .put(
                        CHANGES,
                        new Value.ListValue(act.effects(PlannedPackageChanges.class)
                                .flatMap(changed -> changed.lines().stream())
                                .<Value>map(Value.Text::new)
                                .toList()))
                .fields();
    }

    /** Waits for the package lock, which automatic updates often hold. */
    private static void awaitLock(HostAccess host, ModuleCall<PackageArguments> call)
            throws Failure, InterruptedException {
        Duration timeout = Duration.ofSeconds(call.args().lockTimeout());
        Script busy = script("busy", QUERY_TIMEOUT, "", call, List.of()).withImpact(Script.Impact.NONE);
        Countdown time = new Countdown(timeout);
        while (true) {
            String holder = host.run(busy).out().strip();

            if (holder.isEmpty()) {
                return;
            }
            if (time.isOver()) {
                throw Failure.of(Failure.Kind.REFUSED, "the packages were not changed")
                        .why(holder + " has held the package lock for at least " + timeout.toSeconds() + "s")
                        .help("wait for it to finish, or raise `lock_timeout`");
            }
            host.reportProgress("waiting for " + holder + " " + time);
            host.pause(POLL_INTERVAL);
        }
    }

    @Override
    public Undo undo(PackagePlan before, ModuleCall<PackageArguments> call, Change.Some<PackagePlan> change) {
        if (call.args().isAll()) {
            return new Undo.Impossible("an upgrade of all packages cannot be rolled back");
        }
        if (call.args().purge() && call.args().state() == PackageArguments.State.ABSENT) {
            return new Undo.Impossible("the packages' configuration is deleted");
        }
        List<String> back = new ArrayList<>();
        for (PackagePlan.Changed one : before.changes()) {
            Optional<String> old = one.before().map(version -> one.name() + "=" + version);
            if (old.filter(o -> !before.available().contains(o)).isPresent()) {
                return new Undo.Impossible(
                        "the host's repositories no longer provide " + old.get().replace("=", " "));
            }
            boolean kept = before.configured().contains(one.name());
            back.add(old.map(spec -> one.after().isEmpty() ? "+" + spec : spec)
                    .orElseGet(() ->
                            (kept ? "~" : "-") + one.name() + "=" + one.after().orElseThrow()));
        }
        return new Undo.Steps(List.of(new Step.Run(script("back", call.args().deadline(), "", call, back))));
    }

    @Override
    public Value.MapValue result(PackagePlan state, ModuleCall<PackageArguments> call) {
        return new ResultBuilder()
                .put(
                        CHANGES,
                        ResultBuilder.field(
                                call.done().orElseGet(ModuleCall::nothing), CHANGES, new Value.ListValue(List.of())))
                .fields();
    }

    @Override
    public boolean mayDisrupt(Set<String> argumentNames) {
        return true;
    }
}

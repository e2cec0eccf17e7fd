package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** The act, the rollback and the lock of a change to packages, for every module that makes one. */
final class PackageTransaction {
    /** The shell functions that simulations share. */
    static final String FUNCTIONS = ScriptFactory.text(PackageTransaction.class, "package-units.sh")
            + PackageSettings.FUNCTIONS
            + ScriptFactory.text(PackageTransaction.class, "repositories.sh")
            + ScriptFactory.text(PackageTransaction.class, "apt-simulation.sh");

    private static final String SCRIPT = FUNCTIONS + ScriptFactory.text(PackageTransaction.class, "packages.sh");
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private PackageTransaction() {}

    /** Returns {@code packages.sh} with these parameters. */
    static Script script(Stream<String> parameters, SequencedMap<String, Value> environment, Duration deadline) {
        return new Script(SCRIPT, List.of(ScriptFactory.values(parameters)), environment, deadline);
    }

    /** Returns the act for the simulated changes, which declares the services that they interrupt. */
    static Act act(PackagePlan state, Step step, boolean updatesAll) {
        PlannedPackageChanges changed = new PlannedPackageChanges(state.changes());
        List<String> lines = new ArrayList<>(changed.lines());
        List<Effect> effects = new ArrayList<>(List.of(changed));
        if (updatesAll) {
            effects.add(new PackageChange.OfAllPackages());
        }
        state.changes().forEach(change -> effects.add(change.toEffect(state.units())));
        state.units().interruptedBy(state.changes()).forEach((unit, extent) -> {
            effects.add(new Disruption(new Disruption.Unit(unit), extent));
            if (extent == Disruption.Extent.LASTING) {
                lines.add("stops " + unit);
                effects.add(new PlannedUnitState(unit, false));
            } else {
                lines.add("may restart " + unit);
            }
        });
        return Act.quiet(changed.kind(), PackageChange.ACT_SUBJECT, String.join("\n", lines), step)
                .withAddedEffects(effects);
    }

    /** Names packages for a plan. */
    static List<String> describe(List<String> packages) {
        return packages.stream().map(name -> "package " + name).toList();
    }

    /** Returns the rollback of the simulated changes, which still has to pass through {@link SecretEnvironment}. */
    static Undo undo(PackagePlan before, SequencedMap<String, Value> environment, Duration deadline) {
        List<String> back = new ArrayList<>();
        for (PackagePlan.Changed one : before.changes()) {
            Optional<String> old = one.before().map(version -> one.name() + "=" + version);
            if (old.filter(o -> !before.available().contains(o)).isPresent()) {
                return new Undo.Impossible(
                        "the host's repositories no longer provide " + old.get().replace("=", " "));
            }
            back.add(old.map(spec -> one.after().isEmpty() ? "+" + spec : spec)
                    .orElseGet(() -> "-" + one.name() + "=" + one.after().orElseThrow()));
            if (one.after().isEmpty() && before.automatic().contains(one.name())) {
                back.add("~" + one.name());
            }
        }
        Stream<String> parameters = Stream.concat(Stream.of("back", "present", ""), back.stream());
        Step revert = new Step.Run(script(parameters, environment, deadline));
        return new Undo.Steps(before.settings().around(revert, before.changes()));
    }

    /** Waits for the package lock, which automatic updates often hold. */
    static void awaitLock(HostAccess host, Duration timeout) throws Failure, InterruptedException {
        Script busy = script(Stream.of("busy", "", ""), new LinkedHashMap<>(), QUERY_TIMEOUT)
                .withImpact(Script.Impact.NONE);
        Countdown time = new Countdown(host, timeout);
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
}

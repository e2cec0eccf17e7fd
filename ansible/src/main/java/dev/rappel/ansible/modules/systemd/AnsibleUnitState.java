package dev.rappel.ansible.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.PlannedLink;
import dev.rappel.modules.systemd.DaemonReload;
import dev.rappel.modules.systemd.DependentUnits;
import dev.rappel.modules.systemd.StartCommands;
import dev.rappel.modules.systemd.SystemdArguments;
import dev.rappel.modules.systemd.UnitAction;
import dev.rappel.modules.systemd.UnitFileMatcher;
import dev.rappel.modules.systemd.UnitName;
import dev.rappel.modules.systemd.UnitState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The state of a unit, for Ansible's {@code systemd_service}.
 *
 * @param unit the properties that decisions are based on
 * @param status the output of {@code systemctl show}, which the task returns
 * @param predicted whether earlier tasks change the unit, so that {@code status} will differ
 * @param changed whether the task changes the unit, or has changed it
 */
public record AnsibleUnitState(
        UnitState unit, SequencedMap<String, String> status, boolean predicted, boolean changed) {
    private static final String SCRIPT = "# The status of a unit\n" + DependentUnits.SCRIPT + "changed_unit_files() (\n"
            + DaemonReload.QUERY + ")\n" + ScriptFactory.text(AnsibleUnitState.class, "unit-status.sh");

    /** The property that is set if a generator creates the unit at the next daemon-reload. */
    private static final String GENERATED = "generated";

    /** The property that is set if links enable the unit under another name, or the units in its {@code Also=}. */
    private static final String HAS_LINKS = "has_links";

    static ObservationMethod.Scripted<AnsibleUnitState> observe(AnsibleSystemdArguments args) {
        if (args.name().isEmpty()) {
            return new ObservationMethod.Scripted<>(
                    DaemonReload.query(),
                    reply -> new AnsibleUnitState(DaemonReload.read(reply), new LinkedHashMap<>(), false, false));
        }
        String unit = UnitName.withType(args.name().get());
        List<String> parameters = new ArrayList<>(List.of(
                unit,
                Boolean.toString(args.enabled().isPresent() || args.masked().isPresent()),
                Boolean.toString(
                        args.wants(SystemdArguments.State.STOPPED) || args.wants(SystemdArguments.State.RESTARTED))));
        if (args.reloadsManager()) {
            parameters.addAll(DaemonReload.SOURCES);
        }
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading(SCRIPT, parameters.toArray(String[]::new)), reply -> read(unit, reply));
    }

    private static AnsibleUnitState read(String unit, ScriptResult reply) throws Failure {
        List<String> lines = reply.out().lines().toList();
        int separator = lines.indexOf("--");
        if (!reply.ok() || separator < 0) {
            throw StepRunner.failure("cannot read the state of " + unit + " from systemd", reply);
        }
        SequencedMap<String, String> status = NameValueParser.pairs(lines.subList(separator, lines.size()));
        status.replaceAll((_, value) -> value.strip());
        Map<String, String> properties = new HashMap<>(status);
        properties.putAll(NameValueParser.pairs(lines.subList(0, separator)));
        // The process is not compared with its files, so a rollback must not record that they match.
        UnitState state = new UnitState(unit, properties, true, false, List.of(), Map.of(), false);
        return new AnsibleUnitState(StartCommands.withShown(state, reply.out()), status, false, false);
    }

    /** Whether systemd knows the unit, or will when it next looks for it. */
    boolean exists() {
        return !unit.get("LoadState").equals("not-found")
                || !unit.get("UnitFileState").isEmpty()
                || !unit.get(GENERATED).isEmpty();
    }

    /** Whether the unit is active or being started. */
    boolean isRunning() {
        return unit.active() || unit.get("ActiveState").equals("activating");
    }

    /** Whether {@code enabled: true} has nothing to do. That includes units that cannot be enabled. */
    boolean isEnabled() {
        return switch (unit.get("UnitFileState")) {
            case "enabled", "static", "generated", "transient" -> true;
            case "alias", "indirect" -> !unit.get(HAS_LINKS).isEmpty();
            default -> false;
        };
    }

    /** Predicts that a disabled unit counts as enabled once an earlier task links it as an alias or a dependency. */
    static UnitState afterLinks(UnitState unit, List<Act> earlier) {
        boolean linked = earlier.stream()
                .flatMap(act -> act.effects(PlannedLink.class))
                .anyMatch(link -> link.path().startsWith("/etc/systemd/system/")
                        && !UnitFileMatcher.isFile(link.path(), unit.unit())
                        && ("/" + link.target()).endsWith("/" + unit.unit()));
        boolean disabledByTask = earlier.stream()
                .anyMatch(act ->
                        act.subject().equals(unit.unit()) && act.effects().contains(UnitAction.DISABLE));
        return linked && !disabledByTask && unit.get("UnitFileState").equals("disabled")
                ? unit.with("UnitFileState", "enabled")
                : unit;
    }

    boolean isMasked() {
        return unit.get("UnitFileState").equals("masked");
    }
}

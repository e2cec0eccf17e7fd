package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A unit as a host has it.
 *
 * @param properties systemd's own, by systemd's names
 * @param differs whether what runs is not what is on disk
 * @param hidden whether we may not see what runs
 * @param files what its process is started from
 * @param dropIns those of the wanted ones that exist, with their texts
 * @param restarted whether this task restarted it
 */
public record UnitState(
        String unit,
        Map<String, String> properties,
        boolean differs,
        boolean hidden,
        List<String> files,
        Map<String, String> dropIns,
        boolean restarted) {
    /** Among the properties: another path of one of the files, and the file as it is named. */
    static final String WAY = "way:";

    /** Among the properties: what goes down with the unit, and the setting that binds it. */
    private static final String WITH = "with:";

    public UnitState {
        properties = Map.copyOf(properties);
        files = List.copyOf(files);
        dropIns = Map.copyOf(dropIns);
    }

    String get(String property) {
        return properties.getOrDefault(property, "");
    }

    /** The unit's primary name; {@link #unit} may be an alias. */
    String id() {
        return get("Id").isEmpty() ? unit : get("Id");
    }

    /**
     * The unit's own name for the file that an act is about, whichever way links lead to it; the
     * act's name where it is none of the unit's.
     */
    String named(Act act) {
        return properties.getOrDefault(WAY + act.place(), act.subject());
    }

    /** The units that are stopped or restarted with this one, as {@link DependentUnits} has it. */
    List<String> dependents() {
        return properties.entrySet().stream()
                .filter(p -> p.getKey().startsWith(WITH))
                .map(p -> p.getKey().substring(WITH.length()) + " " + p.getValue())
                .toList();
    }

    /** The same once another unit does not run any more. */
    UnitState without(String other) {
        Map<String, String> left = new HashMap<>(properties);
        left.remove(WITH + other);
        left.remove(UnitChangePlanner.SERVED, other);
        return new UnitState(unit, left, differs, hidden, files, dropIns, restarted);
    }

    /**
     * The number of times that systemd has started it again by itself, where it did so until a
     * moment ago and not only once; empty for a unit that stays up.
     */
    Optional<String> loops() {
        return Optional.ofNullable(properties.get("loops"));
    }

    boolean active() {
        return List.of("active", "reloading", "refreshing").contains(get("ActiveState"));
    }

    /**
     * Whether its process is starting: it has read its files, and {@code systemctl start} would
     * only wait for it.
     */
    boolean starting() {
        return get("ActiveState").equals("activating")
                && !get("SubState").startsWith("auto-restart")
                && !working();
    }

    /** Whether it is a one-shot at its work, such as a backup: not to be broken off or repeated. */
    boolean working() {
        return get("ActiveState").equals("activating") && get("Type").equals("oneshot");
    }

    /** Whether another unit starts it when it is needed, such as a socket or a timer. */
    boolean onDemand() {
        return !get("TriggeredBy").isEmpty();
    }

    /** Whether it runs, is about to, or is on its way down. */
    boolean alive() {
        return !List.of("inactive", "failed", "").contains(get("ActiveState"));
    }

    /** Whether systemd is starting or stopping it, or is about to. */
    boolean underWay() {
        return underWay(properties);
    }

    static boolean underWay(Map<String, String> properties) {
        return List.of("activating", "deactivating", "reloading")
                        .contains(properties.getOrDefault("ActiveState", ""))
                || properties.getOrDefault("Job", "").matches("[1-9][0-9]*");
    }

    boolean known() {
        return get("LoadState").equals("loaded");
    }

    /** A static unit starts with the host where other units want it, as most want dbus. */
    boolean enabled() {
        return List.of("enabled", "alias", "indirect", "generated").contains(get("UnitFileState"))
                || (get("UnitFileState").equals("static") && !get("WantedBy").isEmpty());
    }

    /** Whether systemd must read its files again, for the unit or for what the unit starts. */
    boolean unread() {
        return List.of("yes", "triggered").contains(get("NeedDaemonReload"));
    }

    UnitState with(String property, String value) {
        Map<String, String> changed = new HashMap<>(properties);
        changed.put(property, value);
        return new UnitState(unit, changed, differs, hidden, files, dropIns, restarted);
    }

    UnitState differs(boolean now) {
        return new UnitState(unit, properties, now, hidden, files, dropIns, restarted);
    }

    UnitState dropIns(Map<String, String> now) {
        return new UnitState(unit, properties, differs, hidden, files, now, restarted);
    }
}

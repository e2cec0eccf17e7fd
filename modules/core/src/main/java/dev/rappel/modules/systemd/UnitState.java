package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a unit on a host.
 *
 * @param properties the systemd properties by name
 * @param differs whether the running process is outdated relative to the files on disk
 * @param hidden whether the task's user may not inspect the process
 * @param files the files that the process is started from
 * @param dropIns the contents of those requested drop-ins that exist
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
    /**
     * The key prefix of properties that map a canonical file path to the path by which the unit refers to that file.
     */
    static final String RESOLVED_PATH_PREFIX = "way:";

    /**
     * The key prefix of properties that map a dependent unit to its dependency directive, such as {@code Requires=}.
     */
    private static final String WITH = "with:";

    public UnitState {
        properties = Map.copyOf(properties);
        files = List.copyOf(files);
        dropIns = Map.copyOf(dropIns);
    }

    public String get(String property) {
        return properties.getOrDefault(property, "");
    }

    /** The unit's primary name; {@link #unit} may be an alias. */
    String id() {
        return get("Id").isEmpty() ? unit : get("Id");
    }

    /**
     * Returns the path by which the unit refers to the file that the action changes, taking symbolic links into
     * account. Returns the action's subject if the unit does not use the file.
     */
    String named(Act act) {
        return properties.getOrDefault(RESOLVED_PATH_PREFIX + act.place(), act.subject());
    }

    /**
     * The units that are stopped or restarted with this one, in the format of {@link
     * DependentUnits}.
     */
    List<String> dependents() {
        return properties.entrySet().stream()
                .filter(p -> p.getKey().startsWith(WITH))
                .map(p -> p.getKey().substring(WITH.length()) + " " + p.getValue())
                .toList();
    }

    /** Returns a copy of this state in which the given unit no longer counts as a running dependent. */
    UnitState without(String other) {
        Map<String, String> left = new HashMap<>(properties);
        left.remove(WITH + other);
        left.remove(UnitChangePlanner.SERVED, other);
        return new UnitState(unit, left, differs, hidden, files, dropIns, restarted);
    }

    /**
     * The restart count of a unit in a crash loop (several automatic restarts, the last one
     * recent); empty for a stable unit.
     */
    Optional<String> loops() {
        return Optional.ofNullable(properties.get("loops"));
    }

    public boolean active() {
        return List.of("active", "reloading", "refreshing").contains(get("ActiveState"));
    }

    /**
     * Whether the process is starting. It has already read its files, so {@code systemctl start}
     * would only wait for it.
     */
    boolean starting() {
        return get("ActiveState").equals("activating")
                && !get("SubState").startsWith("auto-restart")
                && !isRunningOneshot();
    }

    /** Whether the unit is a running oneshot service, such as a backup, which must not be interrupted or repeated. */
    boolean isRunningOneshot() {
        return get("ActiveState").equals("activating") && get("Type").equals("oneshot");
    }

    /** Returns the InvocationID if the unit is active and has a main PID. */
    public Optional<String> runningInvocation() {
        return Optional.of(get("InvocationID"))
                .filter(_ -> active() && get("MainPID").matches("[1-9][0-9]*"));
    }

    /** Whether another unit, such as a socket or timer, starts this unit on demand. */
    public boolean onDemand() {
        return !get("TriggeredBy").isEmpty();
    }

    /** Whether the unit is active, activating or deactivating. */
    boolean alive() {
        return !List.of("inactive", "failed", "").contains(get("ActiveState"));
    }

    /** Whether systemd is starting or stopping the unit, or has queued a job for it. */
    public boolean underWay() {
        return underWay(properties);
    }

    public static boolean underWay(Map<String, String> properties) {
        return List.of("activating", "deactivating", "reloading").contains(properties.getOrDefault("ActiveState", ""))
                || hasJob(properties);
    }

    /** Whether the unit is shutting down, or is active with a job that waits for other units, as a restart does. */
    boolean stopping() {
        return get("ActiveState").equals("deactivating") || (get("ActiveState").equals("active") && hasJob(properties));
    }

    /** Whether the unit is down, and systemd will start it as soon as the units before it are up. */
    boolean startQueued() {
        return !alive() && hasJob(properties);
    }

    private static boolean hasJob(Map<String, String> properties) {
        return properties.getOrDefault("Job", "").matches("[1-9][0-9]*");
    }

    public boolean known() {
        return get("LoadState").equals("loaded");
    }

    /**
     * Whether the unit is enabled. A static unit such as dbus counts as enabled if it is listed in another unit's
     * {@code Wants=}.
     */
    boolean enabled() {
        return List.of("enabled", "alias", "indirect", "generated").contains(get("UnitFileState"))
                || (get("UnitFileState").equals("static") && !get("WantedBy").isEmpty());
    }

    /** Whether the unit, or a unit that it triggers, needs a daemon-reload. */
    boolean needsDaemonReload() {
        return List.of("yes", "triggered").contains(get("NeedDaemonReload"));
    }

    public UnitState with(String property, String value) {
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

package dev.rappel.engine.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The state of one host. Its member loads {@link #SERVICE_FILES} when it starts.
 *
 * @param files the content of each file that exists
 * @param backups the IDs of the changes whose backup exists
 * @param saved the contents that undo steps have saved because they had been modified
 * @param loaded the service files as the running member has loaded them; empty if it is down
 */
record HostState(
        Map<String, String> files, List<String> backups, List<String> saved, Map<String, String> loaded, Unit unit) {
    /**
     * What systemd knows about the member.
     *
     * @param invocation the number of its latest start
     * @param restarts how often systemd has restarted it since it was last started on request
     * @param boots how often its host has crashed
     */
    record Unit(int invocation, int restarts, boolean failed, int boots) {}

    static final String BINARY = "bin";

    /** The service file that a {@linkplain ClusterState#rewritesConfig rewriting} member overwrites. */
    static final String CONFIG = "a";

    static final List<String> SERVICE_FILES = List.of(CONFIG, "b", BINARY);

    /** A file that does not exist at first, and that the member does not read. */
    static final String NEW_FILE = "new";

    /** The content by which a missing file is represented. */
    static final String ABSENT = "absent";

    static final String OLD_BINARY = "v1";
    static final String NEW_BINARY = "v2";

    /** The content of a file with which the member's start fails. */
    static final String FAILS_TO_START = "bad";

    /** The content of a file with which the member runs, but does not serve. */
    static final String NEVER_SERVES = "sick";

    /** The content of a file after a manual edit. */
    static final String EDITED = "by-hand";

    static HostState initial() {
        Map<String, String> files = Map.of(CONFIG, "old", "b", "old", BINARY, OLD_BINARY);
        return new HostState(files, List.of(), List.of(), files, new Unit(1, 0, false, 0));
    }

    String file(String path) {
        return files.getOrDefault(path, ABSENT);
    }

    int invocation() {
        return unit.invocation();
    }

    boolean isRunning() {
        return !loaded.isEmpty();
    }

    boolean isServing() {
        return isRunning() && !loaded.containsValue(NEVER_SERVES);
    }

    /** Whether the member runs with other files than it would load now. */
    boolean isOutdated() {
        return isRunning() && !loaded.equals(serviceFiles());
    }

    /** Whether the member reads this file, and has not read its current content. */
    boolean isUnloaded(String path) {
        return SERVICE_FILES.contains(path) && !file(path).equals(loaded.get(path));
    }

    boolean holdsManualEdit() {
        return files.containsValue(EDITED) || saved.contains(EDITED);
    }

    Map<String, String> serviceFiles() {
        return SERVICE_FILES.stream().collect(Collectors.toMap(Function.identity(), this::file));
    }

    HostState withFile(String path, String content) {
        Map<String, String> changed = new HashMap<>(files);
        changed.put(path, content);
        changed.remove(path, ABSENT);
        return new HostState(Map.copyOf(changed), backups, saved, loaded, unit);
    }

    /** Returns the state after the member, if it is running, has overwritten its configuration with what it has loaded. */
    HostState withRewrittenConfig() {
        return isRunning() ? withFile(CONFIG, loaded.get(CONFIG)) : this;
    }

    HostState withBackup(String change) {
        return new HostState(files, Lists.append(backups, change), saved, loaded, unit);
    }

    HostState withoutBackup(String change) {
        return new HostState(
                files, backups.stream().filter(other -> !other.equals(change)).toList(), saved, loaded, unit);
    }

    HostState withSavedCopyOf(String path) {
        return new HostState(files, backups, Lists.append(saved, file(path)), loaded, unit);
    }

    HostState stopped() {
        return new HostState(
                files, backups, saved, Map.of(), new Unit(invocation(), unit.restarts(), false, unit.boots()));
    }

    HostState crashed() {
        return new HostState(
                files, backups, saved, Map.of(), new Unit(invocation(), unit.restarts(), true, unit.boots()));
    }

    /** Returns the state after systemd has restarted the crashed member. To keep the checks simple, it loads no edit. */
    HostState respawned() {
        return new HostState(
                files, backups, saved, loaded, new Unit(invocation() + 1, unit.restarts() + 1, false, unit.boots()));
    }

    /** Returns the state early in a boot. Files and backups are on disk; what systemd has kept in {@code /run} is gone. */
    HostState rebooted() {
        return new HostState(files, backups, saved, Map.of(), new Unit(invocation() + 1, 0, false, unit.boots() + 1));
    }

    HostState started() {
        return new HostState(files, backups, saved, serviceFiles(), new Unit(invocation() + 1, 0, false, unit.boots()));
    }

    /** Describes what a command can see and an operator cares about: the files, and what the member runs with. */
    String summary() {
        return new TreeMap<>(files)
                + (!isRunning() ? " down" : isOutdated() ? " runs " + new TreeMap<>(loaded) : " up");
    }
}

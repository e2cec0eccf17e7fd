package dev.rappel.modules.etcd.format.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The directories that systemd creates for a unit, or lets it write to. Performs no I/O. */
public record UnitSandbox(UnitSettings unit) {
    private static final String STATE_ROOT = "/var/lib/";

    public boolean hasDynamicUser() {
        return unit.value("DynamicUser")
                .filter(value -> value.matches("(?i)1|y|yes|t|true|on"))
                .isPresent();
    }

    /** Returns the state directories of a dynamic user, which systemd creates as links into {@code /var/lib/private}. */
    public List<String> privateDirectories() {
        return hasDynamicUser() ? directories("StateDirectory", STATE_ROOT).toList() : List.of();
    }

    /** Returns where a path in one of the {@link #privateDirectories} is really stored; empty for any other path. */
    public Optional<String> privatePath(String path) {
        String real = STATE_ROOT + "private/";
        String link = path.startsWith(real) ? STATE_ROOT + path.substring(real.length()) : path;
        return privateDirectories().stream()
                .filter(directory -> isWithin(link, directory))
                .findFirst()
                .map(_ -> real + link.substring(STATE_ROOT.length()));
    }

    /** Returns the directories that the unit names as writable. */
    public List<String> writableDirectories() {
        return Stream.concat(
                        managedDirectories(),
                        unit.list("Service", "ReadWritePaths").stream().map(path -> path.replaceAll("^[-+]+|/+$", "")))
                .toList();
    }

    public boolean isCreatedBySystemd(String path) {
        return managedDirectories().anyMatch(managed -> isWithin(managed, path));
    }

    private Stream<String> managedDirectories() {
        return Stream.of(
                        directories("StateDirectory", STATE_ROOT),
                        directories("CacheDirectory", "/var/cache/"),
                        directories("LogsDirectory", "/var/log/"),
                        directories("RuntimeDirectory", "/run/"))
                .flatMap(directories -> directories);
    }

    /** Whether the unit sees this path on a read-only mount. */
    public boolean isReadOnly(String path) {
        return (hasDynamicUser() || unit.value("ProtectSystem").equals(Optional.of("strict")))
                && privatePath(path).isEmpty()
                && writableDirectories().stream().noneMatch(directory -> isWithin(path, directory));
    }

    /** An item may go on with the name of a link to create, after a colon. */
    private Stream<String> directories(String key, String root) {
        return unit.list("Service", key).stream().map(item -> root + item.replaceFirst("/*(:.*)?$", ""));
    }

    private static boolean isWithin(String inner, String outer) {
        return (inner + "/").startsWith(outer + "/");
    }
}

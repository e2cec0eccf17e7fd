package dev.rappel.modules.packages;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.EnvironmentNames;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Arguments of {@code package}. Names follow Ansible where the meaning is the same. */
public record PackageArguments(
        @Doc("The packages, each as `nginx` or with a version as `nginx=1.24.0-2` or `nginx=1.24.*`. `*` with"
                + " `state: latest` means all installed packages. `[]` with `update_cache` only refreshes the"
                + " package lists.")
        @ExampleValue("[nginx, curl]")
        List<String> name,

        @Doc("`present`: installed, in any version unless one is given. `latest`: the newest version in the host's"
                + " repositories. `absent`: removed; modified configuration files are kept.")
        @DefaultValue("present")
        State state,

        @Doc("Whether to refresh the package lists first. A plan does this in a temporary directory and leaves"
                + " apt's cache unchanged.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean updateCache,

        @Doc("The maximum age of apt's package lists in seconds; older lists are refreshed as with `update_cache`."
                + " Other package managers apply their own expiry.")
        @ExampleValue("3600")
        Optional<Integer> cacheValidTime,

        @Doc("Whether to install recommended packages. Default: the host's setting.") @ExampleValue("false")
        Optional<Boolean> installRecommends,

        @Doc("With `state: absent`, whether to also delete configuration files, including those of packages removed"
                + " earlier. This matters only for apt, which keeps configuration files by default.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean purge,

        @Doc("Environment variables for the package manager, such as proxy settings.")
        @DefaultValue("{}")
        @ExampleValue("{http_proxy: \"http://proxy:3128\"}")
        Map<String, String> environment,

        @Doc("How long to wait for another process to release the package lock, in seconds.")
        @DefaultValue("60")
        @ExampleValue("600")
        int lockTimeout,

        @Doc("The time limit for the change.") @DefaultValue("30m") @ExampleValue("2h")
        Duration deadline) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9+._:-]*(=[A-Za-z0-9+._:~^-]+[*]?)?");

    public PackageArguments {
        boolean some = !name.isEmpty();
        name = CommaSeparated.split(name);
        if (some && name.isEmpty()) {
            throw new IllegalArgumentException("`name` must list at least one package");
        }
        for (String one : name) {
            if (!one.equals("*") && !NAME.matcher(one).matches()) {
                throw new IllegalArgumentException("`"
                        + one
                        + "` is not a valid package name"
                        + (one.matches("@.*|.*/.*")
                                ? ": install a file or a group of packages with `command`" + " and `unless`"
                                : one.matches(".+[<>*].*")
                                        ? ": specify a version as in `nginx=1.24.*`; wildcards in package names are not supported"
                                        : ""));
            }
        }
        if (name.contains("*") && (name.size() > 1 || state != State.LATEST)) {
            throw new IllegalArgumentException("`*` must be the only name and needs `state: latest`");
        }
        if (state != State.PRESENT && name.stream().anyMatch(one -> one.contains("="))) {
            throw new IllegalArgumentException("a version is only valid with `state: present`");
        }
        EnvironmentNames.check(environment.keySet());
        if (cacheValidTime.filter(age -> age < 0).isPresent()) {
            throw new IllegalArgumentException("`cache_valid_time` must be a non-negative number of seconds");
        }
        if (lockTimeout < 0 || lockTimeout > 86_400) {
            throw new IllegalArgumentException("`lock_timeout` must be 0 to 86400 seconds");
        }
        if (deadline.isNegative() || deadline.isZero()) {
            throw new IllegalArgumentException("`deadline` must be greater than 0");
        }
    }

    /**
     * Returns the age in seconds after which the package lists are refreshed, or an empty string if they are never
     * refreshed.
     */
    String staleAfter() {
        return cacheValidTime.map(age -> Integer.toString(age)).orElse(updateCache ? "0" : "");
    }

    boolean isAll() {
        return name.contains("*");
    }

    /**
     * Returns the version that a package should have after this task, or empty if it should be absent.
     *
     * @param there the change that earlier tasks make to the package
     * @param own the change that this task would make if the earlier tasks did not run
     */
    Optional<String> wanted(PackagePlan.Changed there, Optional<PackagePlan.Changed> own) {
        Optional<String> version = name.stream()
                .filter(one -> one.startsWith(there.name() + "="))
                .map(one -> one.substring(one.indexOf('=') + 1))
                .findFirst();
        if (version.isPresent()) {
            return version.get().endsWith("*")
                    ? there.after()
                            .filter(now -> now.startsWith(version.get().replace("*", "")))
                            .or(() -> own.flatMap(PackagePlan.Changed::after))
                            .or(there::before)
                    : version;
        }
        boolean named = name.contains(there.name());
        if (named && state == State.ABSENT) {
            return Optional.empty();
        }
        boolean newest = state == State.LATEST && (named || isAll());
        if (there.after().isPresent() && !newest) {
            return there.after();
        }
        // A package that this task does not change is already the newest, or is a dependency.
        return own.isPresent()
                ? own.get().after()
                : named || isAll() ? there.before().or(there::after) : there.after();
    }

    /** The desired state of the packages. */
    public enum State {
        PRESENT,
        LATEST,
        ABSENT;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}

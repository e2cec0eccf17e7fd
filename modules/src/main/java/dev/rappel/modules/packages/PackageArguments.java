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

/** Arguments of {@code package}; Ansible's names where the meaning is Ansible's. */
public record PackageArguments(
        @Doc(
                        "The packages, each as `nginx` or with its version as `nginx=1.24.0-2` or"
                                + " `nginx=1.24.*`. `*` with `state: latest`: all that are installed. `[]` with"
                                + " `update_cache`: only the sources are asked.")
                @ExampleValue("[nginx, curl]")
                List<String> name,
        @Doc(
                        "`present`: they are installed, in whatever version where none is named."
                                + " `latest`: in the newest one that the host's sources have. `absent`: they"
                                + " are not installed; what the user has changed in their configuration"
                                + " stays.")
                @DefaultValue("present")
                State state,
        @Doc(
                        "Whether to ask the sources first what they have now. A plan does so in a folder"
                                + " of its own, and leaves what apt knows as it is.")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean updateCache,
        @Doc(
                        "How many seconds old may be what apt knows of its sources. Older, they are"
                                + " asked as with `update_cache`; the other tools decide that themselves.")
                @ExampleValue("3600")
                Optional<Integer> cacheValidTime,
        @Doc(
                        "Whether packages come along that the wanted ones only recommend. Left out: as"
                                + " the host is set up.")
                @ExampleValue("false")
                Optional<Boolean> installRecommends,
        @Doc(
                        "With `absent`: whether the configuration goes too, also of packages that were"
                                + " removed without it. Only apt keeps it otherwise.")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean purge,
        @Doc("Variables for the tool that the host has, such as the proxy.")
                @DefaultValue("{}")
                @ExampleValue("{http_proxy: \"http://proxy:3128\"}")
                Map<String, String> environment,
        @Doc("How long to wait for another program that changes packages, in seconds.")
                @DefaultValue("60")
                @ExampleValue("600")
                int lockTimeout,
        @Doc("How long the change may take.") @DefaultValue("30m") @ExampleValue("2h")
                Duration deadline) {

    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9][A-Za-z0-9+._:-]*(=[A-Za-z0-9+._:~^-]+[*]?)?");

    public PackageArguments {
        boolean some = !name.isEmpty();
        name = CommaSeparated.split(name);
        if (some && name.isEmpty()) {
            throw new IllegalArgumentException("`name` names no package");
        }
        for (String one : name) {
            if (!one.equals("*") && !NAME.matcher(one).matches()) {
                throw new IllegalArgumentException(
                        "`"
                                + one
                                + "` is not a package's name"
                                + (one.matches("@.*|.*/.*")
                                        ? ": install a file or a group of packages with `command`"
                                                + " and `unless`"
                                        : one.matches(".+[<>*].*")
                                                ? ": write a version as `nginx=1.24.*`, and other"
                                                        + " names in full"
                                                : ""));
            }
        }
        if (name.contains("*") && (name.size() > 1 || state != State.LATEST)) {
            throw new IllegalArgumentException("`*` stands alone, with `state: latest`");
        }
        if (state != State.PRESENT && name.stream().anyMatch(one -> one.contains("="))) {
            throw new IllegalArgumentException("a version goes with `state: present`");
        }
        EnvironmentNames.check(environment.keySet());
        if (cacheValidTime.filter(age -> age < 0).isPresent()) {
            throw new IllegalArgumentException("`cache_valid_time` is a number of seconds");
        }
        if (lockTimeout < 0 || lockTimeout > 86_400) {
            throw new IllegalArgumentException(
                    "`lock_timeout` is a number of seconds from 0 to those of a day");
        }
        if (deadline.isNegative() || deadline.isZero()) {
            throw new IllegalArgumentException("`deadline` must be longer than nothing");
        }
    }

    /** The age in seconds from which on the host's sources are asked anew; empty for never. */
    String staleAfter() {
        return cacheValidTime.map(age -> Integer.toString(age)).orElse(updateCache ? "0" : "");
    }

    boolean isAll() {
        return name.contains("*");
    }

    /**
     * The version that a package has once the task is done; empty for none.
     *
     * @param there what earlier tasks make of it
     * @param own what this task would make of it without them
     */
    Optional<String> wanted(PackagePlan.Changed there, Optional<PackagePlan.Changed> own) {
        Optional<String> version =
                name.stream()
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
        // A package that this task does not change is the newest, or is installed for others.
        return own.isPresent()
                ? own.get().after()
                : named || isAll() ? there.before().or(there::after) : there.after();
    }

    /** The wanted state of the packages. */
    public enum State {
        PRESENT,
        LATEST,
        ABSENT;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}

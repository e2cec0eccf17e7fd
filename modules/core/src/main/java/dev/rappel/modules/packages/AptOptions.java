package dev.rappel.modules.packages;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The arguments that only apt takes. */
public record AptOptions(
        @Doc("The maximum age of the package lists, in seconds.") @DefaultValue("0")
        int cacheValidTime,

        @Doc("How often to try refreshing the package lists.") @DefaultValue("5")
        int updateCacheRetries,

        @Doc("The longest delay between those attempts, in seconds.") @DefaultValue("12")
        int updateCacheRetryMaxDelay,

        @Doc("The path or URL of a package file to install.")
        Optional<String> deb,

        @Doc("Upgrades all packages: `yes`, `safe`, `full` or `dist`.") @DefaultValue("\"no\"")
        String upgrade,

        @Doc("The release to install from.") Optional<String> defaultRelease,
        @Doc("Whether to install recommended packages.") Optional<Boolean> installRecommends,

        @Doc("Whether removing a package deletes its configuration files.") @DefaultValue("false")
        boolean purge,

        @Doc("Options for dpkg, separated by commas.") @DefaultValue("force-confdef,force-confold")
        String dpkgOptions,

        @Doc("Whether to pass `--force-yes` to apt-get.") @DefaultValue("false")
        boolean force,

        @Doc("Whether to install packages that cannot be authenticated.") @DefaultValue("false")
        boolean allowUnauthenticated,

        @Doc("Whether to change packages that are on hold.") @DefaultValue("false")
        boolean allowChangeHeldPackages,

        @Doc("Whether to fail instead of removing a package.") @DefaultValue("false")
        boolean failOnAutoremove,

        @Doc("Whether to skip packages that are not installed.") @DefaultValue("false")
        boolean onlyUpgrade,

        @Doc("Whether to delete downloaded packages that are obsolete.") @DefaultValue("false")
        boolean autoclean,

        @Doc("Whether to delete all downloaded packages first.") @DefaultValue("false")
        boolean clean,

        @Doc("The exit status of policy-rc.d during the change; 101 keeps services from starting.")
        Optional<Integer> policyRcD,

        @Doc("Whether to upgrade with apt-get even if aptitude is installed.") @DefaultValue("false")
        boolean forceAptGet,

        @Doc("Has no effect: the host needs no Python.") @DefaultValue("true")
        boolean autoInstallModuleDeps) {
    /** The options of a task that sets none. */
    public static final AptOptions DEFAULTS = new AptOptions(
            0,
            5,
            12,
            Optional.empty(),
            "no",
            Optional.empty(),
            Optional.empty(),
            false,
            "force-confdef,force-confold",
            false,
            false,
            false,
            false,
            false,
            false,
            false,
            Optional.empty(),
            false,
            true);

    public AptOptions {
        deb = deb.filter(file -> !file.isEmpty());
        defaultRelease = defaultRelease.filter(release -> !release.isEmpty());
        upgrade = switch (upgrade) {
            case "yes", "True", "true", "safe" -> "safe";
            case "no", "False", "false" -> "no";
            case "dist", "full" -> upgrade;
            default -> throw new IllegalArgumentException("`upgrade` must be `yes`, `no`, `safe`, `full` or `dist`");
        };
        if (deb.filter(file -> !file.contains("://") && (!file.startsWith("/") || file.contains(",")))
                .isPresent()) {
            throw new IllegalArgumentException("`deb` must be one absolute path or URL");
        }
        if (!dpkgOptions.matches("[^\\s,]+(,[^\\s,]+)*")) {
            throw new IllegalArgumentException("`dpkg_options` must be a comma-separated list without spaces");
        }
        if (updateCacheRetries < 1 || updateCacheRetryMaxDelay < 0) {
            throw new IllegalArgumentException(
                    "`update_cache_retries` must be positive, and `update_cache_retry_max_delay` not negative");
        }
    }

    boolean upgrades() {
        return !upgrade.equals("no");
    }

    /** Names what a task with these options removes if it finds it. */
    public List<String> removals(PackageSelection selection) {
        List<String> removals = new ArrayList<>(selection.removals());
        if (clean || autoclean) {
            removals.add("downloaded packages");
        }
        return removals;
    }
}

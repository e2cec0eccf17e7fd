package dev.rappel.ansible.modules.packages;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import java.util.Locale;

/** The package manager of a host, detected in the same order as by {@code packages.sh}. */
public enum PackageManager {
    APT,
    ZYPPER,
    DNF,
    NONE;

    private static final String SCRIPT = ScriptFactory.text(PackageManager.class, "package-manager.sh");

    static PackageManager of(HostAccess host) throws Failure, InterruptedException {
        return valueOf(
                ScriptFactory.parseOutput(host.run(ScriptFactory.reading(SCRIPT)), "cannot detect the package manager")
                        .getOrDefault("manager", "NONE"));
    }

    /** Returns the failure for a task that this package manager cannot perform. */
    Failure unsupported(String why) {
        return Failure.of(Failure.Kind.FAILED, "cannot plan the package changes")
                .why(why)
                .help("correct the task, or limit it with `when: ansible_facts.pkg_mgr != '"
                        + name().toLowerCase(Locale.ROOT) + "'`");
    }
}

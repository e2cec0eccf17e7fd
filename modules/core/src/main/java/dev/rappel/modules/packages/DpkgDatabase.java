package dev.rappel.modules.packages;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a Debian host knows about its packages without starting apt.
 *
 * @param refreshed when the package lists were last refreshed, in seconds since the epoch
 * @param age the seconds since then, by the host's clock
 * @param hasLists whether any package list exists
 * @param packages by name, which includes the architecture only if that is foreign
 * @param automatic the packages that are marked as automatically installed
 * @param satisfied the requested {@code name>=version} constraints that hold
 */
record DpkgDatabase(
        boolean root,
        long refreshed,
        long age,
        boolean hasLists,
        boolean hasAptitude,
        String architecture,
        Map<String, Entry> packages,
        Set<String> automatic,
        Set<String> satisfied) {
    private static final String SCRIPT = ScriptFactory.text(DpkgDatabase.class, "dpkg-database.sh");
    private static final String INSTALLED = "installed";

    /** A package of which at least the configuration files are on the host. */
    record Entry(String status, String version) {
        boolean isInstalled() {
            return status.equals(INSTALLED);
        }

        boolean isRemoved() {
            return status.equals("config-files");
        }
    }

    static Script query(List<String> names) {
        return ScriptFactory.reading(
                SCRIPT, names.stream().filter(name -> name.contains(">=")).toArray(String[]::new));
    }

    static DpkgDatabase read(ScriptResult reply) throws Failure {
        Map<String, String> output = ScriptFactory.parseOutput(reply, "cannot list the host's Debian packages");
        String architecture = output.getOrDefault("architecture", "");
        Map<String, Entry> packages = new TreeMap<>();
        Set<String> automatic = new HashSet<>();
        Set<String> satisfied = new HashSet<>();
        for (String line : reply.out().lines().toList()) {
            String[] words = line.split(" ", -1);
            if (words.length == 5 && words[0].equals("package") && !words[3].equals("not-installed")) {
                packages.put(key(words[1] + ":" + words[2], architecture), new Entry(words[3], words[4]));
            } else if (words.length == 3 && words[0].equals("automatic")) {
                automatic.add(key(words[1] + ":" + words[2], architecture));
            } else if (words.length == 2 && words[0].equals("satisfied")) {
                satisfied.add(words[1]);
            }
        }
        long refreshed = Long.parseLong(output.getOrDefault("refreshed", "0"));
        return new DpkgDatabase(
                output.getOrDefault("me", "").equals("0"),
                refreshed,
                Long.parseLong(output.getOrDefault("now", "0")) - refreshed,
                output.containsKey("lists"),
                output.containsKey("aptitude"),
                architecture,
                packages,
                automatic,
                satisfied);
    }

    /** Returns the name under which a package is listed. */
    String key(String name) {
        return key(name, architecture);
    }

    private static String key(String name, String architecture) {
        return name.replaceFirst(":(all|" + Pattern.quote(architecture) + ")$", "");
    }

    Optional<Entry> find(String name) {
        return Optional.ofNullable(packages.get(key(name)));
    }

    /** Returns the database after these changes. New packages count as automatic until they are marked. */
    DpkgDatabase after(List<PackagePlan.Changed> changes, Set<String> markedManual) {
        Map<String, Entry> predicted = new TreeMap<>(packages);
        Set<String> marks = new HashSet<>(automatic);
        for (PackagePlan.Changed change : changes) {
            change.after()
                    .ifPresentOrElse(
                            version -> predicted.put(change.name(), new Entry(INSTALLED, version)),
                            () -> predicted.remove(change.name()));
            if (change.before().isEmpty()) {
                marks.add(change.name());
            }
        }
        marks.removeAll(markedManual);
        return new DpkgDatabase(root, refreshed, age, hasLists, hasAptitude, architecture, predicted, marks, satisfied);
    }

    /** Returns the database after a refresh of the package lists. */
    DpkgDatabase afterRefresh() {
        return new DpkgDatabase(root, refreshed, 0, true, hasAptitude, architecture, packages, automatic, satisfied);
    }
}

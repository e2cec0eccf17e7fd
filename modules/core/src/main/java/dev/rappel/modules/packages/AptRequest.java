package dev.rappel.modules.packages;

import dev.rappel.engine.text.syntax.GlobPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a task has to ask of apt-get, decided from dpkg's database alone.
 *
 * @param command apt-get's command and its own options; empty if apt-get is not needed
 * @param targets the packages that follow the command
 * @param named the packages that must be marked as manually installed, if they are installed
 */
record AptRequest(List<String> command, List<String> targets, Set<String> named) {
    static final AptRequest NONE = new AptRequest(List.of(), List.of(), Set.of());
    private static final Pattern SPEC = Pattern.compile("(.+?)(?:(>?=)(.*))?");

    static AptRequest of(AptArguments args, DpkgDatabase database) {
        AptOptions options = args.options();
        List<String> names = args.selection().names().stream()
                .filter(name -> !name.equals("*"))
                .toList();
        if (args.upgradesAll()) {
            return whole(
                    options.upgrade().matches("dist|full")
                            ? List.of("dist-upgrade")
                            : List.of("upgrade", "--with-new-pkgs"));
        }
        // Ansible ends a task without packages after the refresh or after `clean`.
        if (options.deb().isPresent() || (args.isBare() && (args.managesLists() || options.clean()))) {
            return NONE;
        }
        if (names.isEmpty()) {
            return options.autoclean()
                    ? whole(List.of("autoclean"))
                    : args.selection().autoremove() ? whole(List.of("autoremove")) : NONE;
        }
        return switch (args.selection().state()) {
            case "absent" -> removal(names, options.purge(), database);
            case "build-dep" -> new AptRequest(List.of("build-dep"), names, Set.of());
            default -> installation(names, args, database);
        };
    }

    private static AptRequest whole(List<String> command) {
        return new AptRequest(command, List.of(), Set.of());
    }

    private static AptRequest removal(List<String> names, boolean purge, DpkgDatabase database) {
        List<String> targets = new ArrayList<>();
        for (String written : names) {
            Spec spec = Spec.parse(written);
            for (String name : spec.known(database)) {
                DpkgDatabase.Entry entry = database.find(name).orElseThrow();
                if (purge || (entry.isInstalled() && spec.accepts(entry, database))) {
                    targets.add(name);
                }
            }
        }
        return new AptRequest(targets.isEmpty() ? List.of() : List.of("remove"), targets, Set.of());
    }

    private static AptRequest installation(List<String> names, AptArguments args, DpkgDatabase database) {
        boolean latest = args.selection().state().equals("latest");
        List<String> targets = new ArrayList<>();
        Set<String> named = new TreeSet<>();
        for (String written : names) {
            Spec spec = Spec.parse(written);
            List<String> known = spec.known(database);
            named.addAll(spec.isPattern() ? known : List.of(database.key(spec.name())));
            List<DpkgDatabase.Entry> installed = known.stream()
                    .flatMap(name -> database.find(name).stream())
                    .filter(DpkgDatabase.Entry::isInstalled)
                    .toList();
            // A version with a wildcard selects the newest match, which only apt knows.
            boolean needed = installed.isEmpty()
                    ? !args.options().onlyUpgrade()
                    : (latest && !spec.operator().equals("="))
                            || spec.version().contains("*")
                            || !installed.stream().allMatch(entry -> spec.accepts(entry, database));
            if (needed) {
                targets.add(spec.operator().equals("=") ? written : spec.name());
            }
        }
        return new AptRequest(targets.isEmpty() ? List.of() : List.of("install"), targets, named);
    }

    /** Returns the installed packages that are older than the task's {@code NAME>=VERSION}, each with that version. */
    static Map<String, String> unmetMinimums(AptArguments args, DpkgDatabase database) {
        Map<String, String> minimums = new TreeMap<>();
        for (String written : args.selection().names()) {
            Spec spec = Spec.parse(written);
            database.find(spec.name())
                    .filter(entry ->
                            spec.operator().equals(">=") && entry.isInstalled() && !spec.accepts(entry, database))
                    .ifPresent(_ -> minimums.put(database.key(spec.name()), spec.version()));
        }
        return minimums;
    }

    boolean needsApt() {
        return !command.isEmpty();
    }

    /** Whether the outcome depends on what the repositories offer. */
    boolean needsLists() {
        return needsApt() && !command.getFirst().matches("remove|autoremove|autoclean");
    }

    /** Returns all arguments of apt-get. */
    List<String> arguments(AptArguments args) {
        List<String> arguments = new ArrayList<>(options(args));
        if (args.selection().autoremove()) {
            arguments.add("--auto-remove");
        }
        if (command.contains("install") && args.options().onlyUpgrade()) {
            arguments.add("--only-upgrade");
        }
        if (args.selection().state().equals("fixed")) {
            arguments.add("--fix-broken");
        }
        if (!needsLists() && args.options().purge()) {
            arguments.add("--purge");
        }
        if (needsLists() && args.options().failOnAutoremove()) {
            arguments.add("--no-remove");
        }
        arguments.addAll(command);
        arguments.addAll(targets);
        return arguments;
    }

    /** Returns the options that apply to every command of apt-get. */
    static List<String> options(AptArguments args) {
        AptOptions options = args.options();
        // Without Pattern-Only, apt-get reads an unknown name such as python3.9 as a regular expression.
        List<String> words = new ArrayList<>(List.of(
                "-y",
                "-o",
                "APT::Cmd::Pattern-Only=true",
                "-o",
                "DPkg::Lock::Timeout=" + args.selection().lockTimeout()));
        for (String option : options.dpkgOptions().split(",", -1)) {
            words.addAll(List.of("-o", "Dpkg::Options::=--" + option));
        }
        options.defaultRelease().ifPresent(release -> words.addAll(List.of("-t", release)));
        options.installRecommends()
                .filter(_ -> !args.upgradesAll())
                .ifPresent(wanted -> words.addAll(List.of("-o", "APT::Install-Recommends=" + wanted)));
        Map<String, Boolean> flags = new TreeMap<>(Map.of(
                "--force-yes", options.force(),
                "--allow-unauthenticated", options.allowUnauthenticated(),
                "--allow-downgrades", args.selection().allowDowngrade(),
                "--allow-change-held-packages", options.allowChangeHeldPackages() && !args.upgradesAll()));
        flags.forEach((flag, set) -> {
            if (set) {
                words.add(flag);
            }
        });
        return words;
    }

    /** A package as a task names it: {@code nginx}, {@code php*}, {@code nginx=1.24.*} or {@code nginx>=1.24}. */
    private record Spec(String name, String operator, String version) {
        static Spec parse(String written) {
            Matcher parts = SPEC.matcher(written);
            return parts.matches() && parts.group(2) != null
                    ? new Spec(parts.group(1), parts.group(2), parts.group(3))
                    : new Spec(written, "", "");
        }

        boolean isPattern() {
            return name.contains("*") || name.contains("?");
        }

        /** Returns the matching packages that dpkg knows. */
        List<String> known(DpkgDatabase database) {
            if (!isPattern()) {
                return database.find(name).isPresent() ? List.of(database.key(name)) : List.of();
            }
            return database.packages().keySet().stream()
                    .filter(known -> name.contains(":") || !known.contains(":"))
                    .filter(GlobPattern.withoutClasses(name)::matches)
                    .toList();
        }

        boolean accepts(DpkgDatabase.Entry entry, DpkgDatabase database) {
            return switch (operator) {
                case "=" -> GlobPattern.withoutClasses(version).matches(entry.version());
                case ">=" -> database.satisfied().contains(name + operator + version);
                default -> true;
            };
        }
    }
}

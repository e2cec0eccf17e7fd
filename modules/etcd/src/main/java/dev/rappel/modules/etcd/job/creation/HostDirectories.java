package dev.rappel.modules.etcd.job.creation;

import static dev.rappel.modules.etcd.member.start.PathFacts.fromRoot;
import static dev.rappel.modules.etcd.member.start.PathFacts.parent;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.start.PathFacts;
import dev.rappel.modules.etcd.member.start.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directories that a creation writes to, as they are on one host.
 *
 * @param account the output of {@code account-facts.sh}
 */
record HostDirectories(NewMemberSettings settings, PathFacts facts, KeywordLines account) {
    private static final String USER = "etcd";

    /** The room that a new database needs to grow. */
    private static final long MIN_DATA_BYTES = 384_000_000;

    /** The unit's sandbox hides these, or a boot empties them. */
    private static final Pattern HIDDEN = Pattern.compile("/(home|root|run|tmp|var/tmp|dev|proc|sys)(/.*)?");

    private static final Pattern READ_ONLY_IN_SANDBOX = Pattern.compile("/(usr|boot|efi|etc)(/.*)?");

    /** @param files further paths to describe, for {@link #accessProblem} */
    static HostDirectories on(HostAccess host, NewMemberSettings settings, List<String> files)
            throws Failure, InterruptedException {
        SafetyQuery paths = PathFacts.query(
                owned(settings).keySet(),
                Stream.concat(shared(settings).keySet().stream(), files.stream())
                        .toList());
        SafetyQuery account =
                SafetyQuery.of("the user etcd", ScriptFactory.text(HostDirectories.class, "account-facts.sh"));
        host.prefetch(List.of(paths.script(), account.script()), List.of());
        return new HostDirectories(
                settings, PathFacts.parse(paths.output(host)), KeywordLines.parse(account.output(host)));
    }

    /** Returns the directories that the member must own, each with the advice on how to move it. */
    private static Map<String, String> owned(NewMemberSettings settings) {
        Map<String, String> directories = new TreeMap<>();
        settings.option("wal-dir").ifPresent(wal -> {
            String advice =
                    "set wal-dir in etcd_options to DIRECTORY/wal, with a new DIRECTORY: etcd also writes to the parent";
            directories.put(parent(wal), advice);
            directories.put(wal, advice);
        });
        directories.put(settings.dataDir(), "set data-dir in etcd_options to a new directory");
        return directories;
    }

    /** Like {@link #owned}, for those that only receive files. */
    private static Map<String, String> shared(NewMemberSettings settings) {
        MemberLayout layout = settings.layout();
        Map<String, String> directories = new TreeMap<>();
        directories.put(MemberLayout.UNIT_DIRECTORY, "make it writable: systemd needs the unit there");
        directories.put(layout.binDir(), "set etcd_bin_dir to another directory");
        for (String path :
                settings.tls() ? List.of(layout.configDir(), layout.pkiDir()) : List.of(layout.configDir())) {
            directories.put(path, "set etcd_config_dir to another directory");
        }
        return directories;
    }

    /** Returns the acts that create the account and each missing directory, parents first. */
    List<Act> acts() {
        List<Act> acts = new ArrayList<>();
        if (!hasAccount()) {
            acts.add(Act.quiet(
                    Act.Kind.CREATE,
                    "user " + USER,
                    "a system account with its group",
                    ScriptFactory.step(
                            SafetyQuery.withFunctions(ScriptFactory.text(HostDirectories.class, "account.sh")),
                            settings.dataDir())));
        }
        Stream.concat(owned(settings).keySet().stream(), shared(settings).keySet().stream())
                .flatMap(path -> fromRoot(path).stream())
                .distinct()
                .sorted()
                .filter(path -> !facts.exists(path) || needsTakeover(path))
                .forEach(path -> acts.add(prepare(path)));
        return acts;
    }

    private Act prepare(String path) {
        boolean isOwned = owned(settings).containsKey(path);
        String mode = isOwned ? "700" : "755";
        String owner = isOwned ? "etcd:etcd" : "root:root";
        return Act.quiet(
                facts.exists(path) ? Act.Kind.CHANGE : Act.Kind.CREATE,
                path,
                "%s 0%s, %s".formatted(facts.exists(path) ? "empty directory, becomes" : "directory,", mode, owner),
                ScriptFactory.step(ScriptFactory.text(HostDirectories.class, "directory.sh"), path, mode, owner));
    }

    private boolean needsTakeover(String path) {
        // Beside other files, any mode that lets the member write will do.
        String mode = otherEntries(path).isEmpty() ? "drwx------" : "drwx";
        return owned(settings).containsKey(path)
                && facts.permissions(path)
                        .filter(now -> now.owner().equals(USER)
                                && now.mode().replace('S', '-').startsWith(mode))
                        .isEmpty();
    }

    private List<String> otherEntries(String directory) {
        return facts.entries(directory).stream()
                .filter(name -> !name.equals("lost+found") && !owned(settings).containsKey(directory + "/" + name))
                .toList();
    }

    /**
     * Returns why the member cannot be installed, or could not use its directories.
     *
     * @param uploads the files that remain to be written
     */
    Optional<HostProblem> problem(List<Upload> uploads) {
        List<HostProblem> problems = new ArrayList<>();
        if (!account.all("missing").isEmpty()) {
            problems.add(new HostProblem(
                    "the user etcd cannot be created without " + String.join(" and ", account.all("missing")),
                    "install the shadow tools, or create the user and the group etcd"));
        }
        if (!hasAccount() && facts.isReadOnly("/etc")) {
            problems.add(new HostProblem("/etc is read-only, so the user etcd cannot be created", "make it writable"));
        }
        Placement placement = Placement.ofNewMember(
                settings.dataDir(), settings.option("wal-dir").orElse(""), MIN_DATA_BYTES);
        Map<String, String> obstacles = placement.obstacles(facts).stream()
                .collect(Collectors.toMap(
                        Placement.Obstacle::directory, found -> found.problem().what(), (first, _) -> first));
        owned(settings)
                .forEach((path, advice) -> Optional.ofNullable(obstacles.get(path))
                        .or(() -> whyUnreachable(path))
                        .or(() -> whyNotOwnable(path))
                        .ifPresent(why -> problems.add(new HostProblem(why, advice))));
        shared(settings).forEach((path, advice) -> {
            long bytes = uploads.stream()
                    .filter(file -> parent(file.target()).equals(path))
                    .mapToLong(file -> file.content().size())
                    .sum();
            Optional<HostProblem> unwritable =
                    bytes > 0 ? Placement.whyUnwritable(facts, path, bytes) : Optional.empty();
            unwritable
                    .map(HostProblem::what)
                    .or(() -> whyUnusable(path))
                    .ifPresent(why -> problems.add(new HostProblem(why, advice)));
        });
        return problems.stream().findFirst();
    }

    private Optional<String> whyUnusable(String path) {
        if (path.equals(settings.layout().binDir())) {
            return facts.mount(path)
                    .filter(mount -> mount.options().contains("noexec"))
                    .map(mount -> "%s is on %s, which is mounted noexec".formatted(path, mount.target()))
                    .or(() -> whyUnreachable(path));
        }
        // systemd reads the other files as root.
        return path.equals(settings.layout().pkiDir()) ? whyUnreachable(path) : Optional.empty();
    }

    private Optional<String> whyUnreachable(String directory) {
        if (HIDDEN.matcher(directory).matches()
                || HIDDEN.matcher(facts.resolved(directory)).matches()) {
            return Optional.of(facts.resolved(directory) + " is temporary, or hidden by the unit's sandbox");
        }
        return fromRoot(directory).stream()
                .filter(path -> facts.isDanglingLink(path) || !permits(path, "xst"))
                .findFirst()
                .map(path -> facts.isDanglingLink(path)
                        ? path + " is a dangling link"
                        : "the user etcd cannot enter " + path);
    }

    private Optional<String> whyNotOwnable(String path) {
        List<String> others = otherEntries(path);
        if (READ_ONLY_IN_SANDBOX.matcher(facts.resolved(path)).matches()) {
            return Optional.of(facts.resolved(path) + " is read-only in the unit's sandbox");
        } else if (settings.option("wal-dir").equals(Optional.of(path))) {
            return Stream.concat(Stream.of(settings.dataDir()), shared(settings).keySet().stream())
                    .filter(other -> fromRoot(other).contains(path))
                    .findFirst()
                    .map("etcd would delete %s, with all else in its WAL directory"::formatted);
        }
        return !others.isEmpty() && needsTakeover(path)
                ? Optional.of("%s holds other files, such as %s, and would have to belong to the user etcd"
                        .formatted(path, others.getFirst()))
                : Optional.empty();
    }

    /** Returns why the member could not open a file that one of its options names. */
    Optional<HostProblem> accessProblem(String file, boolean writes) {
        String needed = writes && !facts.exists(file) ? parent(file) : file;
        Optional<String> why = Optional.empty();
        if (!facts.exists(needed) && !owned(settings).containsKey(needed)) {
            why = Optional.of(needed + " does not exist");
        } else if (!permits(needed, writes ? "w" : "r")
                || (writes
                        && (facts.isReadOnly(needed)
                                || READ_ONLY_IN_SANDBOX
                                        .matcher(facts.resolved(needed))
                                        .matches()))) {
            why = Optional.of("the user etcd cannot " + (writes ? "write to " : "read ") + needed);
        }
        return why.map(text -> new HostProblem(
                text + ", but etcd_options needs it", "provide it for the user etcd, or correct etcd_options"));
    }

    /** Whether the member will have one of these letters of a mode. An ACL is assumed to grant it. */
    private boolean permits(String path, String letters) {
        Optional<PathFacts.Permissions> found = facts.permissions(path);
        if (found.isEmpty()
                || found.get().mode().endsWith("+")
                || owned(settings).containsKey(path)) {
            return true;
        }
        PathFacts.Permissions now = found.get();
        boolean isInGroup = List.of((USER + " " + account.first("groups").orElse("")).split(" ", -1))
                .contains(now.group());
        int start = now.owner().equals(USER) ? 1 : isInGroup ? 4 : 7;
        return now.mode().substring(start, start + 3).chars().anyMatch(letter -> letters.indexOf(letter) >= 0);
    }

    private boolean hasAccount() {
        return account.first("groups").isPresent();
    }
}

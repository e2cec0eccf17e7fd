package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directories that a creation writes to, as they are on one host.
 *
 * @param facts the output of {@code paths.sh}
 */
record HostDirectories(NewMemberSettings settings, KeywordLines facts) {
    private static final String USER = "etcd";

    /** etcd preallocates two WAL segments of 64 MB, and its database needs room to grow. */
    private static final long MIN_DATA_BYTES = 512L << 20;

    private static final long MIN_WAL_BYTES = 128L << 20;

    /** The unit's sandbox hides these, or a boot empties them. */
    private static final Pattern HIDDEN = Pattern.compile("/(home|root|run|tmp|var/tmp|dev|proc|sys)(/.*)?");

    private static final Pattern READ_ONLY_IN_SANDBOX = Pattern.compile("/(usr|boot|efi|etc)(/.*)?");

    /** @param mode such as {@code drwxr-xr-x}, followed by {@code +} if there is an ACL */
    private record Permissions(String mode, String owner, String group) {}

    private record Mount(long freeBytes, List<String> options, String target) {}

    /** @param files further paths to describe, for {@link #accessProblem} */
    static HostDirectories on(HostAccess host, NewMemberSettings settings, List<String> files)
            throws Failure, InterruptedException {
        Stream<String> paths = Stream.of(
                        owned(settings).keySet(), shared(settings).keySet(), files)
                .flatMap(Collection::stream)
                .flatMap(path -> fromRoot(path).stream())
                .distinct();
        return new HostDirectories(
                settings,
                KeywordLines.parse(SafetyQuery.of(
                                "the member's directories",
                                ScriptFactory.text(HostDirectories.class, "paths.sh"),
                                Stream.concat(
                                                Stream.of(String.join(
                                                        " ", owned(settings).keySet())),
                                                paths)
                                        .toArray(String[]::new))
                        .output(host)));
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
                .filter(path -> !exists(path) || needsTakeover(path))
                .forEach(path -> acts.add(prepare(path)));
        return acts;
    }

    private Act prepare(String path) {
        boolean isOwned = owned(settings).containsKey(path);
        String mode = isOwned ? "700" : "755";
        String owner = isOwned ? "etcd:etcd" : "root:root";
        return Act.quiet(
                exists(path) ? Act.Kind.CHANGE : Act.Kind.CREATE,
                path,
                "%s 0%s, %s".formatted(exists(path) ? "empty directory, becomes" : "directory,", mode, owner),
                ScriptFactory.step(ScriptFactory.text(HostDirectories.class, "directory.sh"), path, mode, owner));
    }

    private boolean needsTakeover(String path) {
        // Beside other files, any mode that lets the member write will do.
        String mode = otherEntries(path).isEmpty() ? "drwx------" : "drwx";
        return owned(settings).containsKey(path)
                && permissions(path)
                        .filter(now -> now.owner().equals(USER)
                                && now.mode().replace('S', '-').startsWith(mode))
                        .isEmpty();
    }

    private List<String> otherEntries(String directory) {
        return facts.all("entry:" + directory).stream()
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
        if (!facts.all("missing").isEmpty()) {
            problems.add(new HostProblem(
                    "the user etcd cannot be created without " + String.join(" and ", facts.all("missing")),
                    "install the shadow tools, or create the user and the group etcd"));
        }
        if (!hasAccount() && isReadOnly("/etc")) {
            problems.add(new HostProblem("/etc is read-only, so the user etcd cannot be created", "make it writable"));
        }
        owned(settings)
                .forEach((path, advice) -> whyUnwritable(
                                path, path.equals(settings.dataDir()) ? MIN_DATA_BYTES : MIN_WAL_BYTES)
                        .or(() -> whyUnreachable(path))
                        .or(() -> whyNotOwnable(path))
                        .ifPresent(why -> problems.add(new HostProblem(why, advice))));
        shared(settings).forEach((path, advice) -> {
            long bytes = uploads.stream()
                    .filter(file -> parent(file.target()).equals(path))
                    .mapToLong(file -> file.content().size())
                    .sum();
            whyUnwritable(path, bytes)
                    .filter(_ -> bytes > 0)
                    .or(() -> whyUnusable(path))
                    .ifPresent(why -> problems.add(new HostProblem(why, advice)));
        });
        return problems.stream().findFirst();
    }

    private Optional<String> whyUnwritable(String path, long bytes) {
        String existing = nearestExisting(path);
        if (permissions(existing).filter(now -> now.mode().startsWith("d")).isEmpty()) {
            return Optional.of(existing + " is not a directory");
        } else if (isReadOnly(existing)) {
            return Optional.of(
                    existing + " is read-only" + (existing.equals(path) ? "" : ", so " + path + " cannot be created"));
        }
        return mount(path)
                .filter(mount -> mount.freeBytes() < bytes)
                .map(_ -> "%s needs %s of free space".formatted(path, QuantityText.size(bytes)));
    }

    private Optional<String> whyUnusable(String path) {
        if (path.equals(settings.layout().binDir())) {
            return mount(path)
                    .filter(mount -> mount.options().contains("noexec"))
                    .map(mount -> "%s is on %s, which is mounted noexec".formatted(path, mount.target()))
                    .or(() -> whyUnreachable(path));
        }
        // systemd reads the other files as root.
        return path.equals(settings.layout().pkiDir()) ? whyUnreachable(path) : Optional.empty();
    }

    private Optional<String> whyUnreachable(String directory) {
        if (HIDDEN.matcher(directory).matches()
                || HIDDEN.matcher(resolved(directory)).matches()) {
            return Optional.of(resolved(directory) + " is temporary, or hidden by the unit's sandbox");
        }
        return fromRoot(directory).stream()
                .filter(path -> !permits(path, "xst"))
                .findFirst()
                .map(path -> "the user etcd cannot enter " + path);
    }

    private Optional<String> whyNotOwnable(String path) {
        List<String> others = otherEntries(path);
        if (READ_ONLY_IN_SANDBOX.matcher(resolved(path)).matches()) {
            return Optional.of(resolved(path) + " is read-only in the unit's sandbox");
        } else if (settings.option("wal-dir").equals(Optional.of(path))) {
            return whyNoWalDirectory(path);
        }
        return !others.isEmpty() && needsTakeover(path)
                ? Optional.of("%s holds other files, such as %s, and would have to belong to the user etcd"
                        .formatted(path, others.getFirst()))
                : Optional.empty();
    }

    /** A new member builds its WAL in {@code PATH.tmp}, deletes the directory, and renames that one (wal.Create). */
    private Optional<String> whyNoWalDirectory(String path) {
        boolean isLink = !resolved(path).equals(resolved(parent(path)) + path.substring(path.lastIndexOf('/')));
        if (isLink
                || mount(path)
                        .filter(mount -> mount.target().equals(resolved(path)))
                        .isPresent()) {
            return Optional.of("%s is a %s, but etcd replaces its WAL directory"
                    .formatted(path, isLink ? "symbolic link" : "mount point"));
        }
        List<String> entries = facts.all("entry:" + path);
        // CreationRules decide about a WAL.
        Stream<String> deleted = entries.stream().anyMatch(name -> name.endsWith(".wal"))
                ? Stream.empty()
                : entries.stream().map(name -> path + "/" + name);
        return Stream.concat(
                        deleted,
                        Stream.concat(Stream.of(settings.dataDir()), shared(settings).keySet().stream())
                                .filter(other -> fromRoot(other).contains(path)))
                .findFirst()
                .map(file -> "etcd would delete %s, with all else in its WAL directory".formatted(file));
    }

    /** Returns why the member could not open a file that one of its options names. */
    Optional<HostProblem> accessProblem(String file, boolean writes) {
        String needed = writes && !exists(file) ? parent(file) : file;
        Optional<String> why = Optional.empty();
        if (!exists(needed) && !owned(settings).containsKey(needed)) {
            why = Optional.of(needed + " does not exist");
        } else if (!permits(needed, writes ? "w" : "r")
                || (writes
                        && (isReadOnly(needed)
                                || READ_ONLY_IN_SANDBOX
                                        .matcher(resolved(needed))
                                        .matches()))) {
            why = Optional.of("the user etcd cannot " + (writes ? "write to " : "read ") + needed);
        }
        return why.map(text -> new HostProblem(
                text + ", but etcd_options needs it", "provide it for the user etcd, or correct etcd_options"));
    }

    /** Whether the member will have one of these letters of a mode. An ACL is assumed to grant it. */
    private boolean permits(String path, String letters) {
        Optional<Permissions> found = permissions(path);
        if (found.isEmpty()
                || found.get().mode().endsWith("+")
                || owned(settings).containsKey(path)) {
            return true;
        }
        Permissions now = found.get();
        boolean isInGroup = List.of((USER + " " + facts.first("groups").orElse("")).split(" ", -1))
                .contains(now.group());
        int start = now.owner().equals(USER) ? 1 : isInGroup ? 4 : 7;
        return now.mode().substring(start, start + 3).chars().anyMatch(letter -> letters.indexOf(letter) >= 0);
    }

    private boolean hasAccount() {
        return facts.first("groups").isPresent();
    }

    private boolean isReadOnly(String path) {
        return facts.all("readonly").contains(path);
    }

    private boolean exists(String path) {
        return permissions(path).isPresent();
    }

    private Optional<Permissions> permissions(String path) {
        return facts.all("path").stream()
                .map(line -> line.split(" ", 4))
                .filter(fields -> fields[3].equals(path))
                .map(fields -> new Permissions(fields[0], fields[1], fields[2]))
                .findFirst();
    }

    private Optional<Mount> mount(String path) {
        return facts.first("mount:" + nearestExisting(path))
                .map(line -> line.split(" ", 3))
                .map(fields -> new Mount(
                        fields[0].matches("[0-9]{1,18}") ? Long.parseLong(fields[0]) : Long.MAX_VALUE,
                        List.of(fields[1].split(",", -1)),
                        fields[2]));
    }

    private String resolved(String path) {
        String existing = nearestExisting(path);
        return facts.first("real:" + existing).orElse(existing) + path.substring(existing.length());
    }

    private String nearestExisting(String path) {
        return fromRoot(path).reversed().stream()
                .filter(this::exists)
                .findFirst()
                .orElse("/");
    }

    /** Returns the path's ancestors, followed by itself. */
    private static List<String> fromRoot(String path) {
        return path.equals("/")
                ? List.of(path)
                : Stream.concat(fromRoot(parent(path)).stream(), Stream.of(path))
                        .toList();
    }

    private static String parent(String path) {
        return path.lastIndexOf('/') < 1 ? "/" : path.substring(0, path.lastIndexOf('/'));
    }
}

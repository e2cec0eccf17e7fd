package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what a join needs of its host and cannot provide itself, and checks it all in one round trip. */
final class HostNeeds {
    /** etcd preallocates the current WAL segment and the next (server/storage/wal/file_pipeline.go). */
    private static final long WAL_BYTES = 2 * 64_000_000;

    /** The checks of {@code needs.sh}. Each text takes the subject, the free space and the required space. */
    enum Kind {
        USER("the user %s does not exist", "create the user %s"),
        GROUP("the group %s does not exist", "create the group %s"),
        ACCOUNT_TOOL("%s is not installed, so the member's account cannot be created", "install %s"),
        UNIT("the unit requires %s, which does not exist", "install %s"),
        PATH("the unit requires %s, which does not exist", "create %s as on the other members"),
        VACANT("%s is a file or a dangling link, not a directory", "remove %s"),
        WRITABLE("%s is on a read-only file system", "make %s writable"),
        NO_MOUNT(
                "the WAL directory %s is a mount point, which etcd cannot replace at its first start",
                "mount the disk at the parent of %s, or set wal-dir to a subdirectory on the other members"),
        LINKABLE(
                "the state directory %s also exists in /var/lib/private, so systemd cannot link it there",
                "move %s aside"),
        RENAMABLE(
                "the state directory %s is a mount point, which systemd cannot move for a dynamic user",
                "mount the disk of %s at the same name in /var/lib/private"),
        SPACE("only %2$s free at %1$s, and the new member needs %3$s", "free up disk space at %s");

        private final String problem;
        private final String help;

        Kind(String problem, String help) {
            this.problem = problem;
            this.help = help;
        }
    }

    private record Need(Kind kind, String subject, long bytes) {}

    private final Set<Need> needs = new LinkedHashSet<>();

    void add(Kind kind, String subject) {
        needs.add(new Need(kind, subject, 0));
    }

    /** Adds the space for a database of this size and for the WAL. */
    void addStorage(DataDirectories directories, long dbBytes) {
        boolean separateWal = !directories.wal().isEmpty();
        if (!directories.data().isEmpty()) {
            add(Kind.WRITABLE, directories.data());
            needs.add(new Need(Kind.SPACE, directories.data(), dbBytes + (separateWal ? 0 : WAL_BYTES)));
        }
        if (separateWal) {
            add(Kind.WRITABLE, directories.wal());
            add(Kind.NO_MOUNT, directories.wal());
            needs.add(new Need(Kind.SPACE, directories.wal(), WAL_BYTES));
        }
    }

    /**
     * Adds what systemd needs to start a unit.
     *
     * @param provided whether the join or systemd creates a path
     */
    void addUnit(UnitSandbox sandbox, Predicate<String> provided) {
        UnitSettings unit = sandbox.unit();
        Stream.of("Requires", "Requisite", "BindsTo")
                .flatMap(key -> unit.list("Unit", key).stream())
                .filter(name -> !name.contains("%"))
                .forEach(name -> add(Kind.UNIT, name));
        // A leading dash makes a command or a path optional.
        Stream<String> commands = Stream.of("ExecCondition", "ExecStartPre", "ExecStartPost")
                .flatMap(key -> unit.assignments("Service", key).stream())
                .flatMap(words -> words.stream().limit(1));
        Stream.concat(commands, unit.list("Service", "ReadWritePaths").stream())
                .map(path -> path.replaceAll("^[@:+!]+|/+$", ""))
                .filter(path -> path.matches("/[^%$]+") && !provided.test(path))
                .forEach(path -> add(Kind.PATH, path));
        for (String directory : sandbox.privateDirectories()) {
            add(Kind.LINKABLE, directory);
            add(Kind.RENAMABLE, directory);
        }
    }

    /** @throws Failure of kind REFUSED, with all needs that the host does not meet */
    void check(HostAccess host) throws Failure, InterruptedException {
        List<Need> all = List.copyOf(needs);
        String[] arguments = all.stream()
                .flatMap(need -> Stream.of(need.kind.name(), need.subject, Long.toString(need.bytes)))
                .toArray(String[]::new);
        List<HostProblem> problems = new ArrayList<>();
        for (String line : SafetyQuery.of(
                        "the requirements of the new member",
                        ScriptFactory.text(HostNeeds.class, "needs.sh"),
                        arguments)
                .lines(host)) {
            String[] fields = line.split(" ", 2);
            Need need = all.get(Integer.parseInt(fields[0]));
            problems.add(new HostProblem(
                    need.kind.problem.formatted(
                            need.subject, QuantityText.size(Long.parseLong(fields[1])), QuantityText.size(need.bytes)),
                    need.kind.help.formatted(need.subject)));
        }
        if (!problems.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            problems.stream().map(HostProblem::what).collect(Collectors.joining("; ")))
                    .help("on " + host.name() + ", "
                            + problems.stream().map(HostProblem::help).collect(Collectors.joining("; ")));
        }
    }
}

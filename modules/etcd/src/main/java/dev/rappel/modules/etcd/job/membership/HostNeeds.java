package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.start.PathFacts;
import dev.rappel.modules.etcd.member.start.Placement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what a join needs of its host and cannot provide itself, and checks it all in one round trip. */
final class HostNeeds {

    /** The checks of {@code needs.sh}. Each text takes the subject. */
    enum Kind {
        USER("the user %s does not exist", "create the user %s"),
        GROUP("the group %s does not exist", "create the group %s"),
        ACCOUNT_TOOL("%s is not installed, so the member's account cannot be created", "install %s"),
        UNIT("the unit requires %s, which does not exist", "install %s"),
        PATH("the unit requires %s, which does not exist", "create %s as on the other members"),
        VACANT("%s is a file or a dangling link, not a directory", "remove %s"),
        LINKABLE(
                "the state directory %s also exists in /var/lib/private, so systemd cannot link it there",
                "move %s aside"),
        RENAMABLE(
                "the state directory %s is a mount point, which systemd cannot move for a dynamic user",
                "mount the disk of %s at the same name in /var/lib/private");

        private final String problem;
        private final String help;

        Kind(String problem, String help) {
            this.problem = problem;
            this.help = help;
        }
    }

    private record Need(Kind kind, String subject) {}

    private final Set<Need> needs = new LinkedHashSet<>();
    private final Set<String> writable = new LinkedHashSet<>();
    private Optional<Placement> storage = Optional.empty();

    void add(Kind kind, String subject) {
        needs.add(new Need(kind, subject));
    }

    /** Adds a directory that will receive a file. */
    void addWritable(String directory) {
        writable.add(directory);
    }

    /** Adds the place for a database of this size and for the WAL. */
    void addStorage(DataDirectories directories, long dbBytes) {
        storage = Optional.of(Placement.ofNewMember(directories.data(), directories.wal(), dbBytes));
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
        SafetyQuery unmet = SafetyQuery.of(
                "the requirements of the new member",
                ScriptFactory.text(HostNeeds.class, "needs.sh"),
                all.stream()
                        .flatMap(need -> Stream.of(need.kind.name(), need.subject))
                        .toArray(String[]::new));
        SafetyQuery paths = PathFacts.query(storage.map(Placement::directories).orElse(List.of()), writable);
        host.prefetch(List.of(unmet.script(), paths.script()), List.of());
        Set<HostProblem> problems = new LinkedHashSet<>();
        for (String position : unmet.lines(host)) {
            Need need = all.get(Integer.parseInt(position));
            problems.add(
                    new HostProblem(need.kind.problem.formatted(need.subject), need.kind.help.formatted(need.subject)));
        }
        PathFacts facts = PathFacts.parse(paths.output(host));
        writable.forEach(
                directory -> Placement.whyUnwritable(facts, directory, 0).ifPresent(problems::add));
        storage.ifPresent(place -> place.obstacles(facts).forEach(obstacle -> problems.add(obstacle.problem())));
        if (!problems.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            problems.stream().map(HostProblem::what).collect(Collectors.joining("; ")))
                    .help("on " + host.name() + ", "
                            + problems.stream().map(HostProblem::help).collect(Collectors.joining("; ")));
        }
    }
}

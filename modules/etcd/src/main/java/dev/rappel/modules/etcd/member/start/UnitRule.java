package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks what systemd needs to start the member's unit, and that the unit lets etcd write its data. */
final class UnitRule implements StartRule {

    private static final String SCRIPT = ScriptFactory.text(UnitRule.class, "unit-needs.sh");

    /** {@code ProtectSystem} leaves these to other directives. */
    private static final List<String> UNPROTECTED = List.of("/dev", "/home", "/root", "/tmp", "/var/tmp");

    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        UnitSettings unit = start.unit();
        UnitSandbox sandbox = new UnitSandbox(unit);
        List<String> needs = new ArrayList<>();
        unit.value("User")
                .filter(user -> user.matches("[a-zA-Z_][\\w.-]*") && !sandbox.hasDynamicUser())
                .ifPresent(user -> Collections.addAll(needs, "user", user));
        // A unit that starts first may generate a file in /run.
        start.unit().assignments("Service", "EnvironmentFile").stream()
                .map(words -> String.join(" ", words))
                .filter(path -> path.matches("/(?!run/)[\\w./@-]+"))
                .forEach(path -> Collections.addAll(needs, "file", path));
        start.member().credentials().sources().stream()
                .filter(path -> path.matches("/(?!run/)[\\w./@-]+")
                        && unit.list("Service", "SetCredential").isEmpty())
                .forEach(path -> Collections.addAll(needs, "credential", path));
        List<String> readOnly = start.directories().stream()
                .flatMap(next -> Stream.of(next.data(), next.wal()))
                .filter(path -> !path.isEmpty() && sandbox.isReadOnly(path))
                .toList();
        if (!readOnly.isEmpty()
                && !start.isUnchanged()
                && !start.member().accountUnit().isEmpty()
                && Stream.of("BindPaths", "ReadWriteDirectories")
                        .allMatch(key -> unit.value(key).isEmpty())) {
            // Only the host can tell whether a link leads into a writable directory.
            Stream.concat(UNPROTECTED.stream(), sandbox.writableDirectories().stream())
                    .forEach(path -> Collections.addAll(needs, "writable", path));
            Collections.addAll(needs, "data", readOnly.getFirst());
        }
        return needs.isEmpty()
                ? List.of()
                : List.of(SafetyQuery.of("what the member's unit needs", SCRIPT, needs.toArray(String[]::new)));
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        if (start.unit().assignments("Service", "ExecStart").size() > 1
                && !start.unit().value("Type").equals(Optional.of("oneshot"))) {
            return List.of(Fault.harm(new HostProblem(
                    "the unit has more than one ExecStart, so systemd would not start it",
                    "put an empty ExecStart= before the one in the drop-in")));
        }
        return Stream.of(
                        probe.lines(queries(start)).stream()
                                .map(line -> line.split(" ", 2))
                                .map(need -> Fault.harm(problem(need[0], need[1]))),
                        start.member().host().otherInstances().servers().stream()
                                .flatMap(other -> collision(start, other).stream()),
                        start.member().slowStart().map(Fault::advice).stream())
                .flatMap(Function.identity())
                .toList();
    }

    /** Finds that the start would stop another etcd on the host, or would open the data that it uses. */
    private static Optional<Fault> collision(MemberStart start, OtherEtcdInstances.Server other) {
        if (start.hasProcess()
                || start.member().isContained()
                || other.unit().equals(Optional.of(start.member().unit()))) {
            return Optional.empty();
        }
        String help = "if that is the member, set etcd_unit to its unit; otherwise stop it first";
        // An earlier task that stops another unit makes the network uncertain, and so these faults.
        if (other.isStoppedByStartOf(start.member().serviceSettings())) {
            if (!start.has(MemberStart.Trait.STRICT)) {
                return Optional.empty(); // The guard judges that interruption, and the plan names it.
            }
            String what = "starting " + start.member().unit() + " would stop the etcd that runs " + other.where();
            return Optional.of(Fault.risk(new HostProblem(what, help)).restingOn(StartInput.NETWORK));
        }
        return start.directories()
                .map(MemberStart.Directories::data)
                .filter(other::usesData)
                .map(data -> new HostProblem(data + " is in use by the etcd that runs " + other.where(), help))
                .map(problem -> Fault.harm(problem).restingOn(StartInput.NETWORK));
    }

    private static HostProblem problem(String kind, String subject) {
        return switch (kind) {
            case "user" ->
                new HostProblem("the unit's user " + subject + " does not exist", "create the user, or correct User=");
            case "credential" ->
                new HostProblem(
                        "the source " + subject + " of the unit's credential does not exist",
                        "create it, or correct LoadCredential=");
            case "file" ->
                new HostProblem(
                        "the unit's environment file " + subject + " does not exist",
                        "create it, or make it optional: EnvironmentFile=-" + subject);
            default ->
                new HostProblem(
                        "the unit's sandbox makes " + subject + " read-only",
                        "add ReadWritePaths=" + subject + " to the unit");
        };
    }
}

package dev.rappel.engine.simulation;

import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.Observations;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.States;
import dev.rappel.engine.undo.SubjectQuery;
import dev.rappel.engine.value.Value;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The hosts during one run. They interpret the scripts of the simulated modules and inject the faults. */
final class SimulatedCluster implements Hosts {
    private static final String SCRIPT = "simulate $" + ChangeId.VARIABLE;
    private static final String RESTORE_UNIT = ShellResource.compact(SubjectQuery.class, "restore-unit.sh");
    private static final String UNIT_STATUS = ShellResource.compact(UnitStatus.class, "unit-status.sh");
    private static final ScriptResult OK = output("");
    private static final ScriptResult FAILED = new ScriptResult(1, "", "simulated failure");

    /** The scripts. Each takes the task's name as its first argument. */
    enum Verb {
        /** Prints the content of a path. */
        READ,
        /** Like {@link #READ}, as a task that can fail. */
        QUERY,
        /** Prints the member's invocation, or 0 if it is down, and whether it is outdated. */
        STATUS,
        PROBE,
        BACK_UP,
        /** Takes a path and its content. */
        WRITE,
        /** Takes the command's name, the path that it overwrites and what it does to the member; prints {@code b}. */
        COMMAND,
        START,
        RESTART,
        STOP,
        /** Takes a path and its contents before and after the change, as do the next two. */
        INSPECT_FILE,
        RESTORE_FILE,
        TIDY,
        /** Takes the invocation before the change. */
        RESTORE_SERVICE;

        Script script(String... arguments) {
            Value[] parameters = Stream.concat(Stream.of(name()), Stream.of(arguments))
                    .map(Value.Text::new)
                    .toArray(Value[]::new);
            return Script.of(SCRIPT, Duration.ofMinutes(1), parameters);
        }

        boolean isOf(Script script) {
            return script.parameters().getFirst().equals(new Value.Text(name()));
        }

        Step step(String... arguments) {
            return new Step.Run(script(arguments));
        }
    }

    private final boolean retainsBackups;
    private final List<Fault> faults;
    private final Consumer<Operation> recorder;
    private final Set<String> lostHosts = new HashSet<>();
    private final Observations observations = new Observations();

    /** The hosts whose start the guard has reviewed since the run has last changed them. */
    private final Set<String> reviewed = new HashSet<>();

    /** The hosts that the guard has allowed an interruption which has not begun. */
    private final Set<String> allowed = new TreeSet<>();

    /** How often each host has lost its connection in a crash. */
    private final Map<String, Integer> losses = new HashMap<>();

    /** The hosts that have crashed since the engine has last connected to them. */
    private final Set<String> disconnected = new HashSet<>();

    private ClusterState state;
    private Runnable beforeStep = () -> {};
    private Runnable afterScript = () -> {};

    /** How many commands and probes have run. */
    private int probes;

    /** @param faults the faults that are still to strike */
    SimulatedCluster(ClusterState state, boolean retainsBackups, List<Fault> faults, Consumer<Operation> recorder) {
        this.retainsBackups = retainsBackups;
        this.state = state;
        this.faults = new ArrayList<>(faults);
        this.recorder = recorder;
    }

    /** Sets what happens whenever the engine connects to a host or sends it a script. */
    void beforeEachStep(Runnable action) {
        beforeStep = action;
    }

    /** Sets what happens between the end of a script and its reply. */
    void afterEachScript(Runnable action) {
        afterScript = action;
    }

    synchronized ClusterState state() {
        return state;
    }

    /** Crashes a host and boots it. A script that is on its way fails, but the next connection succeeds. */
    synchronized void crash(String host) {
        apply(
                Operation.Kind.BOOT,
                host,
                "",
                String.join(" ", allowed),
                true,
                state.boot(host).after());
        losses.merge(host, 1, Integer::sum);
        disconnected.add(host);
        observations.changed(host);
    }

    /** Records an operation that leaves the host's own state as it is. */
    synchronized void record(Operation.Kind kind, String host, String subject) {
        apply(kind, host, "", subject, true, state.host(host));
    }

    private void apply(
            Operation.Kind kind, String host, String task, String subject, boolean succeeded, HostState after) {
        Operation operation = new Operation(kind, host, task, subject, succeeded, state.host(host), after);
        state = state.after(operation);
        recorder.accept(operation);
        if (operation.interruptsMember() && !kind.isExternal()) {
            allowed.remove(host);
        }
        boolean starts = kind.isStart()
                || (kind == Operation.Kind.RESTORE_SERVICE
                        && after.isRunning()
                        && after.invocation() != operation.before().invocation());
        if (starts && !reviewed.contains(host)) {
            record(Operation.Kind.UNREVIEWED_START, host, "");
        } else if (kind == Operation.Kind.WRITE
                || kind == Operation.Kind.RESTORE_FILE
                || kind == Operation.Kind.COMMAND) {
            reviewed.remove(host);
        }
    }

    synchronized void recordVerdict(String host, boolean isAllowed) {
        if (isAllowed) {
            allowed.add(host);
        } else {
            allowed.remove(host);
        }
    }

    synchronized void markReviewed(String host) {
        reviewed.add(host);
    }

    synchronized void requireReachable(String host) throws Failure {
        if (lostHosts.contains(host)) {
            throw unreachable(host);
        }
    }

    private static Failure unreachable(String host) {
        return Failure.of(Failure.Kind.UNREACHABLE, host + " does not answer");
    }

    private record Answer(ScriptResult result, int probesBefore) {}

    /** Shares the member's status until the engine ends that answer, as a real connection shares etcd's discovery. */
    private ScriptResult runShared(String host, Script script) throws Failure, InterruptedException {
        beforeStep.run();
        requireReachable(host);
        if (disconnected.remove(host)) {
            throw unreachable(host);
        } else if (script.text().endsWith(SCRIPT) && Verb.STATUS.isOf(script)) {
            Answer answer = observations.about(host).share(Verb.STATUS, Duration.ofDays(1), () -> answer(host, script));
            checkAge(host, answer);
            return answer.result();
        } else if (script.impact() instanceof Script.Impact.Any) {
            observations.changed(host);
        }
        ScriptResult result = run(host, script);
        afterScript.run();
        if (disconnected.remove(host)) {
            throw unreachable(host);
        }
        return result;
    }

    private synchronized Answer answer(String host, Script script) throws Failure {
        return new Answer(run(host, script), probes);
    }

    private synchronized void checkAge(String host, Answer answer) {
        if (answer.probesBefore() < probes) {
            record(Operation.Kind.STALE_ANSWER, host, "");
        }
    }

    private synchronized ScriptResult run(String host, Script script) throws Failure {
        requireReachable(host);
        List<String> words = script.parameters().stream()
                .map(parameter -> ((Value.Scalar) parameter).written())
                .toList();
        if (!script.text().endsWith(SCRIPT)) {
            return runOwnScript(host, script.text(), words);
        }
        String change = script.environment().get(ChangeId.VARIABLE) instanceof Value.Text(String id) ? id : "";
        return new Invocation(host, words.get(1), change, words.subList(2, words.size()))
                .run(Verb.valueOf(words.getFirst()));
    }

    /** Answers the engine's scripts that read the uptime, observe subjects and units, and restore a unit. */
    private ScriptResult runOwnScript(String host, String text, List<String> words) {
        HostState now = state.host(host);
        if (text.endsWith(RESTORE_UNIT)) { // after the check of the guard's verdict, if there is one
            return new Invocation(host, "", "", List.of())
                    .restoreService(words.get(1).equals("stop"));
        }
        if (text.equals(UNIT_STATUS)) {
            String state = now.isRunning() ? "active" : now.unit().failed() ? "failed" : "inactive";
            return output("--\nActiveState=%s\nMainPID=%d\nInvocationID=%d\nNRestarts=%d\n"
                    .formatted(
                            state,
                            now.isRunning() ? 7 : 0,
                            now.invocation(),
                            now.unit().restarts())
                    .repeat(words.size()));
        }
        String active = now.isRunning() ? "active" : "failed";
        StringBuilder states = new StringBuilder(words.isEmpty() ? "1000\n" : "");
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).equals(States.Aspect.UNITS.key())) {
                states.append("%d db.service %s\n".formatted(i, active));
            } else if (words.get(i).equals(States.Aspect.INVOCATIONS.key())) {
                states.append(
                        "%d sshd.service boot-%d\n".formatted(i, now.unit().boots()));
                states.append(now.isRunning() ? "%d db.service %s\n".formatted(i, invocationId(now.invocation())) : "");
            } else if (words.get(i).equals(States.Aspect.NAMED_PATHS.key())) {
                states.append("%d db.service %s\n".formatted(i, HostState.CONFIG));
            } else if (words.get(i).startsWith("unit db")) {
                states.append("%1$d Id db.service\n%1$d ActiveState %2$s\n%1$d InvocationID %3$s\n"
                        .formatted(i, active, invocationId(now.invocation())));
            }
        }
        return output(states.toString());
    }

    /** Has a fixed length, because the engine records and compares only the start of an ID. */
    static String invocationId(int invocation) {
        return "%08d".formatted(invocation);
    }

    private static ScriptResult output(String text) {
        return new ScriptResult(0, text, "");
    }

    /** One execution of a script. */
    private final class Invocation {
        private final String host;
        private final String task;
        private final String change;
        private final List<String> arguments;
        private final HostState before;

        Invocation(String host, String task, String change, List<String> arguments) {
            this.change = change;
            this.host = host;
            this.task = task;
            this.arguments = arguments;
            this.before = state.host(host);
        }

        ScriptResult run(Verb verb) throws Failure {
            if (verb == Verb.COMMAND || verb == Verb.QUERY || verb == Verb.PROBE) {
                probes++;
            }
            return switch (verb) {
                case READ -> output(before.file(subject()));
                case QUERY -> taskFails() ? FAILED : output(before.file(subject()));
                case STATUS -> output((before.isRunning() ? before.invocation() : 0) + " " + before.isOutdated());
                case PROBE ->
                    taskFails() || !before.isServing() ? FAILED : finish(Operation.Kind.SEEN_SERVING, true, before);
                case BACK_UP -> finish(Operation.Kind.BACK_UP, true, before.withBackup(change));
                case WRITE ->
                    change(Operation.Kind.WRITE, taskFails() ? before : before.withFile(subject(), arguments.get(1)));
                case COMMAND -> command();
                // As in systemd, starting a unit that a boot has just started does nothing.
                case START -> change(Operation.Kind.START, taskFails() || before.isRunning() ? before : start());
                case RESTART -> change(Operation.Kind.RESTART, taskFails() ? before.crashed() : start());
                case STOP -> change(Operation.Kind.STOP, taskFails() ? before : before.stopped());
                case INSPECT_FILE -> output(finding(inspectFile()));
                case RESTORE_FILE -> restoreFile();
                case TIDY -> finish(Operation.Kind.TIDY, true, retainsBackups ? before : before.withoutBackup(change));
                case RESTORE_SERVICE -> restoreService();
            };
        }

        private String subject() {
            return arguments.isEmpty() ? "" : arguments.getFirst();
        }

        private ScriptResult command() throws Failure {
            String path = arguments.get(1);
            HostState after = switch (arguments.get(2)) {
                // As in systemd, a unit that has failed stays so.
                case "stop" -> before.isRunning() ? before.stopped() : before;
                case "start" -> before.isRunning() ? before : start();
                case "restart" -> start();
                default -> path.isEmpty() ? before : before.withFile(path, "by-" + task);
            };
            ScriptResult result = change(Operation.Kind.COMMAND, after);
            return result.ok() ? output(path.equals("b") ? "" : before.file("b")) : result;
        }

        private HostState start() {
            return state.started(before);
        }

        private UndoInspection.Status inspectFile() {
            String content = before.file(subject());
            String original = arguments.get(1);
            if (content.equals(original)) {
                return UndoInspection.Status.REVERTED;
            }
            if (!original.equals(HostState.ABSENT) && !before.backups().contains(change)) {
                return UndoInspection.Status.NO_BACKUP;
            }
            return content.equals(arguments.get(2)) ? UndoInspection.Status.APPLIED : UndoInspection.Status.MODIFIED;
        }

        private ScriptResult restoreFile() {
            UndoInspection.Status status = inspectFile();
            String original = arguments.get(1);
            HostState restored = before.withFile(subject(), original).withoutBackup(change);
            if (status == UndoInspection.Status.REVERTED) {
                return OK;
            }
            if (status == UndoInspection.Status.NO_BACKUP) {
                return finish(Operation.Kind.MISSING_BACKUP, false, before);
            }
            if (has(Fault.Kind.UNDO_FAILS)) {
                return finish(Operation.Kind.RESTORE_FILE, false, before);
            }
            if (status == UndoInspection.Status.APPLIED) {
                return finish(Operation.Kind.RESTORE_FILE, true, restored);
            }
            if (original.equals(HostState.ABSENT)) {
                return output(finding(UndoInspection.Status.KEPT));
            }
            HostState withCopy = before.withSavedCopyOf(subject())
                    .withFile(subject(), original)
                    .withoutBackup(change);
            apply(Operation.Kind.RESTORE_FILE, host, task, subject(), true, withCopy);
            return output(finding(UndoInspection.Status.SAVED));
        }

        private String finding(UndoInspection.Status status) {
            return "rappel-undo " + status.name().toLowerCase(Locale.ROOT) + " " + subject() + "\n";
        }

        /** Like the undo of a systemd unit, restarts the member unless its original process is still running. */
        private ScriptResult restoreService() {
            int original = Integer.parseInt(subject());
            return original == (before.isRunning() ? before.invocation() : 0) ? OK : restoreService(original == 0);
        }

        ScriptResult restoreService(boolean stops) {
            if (has(Fault.Kind.UNDO_FAILS)) {
                return finish(Operation.Kind.RESTORE_SERVICE, false, before);
            }
            HostState after = stops ? before.stopped() : start();
            return finish(Operation.Kind.RESTORE_SERVICE, stops || after.isRunning(), after);
        }

        private ScriptResult change(Operation.Kind kind, HostState after) throws Failure {
            ScriptResult result = finish(kind, !taskFails() && (!kind.isStart() || after.isRunning()), after);
            for (Fault fault : List.copyOf(faults)) {
                if (fault.kind().isLate() ? isLateDue(fault) : isDue(fault)) {
                    strike(fault);
                }
            }
            return result;
        }

        private void strike(Fault fault) throws Failure {
            HostState now = state.host(fault.host());
            switch (fault.kind()) {
                case TASK_FAILS, TASK_FAILS_ONCE, UNDO_FAILS -> {}
                case HAND_EDIT ->
                    external(fault, Operation.Kind.HAND_EDIT, now.withFile(fault.file(), HostState.EDITED));
                case CRASH, LATE_CRASH -> external(fault, Operation.Kind.CRASH, now.crashed());
                case LATE_RESPAWN -> external(fault, Operation.Kind.RESPAWN, now.respawned());
                case CONNECTION_DROPS, HOST_LOST -> {
                    external(fault, Operation.Kind.DISCONNECT, now);
                    if (fault.kind() == Fault.Kind.HOST_LOST) {
                        lostHosts.add(host);
                    }
                    throw unreachable(host);
                }
            }
        }

        private void external(Fault fault, Operation.Kind kind, HostState after) {
            faults.remove(fault);
            apply(kind, fault.host(), task, fault.file(), true, after);
        }

        private ScriptResult finish(Operation.Kind kind, boolean succeeded, HostState after) {
            apply(kind, host, task, subject(), succeeded, after);
            return succeeded ? OK : FAILED;
        }

        private boolean taskFails() {
            return has(Fault.Kind.TASK_FAILS) || has(Fault.Kind.TASK_FAILS_ONCE);
        }

        private boolean has(Fault.Kind kind) {
            return faults.stream().anyMatch(fault -> fault.kind() == kind && isDue(fault));
        }

        private boolean isLateDue(Fault fault) {
            return fault.task().equals(task)
                    && !fault.host().equals(host)
                    && state.host(fault.host()).isRunning()
                    && state.host(fault.host()).invocation() > 1;
        }

        private boolean isDue(Fault fault) {
            return fault.task().equals(task) && fault.host().equals(host);
        }
    }

    @Override
    public void lock(String host, String holder) throws Failure {
        requireReachable(host);
        observations.expire();
    }

    @Override
    public synchronized int lostConnections(String host) {
        return losses.getOrDefault(host, 0);
    }

    @Override
    public Observations observations() {
        return observations;
    }

    @Override
    public HostAccess to(String host, RunAs runAs) throws Failure {
        beforeStep.run();
        requireReachable(host);
        disconnected.remove(host);
        return new HostAccess() {
            @Override
            public String name() {
                return host;
            }

            @Override
            public ScriptResult run(Script script) throws Failure, InterruptedException {
                return runShared(host, script);
            }

            @Override
            public void upload(Upload upload) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Optional<byte[]> read(String path, long limit) {
                throw new UnsupportedOperationException();
            }

            @Override
            public ByteChannel connect(String address, int port, Duration deadline) {
                throw new UnsupportedOperationException();
            }

            @Override
            public ConnectionCache connectionCache() {
                throw new UnsupportedOperationException();
            }
        };
    }
}

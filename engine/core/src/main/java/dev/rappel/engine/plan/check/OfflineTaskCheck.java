package dev.rappel.engine.plan.check;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.PlannedFiles;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Resolves tasks as far as possible offline, so that invalid ones are reported before any host is
 * contacted rather than in the middle of a run.
 */
public final class OfflineTaskCheck {
    /**
     * The number of hosts to check: most errors are the same on all hosts, and planning finds the
     * rest.
     */
    private static final int MAX_HOSTS = 20;

    private final CallResolver calls;
    private final Inventory inventory;
    private final KnownSecrets secrets;
    private final AssignedVariables assigned = new AssignedVariables();

    /** Whether a task that has been checked may write files on the controller. */
    private boolean writesLocally;

    private OfflineTaskCheck(CallResolver calls, Inventory inventory, KnownSecrets secrets) {
        this.calls = calls;
        this.inventory = inventory;
        this.secrets = secrets;
    }

    /**
     * Returns one diagnostic for each task that is invalid regardless of host state.
     *
     * @param secrets the secrets that {@code calls} registers
     */
    public static List<Diagnostic> errors(
            List<Playbook> playbooks, CallResolver calls, Inventory inventory, KnownSecrets secrets) {
        OfflineTaskCheck check = new OfflineTaskCheck(calls, inventory, secrets);
        List<Diagnostic> invalid = new ArrayList<>();
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                check.assigned.addPlay(play);
                List<Task> tasks = play.tasks().stream()
                        .filter(task -> !task.scope().isCopy())
                        .toList();
                tasks.forEach(task -> check.registerSecrets(play, task));
                for (Task task : tasks) {
                    if (!takesFile(task)) {
                        check.errors(play, task).ifPresent(invalid::add);
                    }
                    check.writesLocally |= calls.mayWriteLocally(play, task);
                }
                check.orderError(play).ifPresent(invalid::add);
                play.strategy().guard().stream()
                        .flatMap(task -> check.changes(play, task).stream())
                        .forEach(invalid::add);
            }
        }
        return invalid;
    }

    /** Finds the {@code -e} values of a {@code no_log} task, even if the plan cannot tell whether it will run. */
    private void registerSecrets(Play play, Task task) {
        if (!task.results().noLog().isEmpty()) {
            HostPartitions.executors(play, task, inventory).stream()
                    .limit(MAX_HOSTS)
                    .map(host -> new TaskEvaluation(play, task, host, assigned.on(host.name())))
                    .flatMap(TaskEvaluation::iterations)
                    .forEach(iteration -> task.scope()
                            .registerSecrets(task.scope().bindings(iteration.host(), iteration.learned(), secrets)));
        }
    }

    /** Returns an error if the strategy's {@code order} or {@code last} can never have a value on a host. */
    private Optional<Diagnostic> orderError(Play play) {
        if (!play.importConditions().isEmpty()) {
            return Optional.empty(); // A host that skips the play needs no place in it.
        }
        for (String name : play.hosts().stream().limit(MAX_HOSTS).toList()) {
            NameBindings names =
                    play.names().bindings(inventory.host(name).orElseThrow(), List.of(), assigned.on(name));
            for (Expression key : Stream.concat(play.strategy().order().stream(), play.strategy().last().stream())
                    .toList()) {
                if (key.evaluate(names) instanceof EvaluationResult.Failed(Diagnostic error)
                        && !secrets.occurIn(error.title())) {
                    return Optional.of(error.note("on `" + name + "`"));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns an error if a guard task may change a host. */
    private Optional<Diagnostic> changes(Play play, Task task) {
        return play.hosts().stream()
                .limit(1)
                .flatMap(name -> inventory.host(name).stream())
                .flatMap(host -> calls.iterations(play, task, host, assigned.on(host.name())).stream()
                        .map(iteration -> iteration.prepare(assigned.on(host.name()))))
                .filter(call -> call instanceof CallResolution.Ready<?, ?> r && r.mayChangeHost())
                .findFirst()
                .map(_ -> Diagnostic.error(
                                PlaybookErrorCode.STRATEGY,
                                "guard tasks must be read-only, but this task may change the host",
                                task.span())
                        .help("use `uri`, `assert` or `stat`, or `command` with" + " `read_only: true`"));
    }

    /**
     * Whether a task uploads a file. Such tasks are skipped: hashing a large file is slow, and
     * {@link MissingLocalFileCheck} verifies that it exists.
     */
    private static boolean takesFile(Task task) {
        return task.arguments().keySet().stream()
                .flatMap(name -> task.module().argument(name).stream())
                .map(DeclaredArgument::meaning)
                .anyMatch(ArgumentTextKind::isFile);
    }

    private Optional<Diagnostic> errors(Play play, Task task) {
        return HostPartitions.executors(play, task, inventory).stream()
                .limit(MAX_HOSTS)
                .flatMap(host -> errors(play, task, host).stream())
                .findFirst();
    }

    private Optional<Diagnostic> errors(Play play, Task task, Host host) {
        NameBindings seen = writesLocally
                ? assigned.on(host.name())
                        .with(PlannedFiles.UNKNOWN_PATHS, new Value.Bool(true))
                        .with(PlannedFiles.ANY_PATH, new Value.Bool(true))
                : assigned.on(host.name());
        TaskEvaluation evaluation = new TaskEvaluation(play, task, host, seen);
        return calls.iterations(play, task, host, seen).stream()
                .map(iteration -> iteration.prepare(seen))
                .filter(CallResolution.Invalid.class::isInstance)
                .map(invalid -> ((CallResolution.Invalid) invalid).diagnostic())
                .filter(diagnostic -> diagnostic.code() != ModuleUseErrorCode.LOCAL_FILE)
                .filter(diagnostic -> !evaluation.mayNeverRaise(diagnostic))
                .filter(diagnostic -> !diagnostic.code().isRescuable()
                        || (!task.isRescue() && play.rescuingBlock(task).isEmpty()))
                .filter(diagnostic ->
                        new ResultJudge(evaluation).ignored(diagnostic).isEmpty())
                // A diagnostic may quote only part of a secret; the plan reports this one instead.
                .filter(d -> !secrets.occurIn(d.title()))
                .findFirst()
                .map(diagnostic -> on(task, host, diagnostic));
    }

    private Diagnostic on(Task task, Host host, Diagnostic invalid) {
        Diagnostic noted = invalid.note("on `" + host.name() + "`");
        // Jinja names the undefined variable itself, and the names of its expressions are only approximate.
        if (task.isAnsible()) {
            return noted;
        }
        NameBindings names = task.scope().bindings(host, assigned.on(host.name()));
        Set<String> used = new TreeSet<>();
        task.conditions().forEach(condition -> used.addAll(condition.names()));
        task.arguments().values().stream()
                .filter(input -> !(input instanceof TemplatedValue.Fallback))
                .forEach(input -> used.addAll(TemplatedValueEvaluator.names(input)));
        for (String name : used) {
            if (names.find(name) instanceof NameBindings.Absent && !name.equals("item")) {
                String hint =
                        calls.publisher(name).map(m -> ": `" + m + "` sets it").orElse("");
                noted = noted.note("no selected task sets `" + name + "` on that host" + hint);
            }
        }
        return noted;
    }
}

package dev.rappel.engine.plan.check;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.PlannedFiles;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the tasks that need something unsupported, without contacting any host. Such a task is an error if the play's
 * first host is certain to reach it, and a warning if that depends on facts or results; the plan then decides.
 */
public final class UnsupportedFeatureCheck {
    private final CallResolver calls;
    private final Set<String> pending = new HashSet<>();
    private NameBindings learned =
            name -> pending.contains(NameBindings.Qualified.parse(name).name())
                    ? new NameBindings.Unknown()
                    : new NameBindings.Absent();

    private boolean writesLocally;

    private UnsupportedFeatureCheck(CallResolver calls) {
        this.calls = calls;
    }

    public static List<Diagnostic> find(List<Playbook> playbooks, CallResolver calls) {
        UnsupportedFeatureCheck check = new UnsupportedFeatureCheck(calls);
        List<Diagnostic> found = new ArrayList<>();
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                Host host = play.hosts().stream()
                        .flatMap(name -> play.names().host(name).stream())
                        .findFirst()
                        .orElseGet(() -> new Host("HOST", play.span(), List.of()));
                play.tasks().stream()
                        .filter(task -> !task.scope().isCopy())
                        .forEach(task -> check.find(play, task, host).ifPresent(found::add));
            }
        }
        return found;
    }

    private Optional<Diagnostic> find(Play play, Task task, Host host) {
        task.includes().forEach(include -> include.notification().ifPresent(one -> pending.add(one.variable())));
        if (task.isRescue()) {
            pending.addAll(BlockSection.FAILURE_VARIABLES);
        }
        List<TaskEvaluation> reached = new TaskEvaluation(play, task, host, learned)
                .iterations()
                .filter(iteration -> iteration.skipped().isEmpty())
                .toList();
        Optional<Diagnostic> found = reached.stream()
                .flatMap(iteration -> task
                        .scope()
                        .findUnsupported(iteration.names())
                        .filter(error ->
                                new ResultJudge(iteration).ignored(error).isEmpty())
                        .stream())
                .filter(error ->
                        !error.code().isRescuable() || play.rescuingBlock(task).isEmpty())
                .findFirst()
                .map(error -> isCertain(play, task, host, error)
                        ? error
                        : error.asWarning()
                                .note(
                                        task.scope().failsOnlyIfReached(error)
                                                ? "the task fails if a host reaches it"
                                                : "a plan is blocked if a host may reach this task"));
        task.register().ifPresent(pending::add);
        if (!reached.isEmpty()) {
            pending.addAll(task.assignedNames());
            if (!writesLocally && calls.mayWriteLocally(play, task)) {
                writesLocally = true;
                learned = learned.with(PlannedFiles.UNKNOWN_PATHS, new Value.Bool(true));
            }
        }
        return found;
    }

    private boolean isCertain(Play play, Task task, Host host, Diagnostic error) {
        return calls.iterations(play, task, host, learned).stream()
                .anyMatch(iteration -> iteration.prepare(learned) instanceof CallResolution.Invalid(Diagnostic invalid)
                        && invalid.code().equals(error.code()));
    }
}

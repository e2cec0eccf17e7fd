package dev.rappel.engine.playbook.check;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Warns about {@code run_once} tasks that might not run exactly once. As in Ansible, such a task runs on the first
 * host of each batch and {@code when} is evaluated only for that host, so the task may be skipped entirely or run
 * once per batch.
 *
 * @param hosts the play's hosts; empty without an inventory
 */
public record RunOnceCheck(
        VariablesSetByTasks setByTasks, List<Host> hosts, Strategy strategy, DiagnosticCollector problems) {
    private enum Answer {
        YES,
        NO,
        LATER
    }

    /**
     * @param runOnce the location of the {@code run_once} keyword
     */
    public void check(Task task, SourceSpan runOnce) {
        Map<Host, Answer> answers = new LinkedHashMap<>();
        hosts.forEach(host -> answers.put(host, answer(task, host)));
        if (strategy.rolls()) {
            oncePerBatch(answers, runOnce);
        } else if (strategy.partition().isEmpty() && !task.when().isEmpty()) {
            checkFirstHostCondition(task, answers, runOnce);
        }
    }

    private Answer answer(Task task, Host host) {
        NameBindings bindings = task.scope().bindings(host, setByTasks.later());
        Answer all = Answer.YES;
        for (Expression condition : task.conditions()) {
            EvaluationResult outcome = condition.evaluate(bindings);
            if (outcome instanceof EvaluationResult.Known(Value.Bool(boolean truth, var _)) && !truth) {
                return Answer.NO;
            } else if (!(outcome instanceof EvaluationResult.Known)) {
                all = Answer.LATER;
            }
        }
        return all;
    }

    private void oncePerBatch(Map<Host, Answer> answers, SourceSpan runOnce) {
        long eligible = answers.values().stream().filter(a -> a != Answer.NO).count();
        int batches = batches();
        if (batches > 1 && eligible > 1) {
            problems.add(Diagnostic.warning(
                            PlaybookErrorCode.NOT_ONCE,
                            "with `serial`, `run_once` runs the task once per batch",
                            runOnce)
                    .label("up to " + batches + " times here")
                    .help("to run it exactly once, move the task to a separate play before or after this one"));
        }
    }

    private int batches() {
        int number = 0;
        int batched = 0;
        while (batched < hosts.size()) {
            batched += strategy.next(number, hosts.size(), hosts.size() - batched);
            number++;
        }
        return number;
    }

    private void checkFirstHostCondition(Task task, Map<Host, Answer> answers, SourceSpan runOnce) {
        // Hosts excluded by a conditional include do not count when choosing the first host.
        List<Host> included =
                hosts.stream().filter(host -> isIncluded(task, host)).toList();
        if (included.size() < 2) {
            return;
        }
        Host first = included.getFirst();
        List<String> others = included.stream()
                .filter(host -> answers.get(host) == Answer.YES)
                .map(Host::name)
                .toList();
        Diagnostic warning = Diagnostic.warning(
                PlaybookErrorCode.NOT_ONCE, "`run_once` evaluates `when` only on the first host", runOnce);
        if (answers.get(first) == Answer.NO && !others.isEmpty()) {
            problems.add(warning.label("this task will not run")
                    .related(task.when().getFirst().span(), "false on `" + first.name() + "`, the first host")
                    .note("the condition is true on " + DiagnosticPhrases.list(others))
                    .help("remove `run_once`: `when` already selects the host"));
        } else if (answers.get(first) == Answer.LATER) {
            hostSpecificVariable(task)
                    .ifPresent(name -> problems.add(warning.note("`"
                                    + name
                                    + "` is registered per host and may differ; only the value on `"
                                    + first.name()
                                    + "` is used")
                            .help("remove `run_once` to evaluate the condition on each host")));
        }
    }

    private boolean isIncluded(Task task, Host host) {
        return task.includes().stream().allMatch(include -> {
            NameBindings bindings = include.scope().bindings(host, setByTasks.later());
            return include.when().stream()
                    .map(condition -> condition.evaluate(bindings))
                    .noneMatch(o -> o instanceof EvaluationResult.Known(Value.Bool(boolean truth, var _)) && !truth);
        });
    }

    /**
     * Returns a variable in the task's condition that is registered per host and can therefore differ between hosts.
     */
    private Optional<String> hostSpecificVariable(Task task) {
        List<String> used = new ArrayList<>();
        task.when().forEach(condition -> used.addAll(condition.names()));
        return used.stream().filter(setByTasks::isRegisteredByEachHost).findFirst();
    }
}

package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Conditions;
import dev.rappel.ansible.task.TaskCompiler;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.Optional;

/**
 * Expands a task whose {@code run_once} depends on facts or results into two, of which the value selects one. All hosts
 * of a batch must have the same value.
 */
record LateRunOnce(TaskExpander expander) {
    private static final String KEYWORD = "run_once";

    /** Returns the places at which to add the task: its own if {@code run_once} is known now. */
    List<ExpansionPoint> places(Invocation task) {
        ExpansionPoint place = task.place();
        Optional<YamlNode> node = place.context().keywords().get(KEYWORD).filter(Templates::containsTemplate);
        if (node.isEmpty()) {
            return List.of(place);
        }
        Evaluable flag = Conditions.flag(place.context().keywords(), KEYWORD, false)
                .orElseThrow()
                .evaluable();
        if (expander.statics().scopes(place.variables()).stream()
                .noneMatch(scope -> flag.evaluate(scope) instanceof Binding.Unknown)) {
            return List.of(place);
        }
        SourceSpan span = node.get().span();
        String first = store(unlessSkipped(flag, Evaluable.of(new Value.Bool(false)), task), true, place, span);
        Evaluable ofFirstHost = scope -> scope.learned(first).orElseGet(() -> new Binding.Unknown(KEYWORD));
        Evaluable same = flag.then((own, scope) -> requireSame(own, ofFirstHost.evaluate(scope), span));
        String agreed = store(unlessSkipped(same, ofFirstHost, task), false, place, span);
        return List.of(variant(place, agreed, true, span), variant(place, agreed, false, span));
    }

    /** Replaces an error on a host that skips the task in any case. */
    private static Evaluable unlessSkipped(Evaluable value, Evaluable fallback, Invocation task) {
        Evaluable runs = Conditions.all(task.conditions());
        return scope -> {
            Binding result = value.evaluate(scope);
            boolean isError = !(result instanceof Binding.Known || result instanceof Binding.Unknown);
            return isError && runs.evaluate(scope) instanceof Binding.Known(Value.Bool holds) && !holds.truth()
                    ? fallback.evaluate(scope)
                    : result;
        };
    }

    private String store(Evaluable value, boolean runOnce, ExpansionPoint place, SourceSpan span) {
        String key = expander.playbook().newKey(span);
        expander.store(
                new TaskCompiler.Assignment(key, value, TaskExpander.title(KEYWORD, span)), List.of(), runOnce, place);
        return key;
    }

    private static Binding requireSame(Value own, Binding first, SourceSpan span) {
        return first instanceof Binding.Known(Value value) && !value.equals(own)
                ? new Binding.Failed(AnsibleErrorCode.unsupported("a `run_once` that differs between hosts", span)
                        .help("select the hosts with `when` instead"))
                : first;
    }

    private static ExpansionPoint variant(ExpansionPoint place, String key, boolean once, SourceSpan span) {
        Marker chosen = new Marker(
                key,
                stored -> stored.orElse(null) instanceof Value.Bool flag && flag.truth() == once,
                "`run_once` is " + once,
                span,
                List.of());
        return place.with(place.context().withKeyword(KEYWORD, Boolean.toString(once), span))
                .within(chosen.toInclude(Boolean.toString(once)));
    }
}

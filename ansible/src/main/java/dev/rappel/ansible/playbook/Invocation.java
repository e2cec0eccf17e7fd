package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Action;
import dev.rappel.ansible.task.Conditions;
import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Loop;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.value.YamlNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A task that is being expanded.
 *
 * @param outer the place around the task
 * @param place the place with the task's own keywords and variables
 */
record Invocation(
        YamlNode.Mapping node, Action action, Optional<Loop> loop, ExpansionPoint outer, ExpansionPoint place) {

    /** Returns the task's own conditions and those that it inherits. */
    List<JinjaExpression> conditions() {
        return Conditions.when(place.context());
    }

    /** Returns an argument, which may also be given as free-form text. */
    YamlNode required(String argument) throws Refusal {
        return action.argument(argument)
                .or(action::freeForm)
                .orElseThrow(
                        () -> Refusal.malformed("`" + action.name() + "` needs `" + argument + "`", action.span()));
    }

    /** Rejects the keywords that a dynamic include would not pass on to its tasks, such as {@code become}. */
    void checkIncludeKeywords() throws Refusal {
        try {
            Keywords.check(
                    Nodes.only(
                            node,
                            entry -> Keywords.OF_TASKS.contains(entry.key().text())),
                    Keywords.OF_INCLUDES,
                    "`" + action.name() + "`");
        } catch (Refusal refusal) {
            throw refusal.help("put it under `apply`, or on an enclosing block");
        }
    }

    /** Returns what is known of a name in one of its arguments, whatever the loop's item is. */
    PartialName partialName(YamlNode.Scalar name, StaticValues statics) {
        Map<String, Evaluable> unknown = new HashMap<>();
        loop.stream()
                .flatMap(items -> items.names().stream())
                .forEach(variable -> unknown.put(variable, _ -> new Binding.Unknown(variable)));
        return PartialName.of(name, statics, place.variables().withMagic(Layer.ofEvaluables(unknown)));
    }

    void rejectLoop() throws Refusal {
        if (loop.isPresent()) {
            throw Refusal.malformed(
                    "`" + action.name() + "` cannot have a loop",
                    Nodes.start(loop.get().node()));
        }
    }

    /**
     * Returns the place of the tasks that a dynamic include brings in. They get its variables, but of its keywords only
     * those under {@code apply}.
     */
    ExpansionPoint included() throws Refusal {
        Layer vars = YamlFiles.variables(node);
        ExpansionPoint inner = outer.with(outer.variables().withIncludeParams(vars));
        Optional<YamlNode> apply = action.argument("apply");
        if (apply.isEmpty()) {
            return inner;
        }
        YamlNode.Mapping keywords = Nodes.mapping(apply.get(), "`apply`");
        Keywords.check(keywords, Keywords.OF_BLOCKS, "a block");
        return inner.inside(keywords);
    }

    /** Returns the place of the tasks for one choice of a dynamic include. */
    ExpansionPoint included(Selection selection, Selection.Choice choice) throws Refusal {
        ExpansionPoint inner = included();
        VariableStack variables = inner.variables().withIncludeParams(selection.variables(choice.item()));
        return inner.with(selection.spareItem(choice).map(variables::within).orElse(variables))
                .within(selection.isChosen(choice).toInclude(choice.toString()));
    }
}

package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Evaluates the templated names of a {@code set_fact} when the playbook is read: a plan must know what a task sets. */
record FactNames(TaskCompiler.Constants constants, TaskContext context, boolean hasLoop) {

    Action resolve(Action action) throws Refusal {
        if (!action.name().equals("set_fact")) {
            return action;
        }
        SequencedMap<String, YamlNode.Entry> arguments = new LinkedHashMap<>();
        for (YamlNode.Entry entry : action.arguments().values()) {
            YamlNode.Scalar name = Templates.containsTemplate(entry.key()) ? evaluate(entry.key()) : entry.key();
            arguments.put(name.text(), new YamlNode.Entry(name, entry.value()));
        }
        return new Action(action.name(), action.span(), arguments, action.freeForm(), action.isLocal());
    }

    private YamlNode.Scalar evaluate(YamlNode.Scalar name) throws Refusal {
        if (hasLoop) {
            throw Refusal.unsupported("a templated variable name in a loop", name.span())
                    .help("collect the values in one mapping with `combine`");
        }
        Evaluable text = Templates.of(name)
                .then((value, _) -> value instanceof Value.Text
                        ? new Binding.Known(value)
                        : new Binding.Failed(AnsibleErrorCode.unsupported(
                                "a variable name that is secret or not a string", name.span())));
        return Nodes.string(((Value.Text) constants.evaluate(text, name, context.variables())).text(), name.span());
    }
}

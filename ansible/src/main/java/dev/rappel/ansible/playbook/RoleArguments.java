package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Coercion;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.Optional;

/** Checks a role's variables against its {@code argument_specs}: presence, type and choices of the top-level options. */
final class RoleArguments {

    private RoleArguments() {}

    /** Returns the check for the role's entry point; empty if it has no specification. */
    static Optional<Evaluable> check(RoleUse use, RoleLoader loader) throws Refusal {
        Optional<YamlNode.Mapping> file = loader.metadata(use.role(), "argument_specs");
        Optional<YamlNode> node =
                (file.isPresent() ? file : loader.metadata(use.role(), "main")).map(YamlNode.class::cast);
        for (String key : List.of("argument_specs", use.entryFiles().tasks(), "options")) {
            node = node.flatMap(
                    parent -> parent instanceof YamlNode.Mapping mapping ? Nodes.get(mapping, key) : Optional.empty());
        }
        if (!(node.orElse(null) instanceof YamlNode.Mapping options)) {
            return Optional.empty();
        }
        return Optional.of(Templates.sequence(
                options.entries().stream().map(RoleArguments::check).toList()));
    }

    private static Evaluable check(YamlNode.Entry option) {
        String name = option.key().text();
        YamlNode.Mapping spec = option.value() instanceof YamlNode.Mapping mapping
                ? mapping
                : Nodes.emptyMapping(option.key().span());
        boolean required =
                Nodes.get(spec, "required").filter(flag -> Nodes.is(flag, true)).isPresent();
        return scope -> {
            Binding value = scope.lookup(name).force();
            Optional<String> problem = switch (value) {
                case Binding.Undefined _ -> Optional.of("is required").filter(_ -> required);
                case Binding.Known(Value.Secret secret) -> problem(secret.reveal(), spec);
                case Binding.Known(Value known) -> problem(known, spec);
                default -> Optional.empty();
            };
            return problem.<Binding>map(text -> new Binding.Failed(Diagnostic.error(
                            AnsibleErrorCode.ROLE_ARGUMENT,
                            "the role argument `" + name + "` " + text,
                            option.key().span())))
                    .orElseGet(() -> value instanceof Binding.Unknown ? value : new Binding.Omitted());
        };
    }

    private static Optional<String> problem(Value value, YamlNode.Mapping spec) {
        String type = Nodes.get(spec, "type").map(String::valueOf).orElse("str");
        boolean fits = value instanceof Value.Nothing
                || switch (type) {
                    case "bool" -> Coercion.truth(value).isPresent();
                    case "int" ->
                        value instanceof Value.Int
                                || value instanceof Value.Bool
                                || (value instanceof Value.Scalar text
                                        && text.written().strip().matches("[+-]?\\d+(\\.0*)?"));
                    case "list" -> !(value instanceof Value.MapValue);
                    case "dict" ->
                        value instanceof Value.MapValue
                                || (value instanceof Value.Text(String text) && text.matches("(?s)\\{.*|.*=.*"));
                    default -> true;
                };
        if (!fits) {
            return Optional.of("must be of type " + type);
        }
        List<String> choices =
                Nodes.elements(spec, "choices").stream().map(String::valueOf).toList();
        return !choices.isEmpty()
                        && !type.equals("list")
                        && value instanceof Value.Text(String text)
                        && !choices.contains(text)
                ? Optional.of("must be one of " + String.join(", ", choices))
                : Optional.empty();
    }
}

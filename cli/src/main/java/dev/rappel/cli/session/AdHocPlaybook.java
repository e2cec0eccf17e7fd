package dev.rappel.cli.session;

import dev.rappel.engine.plan.AdHocTask;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

/** Writes the task of {@code rappel exec} as an Ansible playbook. Its parts are JSON, so they cannot add any YAML. */
final class AdHocPlaybook {
    /** The characters that JSON leaves as they are, but that YAML forbids or takes for line breaks. */
    private static final Pattern NOT_YAML = Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029\\ufeff\\ufffe\\uffff]");

    private AdHocPlaybook() {}

    static SourceText of(AdHocTask task) throws Failure {
        if (!task.module().matches("\\w+(\\.\\w+)*")) {
            throw Failure.of(Failure.Kind.USAGE, "-m takes the name of a module")
                    .help("pass its arguments with -a; `rappel modules --ansible` lists the modules");
        }
        return new SourceText("rappel exec", """
            - hosts: %s
              gather_facts: false
              tasks:
                - %s: %s
            """.formatted(
                        yaml(StringNode.valueOf(task.pattern())),
                        task.module(),
                        task.arguments().isBlank() ? "{}" : yaml(arguments(task.arguments()))));
    }

    /** As in Ansible, text that is not a JSON object is free-form or has the form {@code name=value}. */
    private static JsonNode arguments(String text) {
        if (!text.stripLeading().startsWith("{")) {
            return StringNode.valueOf(text);
        }
        try {
            return JsonMapper.shared().readTree(text);
        } catch (JacksonException notJson) {
            return StringNode.valueOf(text);
        }
    }

    private static String yaml(JsonNode node) {
        return NOT_YAML.matcher(node.toString())
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
    }
}

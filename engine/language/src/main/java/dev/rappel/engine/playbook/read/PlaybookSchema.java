package dev.rappel.engine.playbook.read;

import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.check.AnsibleArguments;
import dev.rappel.engine.playbook.model.TaskKeywords;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.ValueType;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the JSON Schema that editors use for playbook completion and validation. It is looser
 * than {@link PlaybookReader}, because any value may be a template whose type a schema cannot
 * check.
 */
public final class PlaybookSchema {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final List<String> ANYTHING = List.of();
    private static final List<String> TEXT = List.of("string", "number", "boolean");
    private static final List<String> FLAG = List.of("boolean", "string");
    private static final List<String> NUMBER = List.of("number", "string");
    private static final List<String> MAPPING = List.of("object", "null");
    private static final List<String> LIST = List.of("array", "null");
    private static final List<String> TEXTS = List.of("array", "string", "number");

    /** A keyword's JSON types (empty for any) and description. */
    record Keyword(List<String> types, String meaning) {}

    private static final Keyword BECOME = new Keyword(FLAG, "Run as another user, using sudo.");
    private static final Keyword BECOME_USER = new Keyword(TEXT, "The user to become. Defaults to root.");
    private static final Keyword TAGS = new Keyword(TEXTS, "Tags for selecting tasks with --tags and --skip-tags.");

    static final Map<String, Keyword> PLAY = Map.ofEntries(
            Map.entry("name", new Keyword(TEXT, "The title of the play.")),
            Map.entry("hosts", new Keyword(TEXTS, "A pattern of hosts and groups.")),
            Map.entry("defaults", new Keyword(MAPPING, "Default variables, which inventory variables override.")),
            Map.entry("vars", new Keyword(MAPPING, "Play variables, which override inventory variables.")),
            Map.entry("vars_files", new Keyword(TEXTS, "Files to load variables from.")),
            Map.entry("become", BECOME),
            Map.entry("become_user", BECOME_USER),
            Map.entry("strategy", new Keyword(MAPPING, "Host order and batch size.")),
            Map.entry("serial", new Keyword(ANYTHING, "The number of hosts per batch.")),
            Map.entry("gather_facts", new Keyword(FLAG, "Run the `facts` task first.")),
            Map.entry("ignore_unreachable", new Keyword(FLAG, "Skip unreachable hosts.")),
            Map.entry("allow_outage", new Keyword(FLAG, "Interrupt services without running their guard checks.")),
            Map.entry("tags", TAGS),
            Map.entry("secrets", new Keyword(TEXTS, "Variables to mask in all output.")),
            Map.entry(
                    "if_stopped",
                    new Keyword(TEXT, "Instructions shown to the operator if the run stops in this play.")),
            Map.entry("roles", new Keyword(LIST, "Ansible roles, which run before the tasks.")),
            Map.entry("tasks", new Keyword(LIST, "The tasks, in order.")),
            Map.entry("handlers", new Keyword(LIST, "Tasks that run at the end of the play if they were notified.")));

    static final Map<String, Keyword> TASK = Map.ofEntries(
            Map.entry("name", new Keyword(TEXT, "The title of the task.")),
            Map.entry(
                    "when",
                    new Keyword(
                            List.of("string", "boolean", "array"),
                            "A condition, or a list of conditions that must all be true.")),
            Map.entry("register", new Keyword(TEXT, "The variable to store the result in.")),
            Map.entry(
                    "until",
                    new Keyword(List.of("string", "boolean", "array"), "Retry the task until this condition is true.")),
            Map.entry("retries", new Keyword(NUMBER, "The maximum number of retries.")),
            Map.entry("delay", new Keyword(NUMBER, "The delay between retries.")),
            Map.entry(
                    "loop",
                    new Keyword(
                            List.of("array", "string"), "Run the task once for each element, available as `item`.")),
            Map.entry("run_once", new Keyword(FLAG, "Run only on the first host of the play.")),
            Map.entry("diff", new Keyword(FLAG, "Show the diff even of a private file, or if false, of none.")),
            Map.entry("delegate_to", new Keyword(TEXT, "The host to run the task on instead.")),
            Map.entry("become", BECOME),
            Map.entry("become_user", BECOME_USER),
            Map.entry("vars", new Keyword(MAPPING, "Variables of this task.")),
            Map.entry("tags", TAGS),
            Map.entry("notify", new Keyword(TEXTS, "The handlers to run if the task reports a change.")),
            Map.entry("listen", new Keyword(TEXTS, "Further names that notify this handler.")),
            Map.entry("meta", new Keyword(TEXT, "`flush_handlers` runs the notified handlers now.")),
            Map.entry("block", new Keyword(LIST, "Tasks that inherit the keywords next to `block`.")),
            Map.entry("rescue", new Keyword(LIST, "Tasks that run if a task of the `block` fails.")),
            Map.entry("always", new Keyword(LIST, "Tasks that run after the `block`, whether or not it fails.")),
            Map.entry("include_tasks", new Keyword(TEXT, "A task file to include; `when` is evaluated once.")),
            Map.entry("import_tasks", new Keyword(TEXT, "A task file to import; `when` is evaluated for each task.")));

    private PlaybookSchema() {}

    /** Returns the schema, including the arguments of the given modules. */
    public static ObjectNode of(Modules modules) {
        ObjectNode schema = JSON.objectNode();
        schema.put("$schema", "http://json-schema.org/draft-07/schema#");
        schema.put("title", "Rappel playbook");
        schema.put("type", "array");
        ArrayNode elements = schema.putObject("items").putArray("anyOf");
        elements.addObject().put("$ref", "#/definitions/play");
        elements.addObject().put("$ref", "#/definitions/import");
        ObjectNode definitions = schema.putObject("definitions");
        ObjectNode imports = definitions.putObject("import").put("type", "object");
        imports.putArray("required").add("import_playbook");
        imports.putObject("properties")
                .putObject("import_playbook")
                .put("type", "string")
                .put("description", "A playbook whose plays are inserted here.");
        ObjectNode play = words(PlayReader.KEYWORDS, PLAY);
        play.putArray("required").add("hosts");
        listsTasks(play, "tasks");
        listsTasks(play, "handlers");
        definitions.set("play", play);
        ObjectNode task = words(TaskKeywords.ALL, TASK);
        listsTasks(task, "block");
        ObjectNode dependencies = task.putObject("dependencies");
        for (String part : Blocks.FAILURE_KEYWORDS) {
            listsTasks(task, part);
            dependencies.putArray(part).add("block");
        }
        ObjectNode properties = (ObjectNode) task.get("properties");
        ((ObjectNode) properties.get("meta")).putArray("enum").add("flush_handlers");
        ObjectNode ansible = task.putObject("patternProperties");
        for (ModuleSpec<?> module : modules.all()) {
            properties.set(module.name(), module(module));
            ansible.putObject(Modules.otherNames(module)).put("$ref", "#/definitions/task/properties/" + module.name());
        }
        types(ansible.putObject("^(args|environment)$"), List.of("object", "string"));
        definitions.set("task", task);
        return schema;
    }

    private static void listsTasks(ObjectNode owner, String keyword) {
        ((ObjectNode) owner.at("/properties/" + keyword)).putObject("items").put("$ref", "#/definitions/task");
    }

    private static ObjectNode words(List<String> words, Map<String, Keyword> keywords) {
        ObjectNode node = JSON.objectNode().put("type", "object");
        ObjectNode properties = node.putObject("properties");
        for (String word : words) {
            Keyword keyword = keywords.get(word);
            ObjectNode property = properties.putObject(word);
            if (keyword != null) {
                types(property, keyword.types()).put("description", keyword.meaning());
            }
        }
        return node.put("additionalProperties", false);
    }

    /**
     * Returns the schema of a module's arguments. Ansible's aliases are declared as patterns, so that editors accept
     * them without suggesting them.
     */
    private static ObjectNode module(ModuleSpec<?> module) {
        ObjectNode node = JSON.objectNode().put("description", module.doc());
        ArrayNode forms = node.putArray("anyOf");
        ObjectNode arguments = forms.addObject().put("type", "object");
        ObjectNode properties = arguments.putObject("properties");
        ObjectNode ansible = arguments.putObject("patternProperties");
        AnsibleArguments.leftOut(module.name()).forEach(n -> ansible.putObject("^" + n + "$"));
        ArrayNode required = JSON.arrayNode();
        for (DeclaredArgument argument : module.arguments()) {
            ObjectNode value = value(argument.type()).put("description", argument.doc());
            List<String> words = AnsibleArguments.otherWords(module.name(), argument.name());
            if (!words.isEmpty()) {
                value.withArray("anyOf")
                        .addObject()
                        .put("type", "string")
                        .put("pattern", "^(" + String.join("|", words) + ")$");
            }
            properties.set(argument.name(), value);
            List<String> others = AnsibleArguments.otherNames(module.name(), argument.name());
            others.forEach(n -> ansible.set("^" + n + "$", value(argument.type())));
            if (argument.required() && argument.variable().isEmpty() && others.isEmpty()) {
                required.add(argument.name());
            }
        }
        arguments.put("additionalProperties", module.anyName().isPresent());
        if (!required.isEmpty()) {
            arguments.set("required", required);
        }
        if (module.freeForm().isPresent()) {
            types(forms.addObject(), List.of("string", "number", "boolean", "array"));
        }
        if (required.isEmpty()) {
            types(forms.addObject(), List.of("null"));
        }
        return node;
    }

    private static ObjectNode value(ValueType type) {
        ObjectNode node = JSON.objectNode();
        return switch (type) {
            case ValueType.Simple.INT, ValueType.Simple.DECIMAL, ValueType.Simple.VERSION -> types(node, NUMBER);
            case ValueType.Simple.BOOL -> types(node, FLAG);
            case ValueType.Simple.NOTHING, ValueType.Simple.ANY -> node;
            case ValueType.Simple _ -> types(node, TEXT);
            // A single element is accepted in place of a list.
            case ValueType.ListType _ -> types(node, List.of("array", "string", "number", "boolean"));
            case ValueType.MapType _, ValueType.RecordType _ -> types(node, List.of("object", "string"));
            case ValueType.Secret(ValueType of) -> value(of);
            case ValueType.Choice(List<String> words) -> {
                ArrayNode forms = node.putArray("anyOf");
                ArrayNode choice = forms.addObject().putArray("enum");
                words.forEach(choice::add);
                forms.addObject().put("type", "string").put("pattern", "\\{\\{");
                yield node;
            }
        };
    }

    private static ObjectNode types(ObjectNode node, List<String> types) {
        if (!types.isEmpty()) {
            ArrayNode names = node.putArray("type");
            types.forEach(names::add);
        }
        return node;
    }
}

package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.JinjaTemplate;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.registry.ArgumentSynonyms;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.DeferredLookups;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NodeDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compiles the arguments of one task for its module. */
final class ModuleArguments {

    /** The arguments that stay visible under {@code no_log}, because plans and rollbacks are keyed by them. */
    static final Set<String> SUBJECTS =
            Keywords.words("path dest src name owner group mode chdir creates removes executable");

    /** The magic variables that a module receives if it declares an argument with their name. */
    private static final Set<String> FROM_VARIABLES = Set.of("playbook_dir", "inventory_hostname");

    /** The first word of a command line that has not been rendered. */
    private static final Pattern SCRIPT_NAME = Pattern.compile("(?:\\{\\{.*?}}|[^\\s{])++(?=\\s)");

    private final AnsibleModule module;
    private final ModuleSpec<?> spec;
    private final Action action;
    private final Keywords keywords;
    private final SequencedMap<String, YamlNode> given = new LinkedHashMap<>();
    private final SequencedMap<String, Evaluable> templateOptions = new LinkedHashMap<>();
    private final SequencedMap<String, JinjaExpression> values = new LinkedHashMap<>();
    private final SequencedMap<String, TemplatedValue> arguments = new LinkedHashMap<>();
    private final List<Evaluable> parts = new ArrayList<>();
    private final List<YamlNode.Entry> unimplemented = new ArrayList<>();

    /**
     * @param parts what the task evaluates, and a check of the decoded arguments
     * @param unimplemented the arguments that the module does not have, or not with their value; they are left out
     * @param requirements conditions that are true, or fail the task
     */
    record Compiled(
            ModuleSpec<?> spec,
            SequencedMap<String, TemplatedValue> arguments,
            List<Evaluable> parts,
            List<YamlNode.Entry> unimplemented,
            List<JinjaExpression> requirements) {
        Compiled(
                ModuleSpec<?> spec,
                SequencedMap<String, TemplatedValue> arguments,
                List<Evaluable> parts,
                List<YamlNode.Entry> unimplemented) {
            this(spec, arguments, parts, unimplemented, List.of());
        }

        /** Returns the call without the unimplemented arguments, which is refused where one of them is not {@code omit}. */
        Compiled whileOmitted(AnsibleModule module, Action action) {
            List<JinjaExpression> conditions = new ArrayList<>();
            for (YamlNode.Entry argument : unimplemented) {
                Binding refused =
                        new Binding.Failed(refusal(module, action, argument).diagnostic());
                Evaluable isOmitted = ValueGaps.omitted(argument.value());
                conditions.add(JinjaExpression.of(
                        isOmitted.then(
                                (omitted, _) -> ((Value.Bool) omitted).truth() ? new Binding.Known(omitted) : refused),
                        argument.value()));
            }
            return new Compiled(spec, arguments, parts, List.of(), conditions);
        }
    }

    private ModuleArguments(AnsibleModule module, Action action, Keywords keywords) {
        this.module = module;
        this.spec = module.spec();
        this.action = action;
        this.keywords = keywords;
    }

    /** Compiles only the action's own arguments, without {@code module_defaults}. */
    static Compiled compile(AnsibleModule module, Action action, Keywords keywords) throws Refusal {
        ModuleArguments arguments = new ModuleArguments(module, action, keywords);
        arguments.collect(List.of());
        return arguments.compile();
    }

    static Compiled compile(AnsibleModule module, Action action, TaskContext context, ValueGaps gaps) throws Refusal {
        ModuleArguments arguments = new ModuleArguments(module, action, context.keywords());
        ModuleDefaults defaults = ModuleDefaults.of(context);
        arguments.collect(defaults.find(
                name -> module.names().stream()
                        .anyMatch(own -> own.equals(name) || own.endsWith("." + Action.shortName(name))),
                group -> defaults.isKnownMember(group, module.names())));
        arguments.leaveOut(gaps);
        return arguments.compile();
    }

    private void leaveOut(ValueGaps gaps) {
        for (String name : List.copyOf(given.keySet())) {
            YamlNode value = Objects.requireNonNull(given.get(name));
            if (gaps.has(spec, name, value)) {
                given.remove(name);
                unimplemented.add(new YamlNode.Entry(Nodes.string(name, Nodes.start(value)), value));
            }
        }
    }

    private Compiled compile() throws Refusal {
        for (var argument : given.entrySet()) {
            add(argument.getKey(), argument.getValue());
        }
        addSource();
        addFromKeywords();
        Optional<NoLog> noLog = NoLog.of(keywords);
        if (noLog.isPresent() && spec.argument("no_log").isPresent()) {
            // A module that reads content itself has no secret argument to go by.
            put("no_log", noLog.get().condition(), action.span());
        }
        values.forEach((name, value) -> {
            Evaluable evaluable = noLog.isEmpty() ? value.evaluable() : concealed(name, value.evaluable(), noLog.get());
            parts.add(evaluable);
            arguments.put(
                    name,
                    new JinjaExpression(evaluable, value.text(), value.span(), value.names(), _ -> false)
                            .toValue(typeOf(name)));
        });
        if (spec.anyName().isEmpty() && arguments.size() == values.size()) {
            parts.add(this::decode);
        }
        addFallbacks();
        return new Compiled(spec, arguments, parts, unimplemented);
    }

    private void collect(List<YamlNode.Entry> defaults) throws Refusal {
        for (YamlNode.Entry argument : defaults) {
            collect(argument);
        }
        for (YamlNode.Entry argument : action.arguments().values()) {
            collect(argument);
        }
        if (action.freeForm().isPresent()) {
            YamlNode.Scalar text = action.freeForm().get();
            given.put(
                    spec.freeForm()
                            .orElseThrow(() -> Refusal.unsupported(
                                            "free-form text after `" + action.name() + "`", Nodes.start(text))
                                    .help("write `name=value`, or a mapping")),
                    text);
        }
    }

    private void collect(YamlNode.Entry argument) throws Refusal {
        String written = argument.key().text();
        String name = module.aliases().getOrDefault(written, written);
        boolean isTemplate = module.source() == AnsibleModule.Source.TEMPLATE;
        if (isTemplate && LocalSource.TEMPLATE_OPTIONS.contains(name)) {
            templateOptions.put(name, Templates.of(argument.value()));
        } else if (spec.argument(name).isPresent() && !(isTemplate && name.equals("content"))) {
            given.put(name, argument.value());
        } else if (spec.anyName().isEmpty()) {
            unimplemented.add(argument);
        } else if (!name.matches("[A-Za-z_]\\w*")) {
            throw Refusal.unsupported(
                    "a variable name that is not an identifier", argument.key().span());
        } else {
            Connection.rejectChange(argument);
            given.put(name, argument.value());
        }
    }

    static Refusal refusal(AnsibleModule module, Action action, YamlNode.Entry unimplemented) {
        YamlNode.Scalar key = unimplemented.key();
        if (ValueGaps.declared(module.spec(), key.text()).isPresent()) {
            return Refusal.unsupported("this value of `" + key.text() + "`", key.span());
        }
        Refusal unknown =
                Refusal.unsupported("the argument `" + key.text() + "` of `" + action.name() + "`", key.span());
        return ArgumentSynonyms.question(module.spec(), key.text())
                .map(unknown::help)
                .orElse(unknown);
    }

    private void add(String name, YamlNode node) throws Refusal {
        switch (spec.argument(name).map(DeclaredArgument::meaning).orElse(ArgumentTextKind.VALUE)) {
            case CONDITION -> {
                List<JinjaExpression> conditions = Conditions.of(Nodes.elements(node));
                conditions.forEach(condition -> parts.add(condition.evaluable()));
                arguments.put(
                        name,
                        new TemplatedValue.Items(
                                conditions.stream()
                                        .map(one -> one.toValue(ValueType.Simple.BOOL))
                                        .toList(),
                                node.span()));
            }
            case EXPRESSION ->
                arguments.put(name, JinjaExpression.of(expression(node), node).toValue(ValueType.Simple.ANY));
            case TEMPLATE -> throw Refusal.unsupported("a Mustache template in an Ansible task", node.span());
            case VALUE, FILE, LOCAL_OR_REMOTE_FILE, FILE_OR_URL -> {
                Evaluable value = Templates.of(node);
                if (spec.argument(name).isEmpty()) {
                    value = value.orIfOmitted(AnsibleModule.OMITTED);
                } else if (name.endsWith("mode") && typeOf(name) == ValueType.Simple.TEXT) {
                    value = value.thenRevealed((mode, _) -> new Binding.Known(Coercion.mode(mode)));
                }
                values.put(name, JinjaExpression.of(Coercion.to(typeOf(name), value), node));
            }
        }
    }

    /** Compiles the {@code var} of {@code debug}: a template that yields an expression, which may be undefined. */
    private static Evaluable expression(YamlNode node) {
        // The text of a template may come from a host, and must not run a command on the controller.
        boolean isLiteral = !Templates.containsTemplate(node);
        return Templates.of(node).then((text, scope) -> {
            Binding result = text instanceof Value.Text(String expression)
                    ? Templates.compile(JinjaTemplate.Kind.EXPRESSION, expression, (_, _) -> node.span())
                            .evaluate(isLiteral ? scope : scope.withoutLookups())
                            .force()
                    : new Binding.Known(text);
            if (!isLiteral
                    && result instanceof Binding.Unknown(String name)
                    && name.startsWith(DeferredLookups.NAME_PREFIX)) {
                return new Binding.Failed(AnsibleErrorCode.unsupported(name + " in a templated `var`", node.span())
                        .help("remove the braces, or use `msg`"));
            }
            boolean undefined = result instanceof Binding.Undefined
                    || (result instanceof Binding.Failed(Diagnostic error) && error.code() == JinjaErrorCode.UNDEFINED);
            return undefined ? new Binding.Known(new Value.Text("VARIABLE IS NOT DEFINED!")) : result;
        });
    }

    private void addSource() throws Refusal {
        if (module.source() == AnsibleModule.Source.OTHER) {
            return;
        }
        Optional.ofNullable(values.get("cmd")).ifPresent(command -> put("src", scriptName(command), command.span()));
        JinjaExpression src = values.get("src");
        if (src == null) {
            return;
        }
        Evaluable isRemote = Optional.ofNullable(values.get("remote_src"))
                .<Evaluable>map(flag -> scope -> orNull(flag.evaluable().evaluate(scope)))
                .orElse(Evaluable.of(new Value.Bool(false)));
        boolean isTemplate = module.source() == AnsibleModule.Source.TEMPLATE;
        Evaluable path = LocalSource.path(src.evaluable(), isTemplate ? "templates" : "files", isRemote);
        put("src", path, src.span());
        parts.add(LocalSource.named(path, isRemote, isTemplate, src.span()));
        Evaluable plaintext = LocalSource.decrypted(path, isRemote, src.span());
        JinjaExpression content = values.get("content");
        if (isTemplate) {
            templateOptions.put("src", src.evaluable());
            Optional.ofNullable(values.get("dest")).ifPresent(dest -> templateOptions.put("dest", dest.evaluable()));
            put("content", LocalSource.rendered(path, Templates.mapping(templateOptions), src.span()), src.span());
        } else if (content != null) {
            Diagnostic both = Diagnostic.error(
                    ModuleUseErrorCode.TOO_MANY_OF, "`src` and `content` are mutually exclusive", content.span());
            put(
                    "content",
                    scope -> isNull(path.evaluate(scope))
                            ? content.evaluable().evaluate(scope)
                            : isNull(content.evaluable().evaluate(scope))
                                    ? plaintext.evaluate(scope)
                                    : new Binding.Failed(both),
                    content.span());
        } else if (spec.argument("content").isPresent()) {
            put("content", plaintext, src.span());
        } else {
            Diagnostic encrypted =
                    AnsibleErrorCode.unsupported("an encrypted `src` for `" + action.name() + "`", src.span());
            put(
                    "src",
                    plaintext.then((text, scope) ->
                            text instanceof Value.Nothing ? path.evaluate(scope) : new Binding.Failed(encrypted)),
                    src.span());
        }
    }

    /** A search for files needs only the script's name, which may be known although its arguments are not. */
    private static Evaluable scriptName(JinjaExpression command) {
        Evaluable name = command.evaluable().thenRevealed(ModuleArguments::firstWord);
        return scope -> {
            Binding whole = name.evaluate(scope);
            Matcher start = SCRIPT_NAME.matcher(command.text());
            return whole instanceof Binding.Unknown && scope.files().search().isPresent() && start.lookingAt()
                    ? Templates.of(Nodes.string(start.group(), command.span()))
                            .thenRevealed(ModuleArguments::firstWord)
                            .evaluate(scope)
                    : whole;
        };
    }

    private static Binding firstWord(Value command, HostScope scope) {
        return new Binding.Known(
                command instanceof Value.Text(String text)
                        ? new Value.Text(
                                text.strip().replaceFirst("(?s)^(?:'([^']*)'|\"([^\"]*)\"|(\\S*)).*", "$1$2$3"))
                        : command);
    }

    private static Binding orNull(Binding value) {
        return value instanceof Binding.Omitted ? new Binding.Known(new Value.Nothing()) : value;
    }

    private static boolean isNull(Binding value) {
        return orNull(value) instanceof Binding.Known(Value.Nothing _);
    }

    private void addFromKeywords() throws Refusal {
        List<YamlNode> environments = keywords.all("environment");
        if (!environments.isEmpty() && spec.argument("environment").isPresent()) {
            Evaluable merged = Templates.sequence(
                            environments.stream().map(Templates::of).toList())
                    .then((all, _) -> merge(((Value.ListValue) all).items(), environments.getLast()));
            put(
                    "environment",
                    Coercion.to(typeOf("environment"), merged),
                    environments.getLast().span());
        }
        Optional<YamlNode> timeout = keywords.get("timeout").filter(node -> !Nodes.is(node, false));
        if (timeout.isPresent() && spec.argument("deadline").isPresent()) {
            add("deadline", timeout.get());
        }
        // Ansible's check mode runs such a command too, so its author has declared it harmless.
        if (spec.argument("read_only").isPresent()
                && Stream.of("check_mode", "changed_when")
                        .allMatch(keyword -> keywords.get(keyword)
                                .filter(node -> Nodes.is(node, false))
                                .isPresent())) {
            put("read_only", Evaluable.of(new Value.Bool(true)), action.span());
        }
        FROM_VARIABLES.stream()
                .filter(name -> spec.argument(name).isPresent())
                .forEach(name -> put(name, scope -> scope.lookup(name), action.span()));
    }

    private static Binding merge(List<Value> environments, YamlNode node) {
        SequencedMap<String, Value> merged = new LinkedHashMap<>();
        for (Value environment : environments) {
            boolean isSecret = environment instanceof Value.Secret;
            Value plain = environment instanceof Value.Secret secret ? secret.reveal() : environment;
            if (plain instanceof Value.MapValue(var variables)) {
                variables.forEach((name, value) -> {
                    Value text = value instanceof Value.Nothing ? new Value.Text("None") : value;
                    merged.put(name, isSecret ? new Value.Secret(text) : text);
                });
            } else if (!(plain instanceof Value.Nothing)) {
                return new Binding.Failed(Diagnostic.error(
                        JinjaErrorCode.BAD_VALUE, "`environment` must be a mapping", Nodes.start(node)));
            }
        }
        return new Binding.Known(new Value.MapValue(merged));
    }

    /** Takes the arguments of Rappel's own modules from their variables, as native tasks do. */
    private void addFallbacks() {
        for (DeclaredArgument declared : spec.arguments()) {
            declared.variable().ifPresent(variable -> {
                Evaluable value = Coercion.to(declared.type(), scope -> scope.lookup(variable));
                arguments.putIfAbsent(
                        declared.name(),
                        new TemplatedValue.Fallback(
                                variable, expression(value, action.span()).toValue(declared.type())));
            });
        }
    }

    private Evaluable concealed(String name, Evaluable argument, NoLog noLog) {
        if ((SUBJECTS.contains(name) && spec.argument(name).isPresent()) || typeOf(name) instanceof ValueType.Choice) {
            return argument;
        }
        return noLog.concealing(name, argument);
    }

    /** Decodes the arguments as the engine will, to find a value that the module rejects before the run. */
    private Binding decode(HostScope scope) {
        SequencedMap<String, Value> known = new LinkedHashMap<>();
        DiagnosticCollector problems = new DiagnosticCollector();
        boolean complete = true;
        for (var argument : values.entrySet()) {
            if (!(argument.getValue().evaluate(scope) instanceof EvaluationResult.Known(Value value))) {
                complete = false;
            } else if (!(value instanceof Value.Nothing)) {
                known.put(argument.getKey(), value);
                var _ = NodeDecoder.decode(
                        YamlNodes.of(value, argument.getValue().span()), typeOf(argument.getKey()), problems);
            }
        }
        if (complete
                && !problems.hasErrors()
                && spec.arguments().stream().allMatch(one -> one.variable().isEmpty())) {
            var _ = spec.schema().decode(YamlNodes.of(new Value.MapValue(known), action.span()), problems);
        }
        return problems.hasErrors() ? new Binding.Failed(problems.sorted().getFirst()) : new Binding.Omitted();
    }

    private void put(String name, Evaluable value, SourceSpan span) {
        values.put(name, expression(value, span));
    }

    private static JinjaExpression expression(Evaluable value, SourceSpan span) {
        return JinjaExpression.of(value, Nodes.string(span.text(), span));
    }

    private ValueType typeOf(String name) {
        return spec.argument(name).map(DeclaredArgument::type).orElse(ValueType.Simple.ANY);
    }
}

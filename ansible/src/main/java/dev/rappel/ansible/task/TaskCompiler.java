package dev.rappel.ansible.task;

import dev.rappel.ansible.fallback.CompletedSetup;
import dev.rappel.ansible.vars.AnsibleTaskScope;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.model.BecomeSettings;
import dev.rappel.engine.playbook.model.ResultFormat;
import dev.rappel.engine.playbook.model.ResultRules;
import dev.rappel.engine.playbook.model.RetrySettings;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the engine's tasks. */
public record TaskCompiler(Modules modules, boolean becomeByDefault, Constants constants) {

    private static final Pattern OPTIONAL = Pattern.compile("\\bomit\\b");

    /** Evaluates a keyword whose value must be known when the playbook is read. */
    @FunctionalInterface
    public interface Constants {
        Value evaluate(Evaluable keyword, YamlNode node, VariableStack variables) throws Refusal;
    }

    /**
     * Compiles a task that calls a module. If that is not supported, the task fails on the hosts that reach it.
     *
     * @param context includes the task's own keywords and variables
     * @param collections the collections that a short module name may be in
     */
    public Task compile(
            YamlNode.Mapping node, Action action, Optional<Loop> loop, TaskContext context, List<String> collections) {
        TaskContext inner = loop.map(one -> context.with(context.variables().withMagic(one.layer())))
                .orElse(context);
        try {
            return call(node, action, loop, inner, collections);
        } catch (Refusal refusal) {
            // A host that skips the task registers that, and later tasks may ask.
            Optional<String> register = Nodes.get(node, "register").orElse(null) instanceof YamlNode.Scalar name
                    ? Optional.of(name.text())
                    : Optional.empty();
            return refused(refusal.diagnostic(), title(node, action), loop, register, inner);
        }
    }

    private Task call(
            YamlNode.Mapping node, Action action, Optional<Loop> loop, TaskContext context, List<String> collections)
            throws Refusal {
        Keywords keywords = context.keywords();
        Optional<Async> async = Async.of(node, action, context, constants);
        boolean checkMode = isTrue("check_mode", context);
        if (checkMode && async.isPresent()) {
            throw Refusal.unsupported(
                            "`async` together with `check_mode`", async.get().span())
                    .help("Ansible rejects it too: remove one of them");
        }
        FactNames factNames = new FactNames(constants, context, loop);
        ModuleArguments.Compiled arguments = factNames.complete(arguments(
                factNames.resolve(action),
                async.map(one -> one.limit(context)).orElse(context),
                loop,
                collections,
                checkMode));
        ModuleSpec<?> module = async.isPresent() ? async.get().apply(arguments.spec(), modules) : arguments.spec();
        module =
                CompletedSetup.apply(module, modules, context.variables().play().playbook());
        Optional<JinjaExpression> delegate = Connection.delegate(action, keywords)
                .map(to -> action.runsOnController()
                                && keywords.get("delegate_facts").isEmpty()
                        ? Connection.ifListed(to)
                        : to);
        JinjaExpression user = Connection.user(keywords, delegate, becomeByDefault, action.span());
        Optional<String> register = register(node);
        List<JinjaExpression> when = new ArrayList<>(Conditions.when(context));
        when.addAll(arguments.requirements());
        if (loop.isPresent() && !loop.get().breakWhen().isEmpty()) {
            register = Optional.of(register.orElse(LoopBreak.PREVIOUS_RESULT));
            when.addFirst(new LoopBreak(loop.get(), register.get()).notReached());
        }
        List<JinjaExpression> changedWhen = Conditions.of(Nodes.elements(node, "changed_when"));
        List<JinjaExpression> failedWhen = Conditions.of(Nodes.elements(node, "failed_when"));
        List<JinjaExpression> until = Conditions.of(Nodes.elements(node, "until"));
        List<Evaluable> parts = new ArrayList<>(arguments.parts());
        loop.ifPresent(one -> parts.add(one.items()));
        Stream.of(when, changedWhen, failedWhen, until)
                .flatMap(List::stream)
                .forEach(condition -> parts.add(condition.evaluable()));
        return new Task(
                Optional.of(title(node, action)),
                checkMode && !module.isThroughAnsible() ? CheckMode.apply(module, modules) : module,
                arguments.arguments(),
                context.includes(),
                context.sections(),
                List.copyOf(when),
                register,
                retry(node, until),
                loop.map(TaskCompiler::items),
                loop.flatMap(Loop::pause).map(pause -> value(pause, ValueType.Simple.DURATION)),
                // Ansible pauses once for all hosts.
                isTrue("run_once", context) || action.name().equals("pause"),
                delegate.map(host -> host.toValue(ValueType.Simple.TEXT)),
                new BecomeSettings(Optional.of(true), Optional.of(user.toValue(ValueType.Simple.TEXT))),
                new AnsibleTaskScope(
                        delegate.map(to -> context.variables()
                                        .withMagic(Connection.delegatedAddress(to))
                                        .withMagic(Connection.delegatedVariables(to)))
                                .orElse(context.variables())
                                .inTask(action.span()),
                        parts,
                        action.span()),
                new ResultRules(
                        new AnsibleResultFormat(
                                arguments.spec().name(),
                                loop,
                                !failedWhen.isEmpty(),
                                async.filter(Async::polls).isPresent()),
                        List.copyOf(changedWhen),
                        List.copyOf(failedWhen),
                        flag(keywords, "ignore_errors"),
                        flag(keywords, "ignore_unreachable"),
                        flag(keywords, "no_log"),
                        Conditions.flag(keywords, "diff", true).map(Expression.class::cast),
                        delegate.isPresent() && isTrue("delegate_facts", context)),
                notified(keywords),
                throttle(context),
                Set.of(),
                action.span());
    }

    private ModuleArguments.Compiled arguments(
            Action action, TaskContext context, Optional<Loop> loop, List<String> collections, boolean checkMode)
            throws Refusal {
        Optional<AnsibleModule> found = modules.findAnsible(action.name())
                .or(() -> modules.find(action.name())
                        .filter(spec ->
                                spec.name().equals(action.name()) && spec.name().contains("."))
                        .map(spec -> AnsibleModule.of(spec, () -> modules.module(spec))));
        if (found.isEmpty()) {
            return new FallbackTask(modules, action, context, collections, checkMode).ofUnknownModule(becomeByDefault);
        }
        ValueGaps gaps = new ValueGaps(constants, context, loop);
        ModuleArguments.Compiled own = ModuleArguments.compile(found.get(), action, context, gaps);
        if (own.unimplemented().stream().allMatch(argument -> gaps.isOmitted(argument.value()))) {
            return own.whileOmitted(found.get(), action);
        }
        try {
            return new FallbackTask(modules, action, context, collections, checkMode)
                    .ofUnknownArgument(found.get(), own);
        } catch (Refusal noFallback) {
            // An optional argument may depend on facts, or differ between hosts, and still be omitted wherever it
            // matters.
            if (own.unimplemented().stream()
                    .allMatch(argument ->
                            OPTIONAL.matcher(argument.value().span().text()).find())) {
                return own.whileOmitted(found.get(), action);
            }
            throw noFallback;
        }
    }

    /** Returns a task that fails with this error on the hosts that reach it. */
    public Task refused(
            Diagnostic error,
            TemplatedValue title,
            Optional<Loop> loop,
            Optional<String> register,
            TaskContext context) {
        return assignment(
                new Assignment("refused task", Evaluable.failing(error), title),
                loop,
                register,
                Conditions.when(context),
                false,
                context);
    }

    /**
     * A value that the front end keeps for later tasks.
     *
     * @param key its run-time name, which is not a valid variable name
     */
    public record Assignment(String key, Evaluable value, TemplatedValue title, ResultFormat format) {
        public Assignment(String key, Evaluable value, TemplatedValue title) {
            this(key, value, title, ResultFormat.NATIVE);
        }
    }

    /** Returns a task that only stores a value. */
    public Task assignment(Assignment assignment, List<JinjaExpression> when, boolean runOnce, TaskContext context) {
        return assignment(assignment, Optional.empty(), Optional.empty(), when, runOnce, context);
    }

    private Task assignment(
            Assignment assignment,
            Optional<Loop> loop,
            Optional<String> register,
            List<JinjaExpression> when,
            boolean runOnce,
            TaskContext context) {
        SourceSpan span = assignment.title().span();
        JinjaExpression value = JinjaExpression.of(assignment.value(), Nodes.string(assignment.key(), span));
        List<Evaluable> parts = new ArrayList<>(List.of(assignment.value()));
        when.forEach(condition -> parts.add(condition.evaluable()));
        return new Task(
                Optional.of(assignment.title()),
                modules.find("set_fact").orElseThrow(),
                new LinkedHashMap<>(Map.of(assignment.key(), value.toValue(ValueType.Simple.ANY))),
                context.includes(),
                context.sections(),
                List.copyOf(when),
                register,
                Optional.empty(),
                loop.map(TaskCompiler::items),
                Optional.empty(),
                runOnce,
                Optional.empty(),
                new BecomeSettings(Optional.of(false), Optional.empty()),
                new AnsibleTaskScope(context.variables(), parts, span),
                new ResultRules(
                        assignment.format(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        flag(context.keywords(), "no_log"),
                        Optional.empty(),
                        false),
                List.of(),
                OptionalInt.empty(),
                Set.of(),
                span);
    }

    /** Returns the variable that stores the task's result. */
    public static Optional<String> register(YamlNode.Mapping node) throws Refusal {
        Optional<YamlNode> name = Nodes.get(node, "register");
        if (name.isPresent() && !Nodes.text(name.get(), "`register`").matches("[A-Za-z_]\\w*")) {
            throw Refusal.malformed("`register` must be the name of a variable", Nodes.start(name.get()))
                    .help("use letters, digits and `_`, and do not start with a digit");
        }
        return name.map(String::valueOf);
    }

    /** Returns the task's name, or that of its module. */
    public static TemplatedValue title(YamlNode.Mapping node, Action action) {
        return Nodes.get(node, "name")
                .map(name -> value(name, ValueType.Simple.TEXT))
                .orElseGet(() -> new TemplatedValue.Known(new Value.Text(action.name()), action.span()));
    }

    private static TemplatedValue value(YamlNode node, ValueType type) {
        return node instanceof YamlNode.Scalar scalar
                        && type == ValueType.Simple.TEXT
                        && !Templates.containsTemplate(node)
                ? new TemplatedValue.Known(new Value.Text(scalar.toString()), node.span())
                : JinjaExpression.of(Coercion.to(type, Templates.of(node)), node)
                        .toValue(type);
    }

    private static TemplatedValue items(Loop loop) {
        return JinjaExpression.of(loop.items(), loop.node()).toValue(ValueType.Simple.ANY);
    }

    private static List<Expression> flag(Keywords keywords, String keyword) {
        return keywords.get(keyword).filter(node -> !Nodes.is(node, false)).stream()
                .<Expression>flatMap(_ -> Conditions.flag(keywords, keyword, false).stream())
                .toList();
    }

    private static List<TemplatedValue> notified(Keywords keywords) {
        return keywords.get("notify").map(Nodes::elements).orElse(List.of()).stream()
                .map(topic -> Templates.containsTemplate(topic)
                        ? JinjaExpression.of(Templates.of(topic).orIfOmitted(new Value.ListValue(List.of())), topic)
                                .toValue(ValueType.Simple.ANY)
                        : value(topic, ValueType.Simple.TEXT))
                .toList();
    }

    private static Optional<RetrySettings> retry(YamlNode.Mapping node, List<JinjaExpression> until) {
        Optional<YamlNode> retries = Nodes.get(node, "retries");
        if (retries.map(count -> Nodes.is(count, false)).orElse(until.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(new RetrySettings(
                List.copyOf(until),
                setting(
                        node,
                        "retries",
                        ValueType.Simple.INT,
                        new Value.Int(until.isEmpty() ? 0 : RetrySettings.RETRIES)),
                setting(node, "delay", ValueType.Simple.DURATION, new Value.Time(RetrySettings.DELAY))));
    }

    /** @param fallback the value if the keyword is missing or {@code omit} */
    private static TemplatedValue setting(YamlNode.Mapping task, String keyword, ValueType type, Value fallback) {
        return Nodes.get(task, keyword)
                .map(node -> JinjaExpression.of(
                                Coercion.to(type, Templates.of(node)).orIfOmitted(fallback), node)
                        .toValue(type))
                .orElseGet(() -> new TemplatedValue.Known(fallback, task.span()));
    }

    public boolean isTrue(String keyword, TaskContext context) throws Refusal {
        Optional<YamlNode> node = context.keywords().get(keyword);
        return node.isPresent()
                && constants.evaluate(
                                Conditions.flag(context.keywords(), keyword, false)
                                        .orElseThrow()
                                        .evaluable(),
                                node.get(),
                                context.variables())
                        instanceof Value.Bool flag
                && flag.truth();
    }

    private OptionalInt throttle(TaskContext context) throws Refusal {
        Optional<YamlNode> node = context.keywords().get("throttle");
        if (node.isEmpty()) {
            return OptionalInt.empty();
        }
        Evaluable limit = Coercion.to(ValueType.Simple.INT, Templates.of(node.get()));
        if (!(constants.evaluate(limit, node.get(), context.variables()) instanceof Value.Int hosts)) {
            throw Refusal.malformed("`throttle` must be a number", Nodes.start(node.get()));
        }
        return hosts.number() > 0
                ? OptionalInt.of(Math.clamp(hosts.number(), 1, Integer.MAX_VALUE))
                : OptionalInt.empty();
    }
}

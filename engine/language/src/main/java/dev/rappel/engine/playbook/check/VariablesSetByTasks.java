package dev.rappel.engine.playbook.check;

import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TaskKeywords;
import dev.rappel.engine.playbook.model.TypeInference;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The variables that tasks register or set. */
public final class VariablesSetByTasks {
    /**
     * A variable set by a task.
     *
     * @param task the index of the first task that sets it
     * @param place the location of the assignment
     */
    record Set(ValueType type, int task, SourceSpan place) {}

    /** The task index used for variables from earlier plays. */
    private static final int BEFORE = -1;

    private final Map<String, Set> names = new LinkedHashMap<>();
    private final java.util.Set<String> registeredByEachHost = new HashSet<>();
    private final Modules modules;
    private final DiagnosticCollector problems;

    private VariablesSetByTasks(Modules modules, DiagnosticCollector problems) {
        this.modules = modules;
        this.problems = problems;
    }

    public static VariablesSetByTasks of(List<YamlNode.Mapping> tasks, Modules modules, DiagnosticCollector problems) {
        VariablesSetByTasks set = new VariablesSetByTasks(modules, problems);
        for (int i = 0; i < tasks.size(); i++) {
            set.add(tasks.get(i), i);
        }
        return set;
    }

    /** Inherits the variables set by earlier plays, as Ansible does. */
    public void startWith(VariablesSetByTasks earlier) {
        registeredByEachHost.addAll(earlier.registeredByEachHost);
        earlier.names.forEach((name, set) -> names.merge(
                name,
                new Set(set.type(), BEFORE, set.place()),
                (own, before) -> new Set(TypeInference.join(own.type(), before.type()), BEFORE, own.place())));
    }

    /**
     * Declares the variables that describe a rescued failure.
     *
     * @param rescue the index of the play's first {@code rescue} task
     */
    public void addFailureVariables(int rescue, SourceSpan place) {
        var task = new LinkedHashMap<String, ValueType>();
        task.put("name", ValueType.Simple.TEXT);
        task.put("action", ValueType.Simple.TEXT);
        names.put(BlockSection.FAILED_TASK, new Set(new ValueType.RecordType(task, false), rescue - 1, place));
        // Any task of the block may fail, so the result may be that of any module.
        names.put(BlockSection.FAILED_RESULT, new Set(ValueType.Simple.ANY, rescue - 1, place));
    }

    private void add(YamlNode.Mapping task, int number) {
        Optional<ModuleSpec<?>> module = Optional.empty();
        for (YamlNode.Entry entry : task.entries()) {
            if (TaskKeywords.ALL.contains(entry.key().text())) {
                continue;
            }
            Optional<ModuleSpec<?>> found = modules.find(entry.key().text());
            module = module.or(() -> found);
            if (found.flatMap(ModuleSpec::anyName).isPresent() && entry.value() instanceof YamlNode.Scalar pairs) {
                // The key=value syntax is reported elsewhere; still declare the names to avoid
                // follow-up errors.
                KeyValueArgumentCheck.keys(pairs.text()).stream()
                        .map(k -> new YamlNode.Scalar(k, pairs.style(), false, pairs.span()))
                        .forEach(k -> put(k, ValueType.Simple.ANY, number));
            }
            if (found.flatMap(ModuleSpec::anyName).isPresent() && entry.value() instanceof YamlNode.Mapping given) {
                ModuleSpec<?> spec = found.get();
                given.entries().stream()
                        .filter(e -> spec.argument(e.key().text()).isEmpty())
                        .forEach(e -> put(e.key(), ValueType.Simple.ANY, number));
            }
        }
        ValueType result = module.<ValueType>map(ModuleSpec::resultType).orElse(ValueType.Simple.ANY);
        ValueType registered = TaskKeywords.loops(task) ? inLoop(result) : result;
        task.entry("register")
                .map(YamlNode.Entry::value)
                .filter(YamlNode.Scalar.class::isInstance)
                .ifPresent(name -> {
                    put((YamlNode.Scalar) name, registered, number);
                    if (task.entry("run_once").isEmpty()) {
                        registeredByEachHost.add(((YamlNode.Scalar) name).text());
                    }
                });
    }

    private static ValueType inLoop(ValueType result) {
        var fields = new LinkedHashMap<String, ValueType>();
        ModuleSpec.EVERY_RESULT.forEach(f -> fields.put(f.name(), f.type()));
        fields.put("results", new ValueType.ListType(withItem(result)));
        return new ValueType.RecordType(fields, false);
    }

    private static ValueType withItem(ValueType result) {
        if (!(result instanceof ValueType.RecordType(var fields, boolean open, var _))) {
            return result;
        }
        var all = new LinkedHashMap<String, ValueType>(fields);
        all.put(BuiltInNames.ITEM, ValueType.Simple.ANY);
        return new ValueType.RecordType(all, open);
    }

    private void put(YamlNode.Scalar name, ValueType type, int task) {
        if (!VariableNameRules.check(name, "this name", problems)) {
            return;
        }
        names.merge(
                name.text(),
                new Set(type, task, name.span()),
                (a, b) -> new Set(TypeInference.join(a.type(), b.type()), a.task(), a.place()));
    }

    Optional<Set> find(String name) {
        return Optional.ofNullable(names.get(name));
    }

    /** Whether the variable is a task result that is registered per host. */
    boolean isRegisteredByEachHost(String name) {
        return registeredByEachHost.contains(name);
    }

    /**
     * Returns bindings in which task variables, facts and {@code item} are unknown, as they are
     * before a run.
     */
    NameBindings later() {
        return name -> names.containsKey(name) || name.equals(BuiltInNames.ITEM) || name.indexOf('.') > 0
                ? new NameBindings.Unknown()
                : new NameBindings.Absent();
    }

    /** Returns all variables with their types. */
    public List<NameScope.Declared> declared() {
        List<NameScope.Declared> declared = new ArrayList<>();
        names.forEach((name, set) -> declared.add(new NameScope.Declared(name, set.type(), Optional.of(set.place()))));
        return declared;
    }

    /** Reports variables whose names collide with a namespace reserved for facts, such as {@code host}. */
    public void checkAgainst(java.util.Set<String> namespaces) {
        names.forEach((name, set) -> {
            if (namespaces.contains(name)) {
                problems.add(Diagnostic.error(
                                PlaybookErrorCode.RESERVED_NAME,
                                "`" + name + "` is reserved for a module's facts",
                                set.place())
                        .help("choose another name"));
            }
        });
    }
}

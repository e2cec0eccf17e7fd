package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.ExclusiveArguments;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.check.AnsibleArguments;
import dev.rappel.engine.playbook.check.ArgumentValueCheck;
import dev.rappel.engine.playbook.check.KeyValueArgumentCheck;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.TaskKeywords;
import dev.rappel.engine.playbook.model.TemplatedNodeFactory;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.playbook.model.TypeInference;
import dev.rappel.engine.registry.ArgumentSynonyms;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.template.Template;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads a task's module arguments and validates them against the module's declaration. */
final class ArgumentReader {
    private static final Pattern KEY_VALUE = Pattern.compile("\\s*[A-Za-z_][A-Za-z0-9_]*=\\S.*", Pattern.DOTALL);

    private final ModuleSpec<?> module;
    private final NameScope scope;
    private final Path directory;
    private final DiagnosticCollector problems;
    private final TemplatedValueReader inputs;

    ArgumentReader(ModuleSpec<?> module, NameScope scope, Path directory, DiagnosticCollector problems) {
        this.module = module;
        this.scope = scope;
        this.directory = directory;
        this.problems = problems;
        this.inputs = new TemplatedValueReader(scope, problems);
    }

    /**
     * Returns the task's arguments. The result is incomplete if an error was reported.
     *
     * @param siblings entries outside the module's own mapping that also hold arguments, such as {@code args}
     */
    SequencedMap<String, TemplatedValue> read(YamlNode.Entry task, List<YamlNode.Entry> siblings) {
        int before = problems.size();
        YamlNode given = task.value();
        Optional<YamlNode.Mapping> mapping = asMapping(task.key(), given)
                .map(m -> AnsibleArguments.with(m, siblings))
                .map(m -> AnsibleArguments.translated(module.name(), m));
        SequencedMap<String, TemplatedValue> read = new LinkedHashMap<>();
        if (mapping.isEmpty()) {
            return read;
        }
        Set<String> mistyped = new HashSet<>();
        for (YamlNode.Entry entry : mapping.get().entries()) {
            String name = entry.key().text();
            Optional<DeclaredArgument> argument = module.argument(name);
            if (argument.isPresent()) {
                argument(argument.get(), entry).ifPresent(i -> read.put(name, i));
            } else if (module.anyName().isPresent() && !AnsibleArguments.isReserved(module.name(), name)) {
                inputs.any(entry.value()).ifPresent(i -> read.put(name, i));
            } else {
                unknown(entry.key());
                closestArgument(entry.key()).ifPresent(a -> mistyped.add(a.name()));
                mistyped(entry).ifPresent(i -> read.put(name, i));
            }
        }
        for (DeclaredArgument argument : module.arguments()) {
            if (mapping.get().entry(argument.name()).isEmpty() && !mistyped.contains(argument.name())) {
                fromVariable(argument).ifPresent(i -> read.put(argument.name(), i));
            }
        }
        missing(mapping.get(), mistyped, task.key().span());
        module.choices()
                .forEach(c -> choice(c, mapping.get(), mistyped, task.key().span()));
        if (problems.size() == before && module.anyName().isEmpty()) {
            new ArgumentValueCheck(module, read).check(task.key().span(), problems);
        }
        return read;
    }

    /**
     * Returns the value of the variable that supplies an omitted argument. The value's source location is the
     * variable's definition.
     */
    private Optional<TemplatedValue> fromVariable(DeclaredArgument argument) {
        return argument.variable()
                .flatMap(scope::find)
                .filter(declared -> declared.place().isPresent())
                .flatMap(declared -> {
                    Value text = new Value.Text("{{" + declared.name() + "}}");
                    YamlNode node =
                            TemplatedNodeFactory.of(text, declared.place().get());
                    return inputs.read(node, argument.type())
                            .map(input -> new TemplatedValue.Fallback(declared.name(), input));
                });
    }

    /** Returns the closest match for an unknown argument name. */
    private Optional<DeclaredArgument> closestArgument(YamlNode.Scalar name) {
        return AnsibleArguments.intended(module.name(), name.text())
                .or(() -> ArgumentSynonyms.find(module, name.text()))
                .or(() -> DidYouMean.closest(name.text(), names()))
                .flatMap(module::argument);
    }

    /**
     * Reads an unknown argument as any type, so that the variables it references are still checked.
     */
    private Optional<TemplatedValue> mistyped(YamlNode.Entry entry) {
        return closestArgument(entry.key())
                .filter(a -> a.meaning() == ArgumentTextKind.CONDITION)
                .map(a -> argument(a, entry))
                .orElseGet(() -> inputs.any(entry.value()));
    }

    private Optional<YamlNode.Mapping> asMapping(YamlNode.Scalar name, YamlNode given) {
        if (given instanceof YamlNode.Mapping mapping) {
            return Optional.of(mapping);
        }
        if (YamlNodes.isNull(given)) {
            return Optional.of(new YamlNode.Mapping(List.of(), given.span()));
        }
        if (given instanceof YamlNode.Scalar scalar) {
            boolean free = module.freeForm().isPresent();
            boolean pairs = KEY_VALUE.matcher(scalar.text()).matches();
            if (pairs && (!free || module.argument(key(scalar.text())).isPresent())) {
                problems.add(Diagnostic.error(
                                ModuleUseErrorCode.KEY_VALUE_ARGUMENTS,
                                "arguments must be a mapping, not `key=value`",
                                scalar.span())
                        .help("write one argument per line under `"
                                + name
                                + ":`, such as `"
                                + key(scalar.text())
                                + ": …`"));
                return Optional.empty();
            }
            if (free) {
                Optional<Diagnostic> within = KeyValueArgumentCheck.argument(module, name, scalar);
                if (within.isPresent()) {
                    problems.add(within.get());
                    return Optional.empty();
                }
                YamlNode.Scalar key =
                        new YamlNode.Scalar(module.freeForm().get(), YamlNode.Style.PLAIN, false, name.span());
                return Optional.of(new YamlNode.Mapping(List.of(new YamlNode.Entry(key, scalar)), scalar.span()));
            }
            problems.add(Diagnostic.error(
                            ModuleUseErrorCode.NO_FREE_FORM, "`" + name + "` takes named arguments only", scalar.span())
                    .note("arguments: " + String.join(", ", names()))
                    .help("write one argument per line under `" + name + ":`"));
            return Optional.empty();
        }
        problems.add(DiagnosticPhrases.wrongKind(
                        ModuleUseErrorCode.ARGUMENTS_NOT_MAPPING,
                        "the arguments of `" + name + "` must be a mapping",
                        given)
                .help("write one `name: value` per line"));
        return Optional.empty();
    }

    private static String key(String text) {
        return text.strip().substring(0, text.strip().indexOf('='));
    }

    private Optional<TemplatedValue> argument(DeclaredArgument argument, YamlNode.Entry entry) {
        YamlNode node = entry.value();

        Optional<TemplatedValue> input = switch (argument.meaning()) {
            case VALUE -> value(node, argument.type());
            case CONDITION ->
                inputs.conditions(node)
                        .map(list -> new TemplatedValue.Items(
                                list.stream()
                                        .<TemplatedValue>map(
                                                e -> new TemplatedValue.Computed(e, ValueType.Simple.BOOL, e.span()))
                                        .toList(),
                                node.span()));
            case EXPRESSION ->
                inputs.expression(node, ValueType.Simple.ANY)
                        .map(e -> new TemplatedValue.Computed(e, ValueType.Simple.ANY, e.span()));
            case FILE, LOCAL_OR_REMOTE_FILE, FILE_OR_URL, TEMPLATE -> file(argument, node);
        };
        return input;
    }

    /** Reads an argument's value. As in Ansible, a single element is accepted in place of a list. */
    private Optional<TemplatedValue> value(YamlNode node, ValueType type) {
        if (!(TypeInference.open(type) instanceof ValueType.ListType)
                || !(node instanceof YamlNode.Scalar scalar)
                || YamlNodes.isNull(scalar)) {
            return inputs.read(node, type);
        }
        YamlNode list = new YamlNode.Sequence(List.of(node), node.span());
        if (!TemplatedValueReader.holdsTemplate(scalar)) {
            return inputs.read(list, type);
        }
        // Only the types of its variables determine whether the template is a list or one element.
        DiagnosticCollector asList = new DiagnosticCollector();
        Optional<TemplatedValue> whole = new TemplatedValueReader(scope, asList).read(node, type);
        if (whole.isEmpty()) {
            Optional<TemplatedValue> one = new TemplatedValueReader(scope, new DiagnosticCollector()).read(list, type);
            if (one.isPresent()) {
                return one;
            }
        }
        problems.addAll(asList);
        return whole;
    }

    private Optional<TemplatedValue> file(DeclaredArgument argument, YamlNode node) {
        Optional<TemplatedValue> path = inputs.read(node, ValueType.Simple.TEXT);
        if (path.isEmpty() || !(path.get() instanceof TemplatedValue.Known(Value value, SourceSpan place))) {
            return path;
        }
        String text = value instanceof Value.Scalar scalar ? scalar.written() : "";
        if (argument.meaning().mayBeRemote(text)) {
            return path;
        }
        Optional<Path> file = PlaybookFileLoader.find(text, directory, place, problems);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        Optional<Diagnostic> encrypted = VaultDetector.inFile(file.get(), place);
        if (encrypted.isPresent()) {
            problems.add(encrypted.get());
            return Optional.empty();
        }
        if (argument.meaning().isFile()) {
            if (!Files.isRegularFile(file.get()) || !Files.isReadable(file.get())) {
                String name = "`" + file.get() + "`";
                problems.add(
                        Files.isDirectory(file.get())
                                ? Diagnostic.error(
                                                ModuleUseErrorCode.LOCAL_FILE,
                                                name + " is a directory, not a file",
                                                place)
                                        .help("give the path of a file; for several files, use `{{item}}` and list"
                                                + " them under `loop:`")
                                : Diagnostic.error(ModuleUseErrorCode.LOCAL_FILE, name + " cannot be read", place));
                return Optional.empty();
            }
            return Optional.of(new TemplatedValue.LocalFile(file.get(), place));
        }
        return new SourceTextReader()
                .read(file.get(), problems)
                .flatMap(
                        source -> Template.compile(source.text(), source::span, scope, ValueType.Simple.TEXT, problems))
                .map(template -> new TemplatedValue.TemplateFile(file.get(), template, place));
    }

    private void unknown(YamlNode.Scalar name) {
        List<String> known = names();
        Diagnostic unknown = Diagnostic.error(
                        ModuleUseErrorCode.UNKNOWN_ARGUMENT,
                        "`" + module.name() + "` has no argument `" + name + "`",
                        name.span())
                .label("unknown argument");
        Optional<String> instead =
                AnsibleArguments.intended(module.name(), name.text()).map(own -> "write `" + own + "`");
        Optional<String> question = ArgumentSynonyms.question(module, name.text());
        if (instead.isPresent()) {
            unknown = unknown.help(instead.get());
        } else if (question.isPresent()) {
            unknown = unknown.help(question.get());
        } else if (TaskKeywords.ALL.contains(name.text())) {
            unknown = unknown.help(
                    "`" + name + "` is a task keyword: write it next to `" + module.name() + "`, not under it");
        }
        problems.add(
                module.anyName().isPresent()
                        ? unknown
                        : known.isEmpty()
                                ? unknown.note("the module takes no arguments")
                                : unknown.note("valid arguments: " + String.join(", ", known)));
    }

    private List<String> names() {
        return module.arguments().stream().map(DeclaredArgument::name).toList();
    }

    private void missing(YamlNode.Mapping mapping, Set<String> mistyped, SourceSpan place) {
        for (DeclaredArgument argument : module.arguments()) {
            if (argument.required()
                    && mapping.entry(argument.name()).isEmpty()
                    && !mistyped.contains(argument.name())) {
                Diagnostic missing = Diagnostic.error(
                                ModuleUseErrorCode.MISSING_ARGUMENT,
                                "`" + module.name() + "` needs `" + argument.name() + "`",
                                place)
                        .note("`" + argument.name() + "`: " + argument.doc());
                problems.add(argument.example()
                        .map(e -> "for example `" + argument.name() + ": " + e + "`")
                        .map(missing::help)
                        .orElse(missing));
            }
        }
    }

    private void choice(ExclusiveArguments choice, YamlNode.Mapping mapping, Set<String> mistyped, SourceSpan place) {
        List<YamlNode.Entry> given = mapping.entries().stream()
                .filter(e -> choice.names().contains(e.key().text()))
                .toList();
        if (given.size() > 1) {
            problems.add(Diagnostic.error(
                            ModuleUseErrorCode.TOO_MANY_OF,
                            "`" + module.name() + "` takes only one of " + DiagnosticPhrases.list(choice.names()),
                            given.get(1).key().span())
                    .label("conflicting argument")
                    .related(given.get(0).key().span(), "first given here"));
        } else if (given.isEmpty() && choice.required() && Collections.disjoint(choice.names(), mistyped)) {
            problems.add(Diagnostic.error(
                    ModuleUseErrorCode.NONE_OF,
                    "`" + module.name() + "` needs one of " + DiagnosticPhrases.list(choice.names()),
                    place));
        }
    }
}

package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Variables;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.DeferredLookups;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** Evaluates and decodes the arguments of one module call. */
public final class CallBuilder<A extends Record> {
    /** A cache entry of decoded arguments; a task's arguments are usually the same on all hosts. */
    record Decoded(YamlNode given, Record arguments) {}

    private final ModuleSpec<A> spec;
    private final NameBindings names;
    private final LocalFileDigestCache files;
    private final KnownSecrets secrets;
    private final Map<SourceSpan, Decoded> decodedCache;
    private final SequencedMap<String, Value> given = new LinkedHashMap<>();
    private final SequencedMap<String, Value> others = new LinkedHashMap<>();
    private final Map<String, List<ModuleCall.Judged>> judged = new HashMap<>();
    private final Map<String, Value> values = new HashMap<>();
    private final Map<String, FileContent> contents = new HashMap<>();
    private final Set<String> secret = new HashSet<>();
    private final SequencedSet<String> unknown = new TreeSet<>();
    /** The variable that has supplied an omitted argument, by the argument's name. */
    private final SequencedMap<String, String> fromVariables = new LinkedHashMap<>();

    private final Map<String, SourceSpan> definitions = new HashMap<>();
    private Optional<Diagnostic> error = Optional.empty();

    /**
     * @param decodedCache the most recently decoded arguments, by the task's source location
     */
    CallBuilder(
            ModuleSpec<A> spec,
            NameBindings names,
            LocalFileDigestCache files,
            KnownSecrets secrets,
            Map<SourceSpan, Decoded> decodedCache) {
        this.spec = spec;
        this.names = names;
        this.files = files;
        this.secrets = secrets;
        this.decodedCache = decodedCache;
    }

    SequencedSet<String> unknown() {
        return unknown;
    }

    Optional<Diagnostic> error() {
        return error;
    }

    void add(String name, Optional<DeclaredArgument> declared, TemplatedValue input) {
        if (input instanceof TemplatedValue.Fallback(String variable, TemplatedValue value)) {
            if (!isUnset(names.find(variable))) {
                fromVariables.put(name, variable);
                definitions.put(name, value.span());
                add(name, declared, value);
            }
            return;
        }
        ArgumentTextKind meaning = declared.map(DeclaredArgument::meaning).orElse(ArgumentTextKind.VALUE);
        switch (meaning) {
            case VALUE ->
                value(input)
                        .filter(v -> declared.isEmpty() || !isOmitted(input, v))
                        .ifPresent(v -> {
                            registerSecrets(input, v);
                            put(name, declared.isPresent(), v);
                        });
            case CONDITION -> conditions(name, input);
            case EXPRESSION ->
                value(input).ifPresent(v -> {
                    values.put(name, v);
                    given.put(name, new Value.Text(written(input)));
                });
            case FILE, LOCAL_OR_REMOTE_FILE, FILE_OR_URL -> value(input).ifPresent(v -> file(name, meaning, v, input));
            case TEMPLATE ->
                value(input).ifPresent(v -> {
                    registerSecrets(input, v);
                    contents.put(name, FileContent.Inline.of(v));
                    given.put(name, new Value.Text(written(input)));
                });
        }
    }

    private static boolean isUnset(NameBindings.Bound variable) {
        return variable instanceof NameBindings.Absent
                || (variable instanceof NameBindings.Known(Value value) && Variables.isEmpty(value));
    }

    private static boolean isOmitted(TemplatedValue input, Value value) {
        return input instanceof TemplatedValue.Computed && value instanceof Value.Nothing;
    }

    private void put(String name, boolean declared, Value value) {
        if (SecretTexts.isIn(value)) {
            secret.add(name);
        }
        // A module declares which of its own arguments are secret, whatever their names.
        NamedSecrets.register(declared ? "" : name, value, secrets);
        (declared ? given : others).put(name, value);
    }

    /**
     * Registers the secrets written directly in an input for masking. Secrets from variables were already registered
     * when the variables were resolved. Surrounding text, such as the rest of a template, is not secret.
     */
    private void registerSecrets(TemplatedValue input, Value value) {
        switch (input) {
            case TemplatedValue.Items(var inputs, SourceSpan _)
            when value instanceof Value.ListValue(var items) -> {
                for (int i = 0; i < inputs.size(); i++) {
                    registerSecrets(inputs.get(i), items.get(i));
                }
            }
            case TemplatedValue.Fields(var inputs, SourceSpan _)
            when value instanceof Value.MapValue(var fields) ->
                inputs.forEach(
                        (name, one) -> Optional.ofNullable(fields.get(name)).ifPresent(v -> registerSecrets(one, v)));
            case TemplatedValue.Filled filled when !(filled.wanted() instanceof ValueType.Secret) -> {}
            case TemplatedValue.Computed computed when !(computed.wanted() instanceof ValueType.Secret) -> {}
            case TemplatedValue.TemplateFile _ -> {}
            default -> SecretTexts.maskSecrets(value, secrets::add);
        }
    }

    private void file(String name, ArgumentTextKind meaning, Value path, TemplatedValue input) {
        Value revealed = path instanceof Value.Secret hidden ? hidden.reveal() : path;
        String text = revealed instanceof Value.Scalar scalar ? scalar.written() : "";
        if (text.isEmpty()) {
            return; // no file given, e.g. an optional variable left empty
        }
        try {
            Path file = local(Path.of(text), input);
            if (meaning.mayBeRemote(text) && !Files.exists(file)) {
                NamedSecrets.register(name, revealed, secrets);
                given.put(name, new Value.Text(text));
                return;
            }
            Optional<Diagnostic> encrypted = VaultDetector.inFile(file, input.span());
            if (encrypted.isPresent()) {
                fail(encrypted.get());
                return;
            }
            contents.put(name, files.file(file));
            given.put(name, new Value.Text(text));
        } catch (UncheckedIOException | InvalidPathException e) {
            fail(unreadable(text, input, String.valueOf(e.getMessage())));
        }
    }

    public static Diagnostic unreadable(String text, TemplatedValue input, String why) {
        return Diagnostic.error(ModuleUseErrorCode.LOCAL_FILE, "cannot read `" + text + "`", input.span())
                .note(why)
                .help("relative paths are resolved against the playbook's directory, then against the current"
                        + " directory");
    }

    /**
     * Resolves the path of a local file. A literal one was resolved by the same rule when the playbook was read.
     */
    public static Path local(Path file, TemplatedValue input) {
        if (input instanceof TemplatedValue.LocalFile) {
            return file;
        }
        return LocalPaths.input(LocalPaths.of(input.span().source().name()).resolveSibling(""), file.toString());
    }

    private void conditions(String name, TemplatedValue input) {
        List<Expression> expressions = new ArrayList<>();
        collect(input, expressions);
        List<ModuleCall.Judged> verdicts = new ArrayList<>();
        List<Value> texts = new ArrayList<>();
        for (Expression expression : expressions) {
            texts.add(new Value.Text(expression.text()));
            if (verdicts.stream().anyMatch(earlier -> earlier.truth().equals(Optional.of(false)))) {
                continue; // It may rely on the earlier ones, as `x > 1` does on `x is defined`.
            }
            switch (expression.evaluate(names)) {
                case EvaluationResult.Known(Value value) ->
                    verdicts.add(judged(
                            expression, Optional.of(value instanceof Value.Bool(boolean truth, String _) && truth)));
                case EvaluationResult.Unknown(var pending) -> {
                    // A check alone needs no approval, and without approval no lookup runs.
                    pending.stream().filter(CallBuilder::needsAnsible).forEach(unknown::add);
                    verdicts.add(judged(expression, Optional.empty()));
                }
                case EvaluationResult.Failed(var diagnostic) -> fail(diagnostic);
            }
        }
        judged.put(name, verdicts);
        given.put(name, new Value.ListValue(texts));
    }

    private static boolean needsAnsible(String name) {
        return name.startsWith(DeferredLookups.NAME_PREFIX) || name.equals(TaskScope.NEEDS_ANSIBLE);
    }

    private ModuleCall.Judged judged(Expression expression, Optional<Boolean> truth) {
        return new ModuleCall.Judged(
                expression.text(), truth, ConditionEvaluator.referencedValues(expression, names, secrets));
    }

    private static void collect(TemplatedValue input, List<Expression> expressions) {
        switch (input) {
            case TemplatedValue.Computed computed -> expressions.add(computed.expression());
            case TemplatedValue.Items items -> items.items().forEach(i -> collect(i, expressions));
            default -> {}
        }
    }

    private static String written(TemplatedValue input) {
        return switch (input) {
            case TemplatedValue.Computed computed -> computed.expression().text();
            case TemplatedValue.TemplateFile file -> file.file().toString();
            case TemplatedValue.Filled filled -> filled.template().text();
            default -> input.span().text();
        };
    }

    private Optional<Value> value(TemplatedValue input) {
        return switch (TemplatedValueEvaluator.evaluate(input, names)) {
            case EvaluationResult.Known(Value value) -> Optional.of(value);
            case EvaluationResult.Unknown(var additional) -> {
                unknown.addAll(additional);
                yield Optional.empty();
            }
            case EvaluationResult.Failed(var diagnostic) -> {
                fail(diagnostic);
                yield Optional.empty();
            }
        };
    }

    private void fail(Diagnostic diagnostic) {
        error = error.or(() -> Optional.of(diagnostic));
    }

    /** Returns the decoded arguments; empty if any is unknown or invalid. */
    Optional<A> arguments(SourceSpan span) {
        return unknown.isEmpty() && error.isEmpty() ? decode(span, new DiagnosticCollector()) : Optional.empty();
    }

    /** Points an error at the variable that causes it, if the arguments are valid without that one. */
    private Diagnostic atVariable(Diagnostic wrong, SourceSpan span) {
        for (Map.Entry<String, String> supplied : fromVariables.entrySet()) {
            SequencedMap<String, Value> rest = new LinkedHashMap<>(given);
            rest.remove(supplied.getKey());
            if (spec.schema()
                    .decode(YamlNodes.of(new Value.MapValue(rest), span), new DiagnosticCollector())
                    .isPresent()) {
                return wrong.at(definitions.getOrDefault(supplied.getKey(), span))
                        .note("the variable `%s` supplies the argument `%s` of `%s`"
                                .formatted(supplied.getValue(), supplied.getKey(), spec.name()))
                        .help("correct the variable; if it is meant for something else, unset it with -e "
                                + supplied.getValue() + "=");
            }
        }
        return wrong;
    }

    private Optional<A> decode(SourceSpan span, DiagnosticCollector problems) {
        if (spec.anyName().isPresent()) {
            String any = spec.anyName().get();
            Value.MapValue variables = new Value.MapValue(others);
            given.put(any, variables);
            // A loop may append to a fact, which would be copied twice in every iteration.
            if (spec.schema().decodesUnchanged(any, variables)) {
                SequencedMap<String, Value> declared = new LinkedHashMap<>(given);
                declared.put(any, ModuleCall.nothing());
                return spec.schema()
                        .decode(YamlNodes.of(new Value.MapValue(declared), span), Map.of(any, variables), problems);
            }
        }
        // Compare the written form: values such as versions can be equal but written differently.
        YamlNode node = YamlNodes.of(new Value.MapValue(given), span);
        Decoded cached = decodedCache.get(span);
        if (cached != null && cached.given().equals(node)) {
            return Optional.of(spec.schema().record().cast(cached.arguments()));
        }
        Optional<A> args = spec.schema().decode(node, problems);
        args.ifPresent(a -> decodedCache.put(span, new Decoded(node, a)));
        return args;
    }

    /**
     * Builds the call; {@code module} must match this builder's spec.
     *
     * @param elsewhere returns the task's arguments on another host
     */
    CallResolution ready(
            Module<?, ?> module,
            String title,
            String on,
            RunAs privileges,
            HiddenContent.Request diff,
            Task task,
            Supplier<SequencedMap<String, String>> excludedHosts,
            String playbook,
            Function<String, Optional<CallBuilder<A>>> elsewhere) {
        SourceSpan span = task.span();

        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<A> args = decode(span, problems);
        if (args.isEmpty()) {
            return new CallResolution.Invalid(atVariable(problems.sorted().getFirst(), span));
        }
        // Safe: a module source always pairs a module with its own spec.
        @SuppressWarnings("unchecked")
        Module<A, ?> typed = (Module<A, ?>) module;
        return ready(
                typed,
                new ModuleCall<>(
                        args.get(),
                        judged,
                        values,
                        contents,
                        secret,
                        Optional.empty(),
                        host -> elsewhere.apply(host).flatMap(other -> other.arguments(span)),
                        Optional.empty(),
                        excludedHosts,
                        playbook,
                        host -> elsewhere
                                .apply(host)
                                .filter(other -> other.arguments(span).isPresent())
                                .map(other -> Map.copyOf(other.contents)),
                        BoundVariables.of(names, secrets, span, on),
                        task.runOnce()),
                title,
                on,
                privileges,
                diff);
    }

    private <S> CallResolution ready(
            Module<A, S> module,
            ModuleCall<A> call,
            String title,
            String on,
            RunAs privileges,
            HiddenContent.Request diff) {
        CallIdentity identity = new CallIdentity(0, "", this::digest, () -> unkeyedDigest(on));
        return new CallResolution.Ready<>(module, call, title, on, privileges, diff, identity, CallHistory.NONE);
    }

    /** Returns a keyed digest of the arguments, which does not depend on what is masked. */
    private String digest() {
        StringBuilder text = new StringBuilder(spec.name());
        new TreeMap<>(given)
                .forEach((name, value) ->
                        text.append(' ').append(name).append('=').append(ValueJson.revealing(value)));
        new TreeMap<>(contents).forEach((_, content) -> text.append(' ').append(content.sha256()));
        return secrets.key().digest(text.toString());
    }

    /** Returns a digest without a key, and therefore without secrets. No migration can convert a stored one. */
    private String unkeyedDigest(String on) {
        ValueJson json = new ValueJson(secrets.withoutPublicNames());
        StringBuilder text = new StringBuilder(spec.name()).append(' ').append(on);
        new TreeMap<>(given)
                .forEach((name, value) ->
                        text.append(' ').append(name).append('=').append(json.write(value)));
        new TreeMap<>(contents)
                .forEach((_, content) -> text.append(' ')
                        .append(
                                content instanceof FileContent.Inline inline
                                        ? json.write(inline.text())
                                        : content.sha256()));
        return Sha256.of(text.toString().getBytes(StandardCharsets.UTF_8));
    }
}

package dev.rappel.ansible.task;

import dev.rappel.ansible.bridge.InstalledModule;
import dev.rappel.ansible.fallback.FallbackArguments;
import dev.rappel.ansible.fallback.FallbackModule;
import dev.rappel.ansible.fallback.FallbackReader;
import dev.rappel.ansible.fallback.NativePreview;
import dev.rappel.ansible.fallback.PrivateKeys;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.NamedFiles;
import dev.rappel.ansible.vars.PlaybookVariables;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.UnimplementedValues;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compiles a task whose module or argument Rappel does not implement, for ansible-core to execute. */
final class FallbackTask {
    /** The modules that act on the run itself, or whose interruptions only Rappel's own implementation can guard. */
    private static final Set<String> NEVER = Keywords.words("""
        add_host assert async_status command debug fail fetch gather_facts group_by pause raw reboot script set_fact
        set_stats shell systemd_service wait_for_connection""");

    private static final Set<String> UPLOADS_SRC =
            Keywords.words("assemble copy patch synchronize template unarchive uri");

    private static final String DISRUPTS = "disrupts";

    private final Modules modules;
    private final Action action;
    private final Keywords keywords;
    private final PlaybookVariables playbook;
    private final ModuleDefaults defaults;
    private final InstalledModule installed;
    private final boolean checkMode;

    /** @param collections the collections that a short name may be in */
    FallbackTask(Modules modules, Action action, TaskContext context, List<String> collections, boolean checkMode) {
        this.checkMode = checkMode;
        this.modules = modules;
        this.action = action;
        this.keywords = context.keywords();
        this.playbook = context.variables().play().playbook();
        this.defaults = ModuleDefaults.of(context);
        this.installed = playbook.bridge().module(action.name(), collections);
    }

    /** Compiles a task whose module Rappel lacks. */
    ModuleArguments.Compiled ofUnknownModule(boolean becomeByDefault) throws Refusal {
        Optional<String> own = ownSpelling();
        // With ansible-core, the name may still be that of a module in the playbook's library.
        requireAnsible(
                isNever(action.name()) || (own.isPresent() && lacksAnsible()),
                () -> Refusal.unsupported("the module `" + action.name() + "`", action.span())
                        .help(own.or(() -> similarModules(List.of()))
                                .orElse("`rappel modules --ansible` lists the supported modules")));
        Optional<SynchronizeTask> synchronize = Optional.empty();
        if (isSynchronize()) {
            Optional<JinjaExpression> delegate = Connection.delegate(action, keywords);
            JinjaExpression user = Connection.user(keywords, delegate, becomeByDefault, action.span());
            synchronize = Optional.of(
                    new SynchronizeTask(delegate.map(JinjaExpression::evaluable), user.evaluable(), action.span()));
        }
        return compile(List.of(action.name()), Optional.empty(), synchronize);
    }

    /** Returns the help for a name such as {@code etcd_health}, which differs from one of Rappel's only in its separators. */
    private Optional<String> ownSpelling() {
        String written = lastPart(action.name()).replace('-', '_');
        String qualified = action.name().replace('-', '_').replace('.', '_');
        return namespacedModules()
                .filter(name -> List.of(written, qualified).contains(name.replace('.', '_')))
                .findFirst()
                .map(name -> "Rappel's module is `" + name + "`; `rappel modules " + name + "` shows its arguments");
    }

    private Optional<String> similarModules(List<String> installedNames) {
        return DidYouMean.question(
                action.name(),
                Stream.of(modules.ansibleModules().keySet().stream(), namespacedModules(), installedNames.stream())
                        .flatMap(names -> names)
                        .toList());
    }

    /** Returns the native modules that Ansible's language can call too. */
    private Stream<String> namespacedModules() {
        return modules.all().stream().map(ModuleSpec::name).filter(name -> name.contains("."));
    }

    private boolean lacksAnsible() {
        return !playbook.bridge().isRehearsal() && playbook.bridge().remedy().isPresent();
    }

    private boolean isSynchronize() {
        return lastPart(action.name()).equals("synchronize");
    }

    /** Compiles a task that has an argument or a value which Rappel's own module lacks. */
    ModuleArguments.Compiled ofUnknownArgument(AnsibleModule module, ModuleArguments.Compiled own) throws Refusal {
        Refusal refusal =
                ModuleArguments.refusal(module, action, own.unimplemented().getFirst());
        if (modules.findAnsible(action.name()).isEmpty()) {
            throw refusal; // It is one of Rappel's native modules.
        }
        // Rappel's own module cannot see such a target, so it has no guard for it to lose.
        requireAnsible(isNever(module.spec().name()) && otherTargets(own).isEmpty(), () -> refusal);
        return compile(module.names(), Optional.of(own), Optional.empty());
    }

    /** Returns the arguments whose value selects something that Rappel's own module cannot change. */
    private static List<YamlNode.Entry> otherTargets(ModuleArguments.Compiled own) {
        return own.unimplemented().stream()
                .filter(argument -> ValueGaps.declared(
                                own.spec(), argument.key().text())
                        .filter(UnimplementedValues::selectsTarget)
                        .isPresent())
                .toList();
    }

    private static boolean isNever(String module) {
        return NEVER.contains(Action.shortName(module));
    }

    private void requireAnsible(boolean isNever, Supplier<Refusal> refusal) throws Refusal {
        if (isNever) {
            throw refusal.get();
        } else if (lacksAnsible()) {
            throw refusal.get().help(playbook.bridge().remedy().orElseThrow());
        }
    }

    /** @param names the names that select the module in {@code module_defaults} */
    private ModuleArguments.Compiled compile(
            List<String> names, Optional<ModuleArguments.Compiled> own, Optional<SynchronizeTask> synchronize)
            throws Refusal {
        SequencedMap<String, YamlNode.Entry> given = given(names);
        SequencedMap<String, YamlNode.Entry> forRappel = new LinkedHashMap<>();
        Optional.ofNullable(given.remove(DISRUPTS)).ifPresent(entry -> forRappel.put(DISRUPTS, entry));
        // In check mode, the acts of Rappel's own module would be predicted and guarded without ever happening.
        Optional<NativePreview<?, ?>> preview = own.filter(_ -> !checkMode).flatMap(this::preview);
        Module<FallbackArguments, ?> module = own.isPresent() && onlyReads(own.get(), given)
                ? new FallbackReader(installed, Optional.empty())
                : new FallbackModule(installed, preview);
        ModuleSpec<?> spec = module.spec();
        ModuleArguments.Compiled common = ModuleArguments.compile(
                new AnsibleModule(
                        List.of(), new ModuleRegistration(spec, () -> module), Map.of(), AnsibleModule.Source.OTHER),
                new Action(action.name(), action.span(), forRappel, Optional.empty(), false),
                keywords);

        Evaluable values = requiringOtherTargets(own, values(given));
        Evaluable checked = scope -> scope.files().search().isPresent()
                ? values.evaluate(scope) // A search for files does not start ansible-core.
                : problem(own).<Binding>map(Binding.Failed::new).orElseGet(() -> values.evaluate(scope));
        SequencedMap<String, TemplatedValue> arguments = new LinkedHashMap<>(common.arguments());
        arguments.put(
                "arguments",
                JinjaExpression.of(checked, Nodes.string(action.name(), action.span()))
                        .toValue(ValueType.Simple.ANY));
        if (checkMode) {
            arguments.put("check_mode", new TemplatedValue.Known(new Value.Bool(true), action.span()));
        }
        List<Evaluable> parts = new ArrayList<>(List.of(checked));
        parts.addAll(common.parts());
        parts.add(namedFiles(given));
        if (synchronize.isPresent()) {
            Evaluable route = checked.then(synchronize.get()::route);
            arguments.put(
                    "synchronize",
                    JinjaExpression.of(route, Nodes.string(action.name(), action.span()))
                            .toValue(ValueType.Simple.ANY));
            parts.set(0, route);
        }
        if (preview.isPresent()) {
            arguments.put("implemented", new TemplatedValue.Fields(own.get().arguments(), action.span()));
            parts.addAll(own.get().parts());
        }
        return new ModuleArguments.Compiled(spec, arguments, parts, List.of());
    }

    /**
     * Reports {@code src}, and the Python that a module may import. For a module that is not known to upload it, an
     * absolute {@code src} is taken for a path on the host.
     */
    private NamedFiles namedFiles(Map<String, YamlNode.Entry> given) {
        String module = lastPart(action.name());
        Optional<YamlNode> src = Optional.ofNullable(given.get("src")).map(YamlNode.Entry::value);
        Function<String, Optional<Evaluable>> argument =
                name -> Optional.ofNullable(given.get(name)).map(entry -> Templates.of(entry.value()));
        Evaluable isRemote = isSynchronize()
                ? argument.apply("mode")
                        .orElse(Evaluable.of(new Value.Nothing()))
                        .then((mode, _) -> new Binding.Known(new Value.Bool(mode.equals(new Value.Text("pull"))
                                || keywords.get("delegate_to").isPresent())))
                : argument.apply("remote_src")
                        .orElse(Evaluable.of(new Value.Nothing()))
                        .orIfOmitted(new Value.Nothing())
                        .then((flag, _) -> new Binding.Known(
                                flag instanceof Value.Nothing ? new Value.Bool(module.equals("assemble")) : flag));
        Optional<NamedFiles> source = src.map(node -> {
            Evaluable name = Templates.of(node);
            Evaluable local = UPLOADS_SRC.contains(module)
                    ? name
                    : scope -> name.evaluate(scope) instanceof Binding.Known(Value.Text(String text))
                                    && text.matches("[^/~].*")
                            ? new Binding.Known(new Value.Text(text))
                            : new Binding.Omitted();
            boolean isTemplate = module.equals("template");
            return LocalSource.named(
                    LocalSource.path(local, isTemplate ? "templates" : "files", isRemote),
                    isRemote,
                    isTemplate,
                    node.span());
        });
        return new NamedFiles((search, scope) -> {
            source.ifPresent(file -> file.evaluate(scope));
            playbook.bridge().moduleUtilities().forEach(search::source);
        });
    }

    private boolean onlyReads(ModuleArguments.Compiled own, Map<String, YamlNode.Entry> given) {
        YamlNode.Entry method = given.get("method");
        boolean gets = method == null
                || (method.value() instanceof YamlNode.Scalar name
                        && name.text().matches("GET|HEAD"));
        return modules.module(own.spec()).isReadOnly()
                || (lastPart(own.spec().name()).equals("uri") && gets && !given.containsKey("dest"));
    }

    /** A variable that changes during the run must not take a guarded target past Rappel's own module. */
    private static Evaluable requiringOtherTargets(Optional<ModuleArguments.Compiled> own, Evaluable values) {
        Evaluable checked = values;
        for (YamlNode.Entry target : own.map(FallbackTask::otherTargets).orElse(List.of())) {
            Evaluable next = checked;
            Binding changed = new Binding.Failed(AnsibleErrorCode.unsupported(
                    "a `" + target.key().text() + "` that changes during the run",
                    target.key().span()));
            checked = ValueGaps.matches(own.orElseThrow().spec(), target.key().text(), target.value())
                    .then((matches, scope) -> matches.equals(new Value.Bool(true)) ? next.evaluate(scope) : changed);
        }
        return checked;
    }

    private SequencedMap<String, YamlNode.Entry> given(List<String> names) throws Refusal {
        SequencedMap<String, YamlNode.Entry> given = new LinkedHashMap<>();
        defaults.find(key -> names.stream().anyMatch(name -> isSameModule(name, key)), this::isInGroup)
                .forEach(entry -> given.put(entry.key().text(), entry));
        given.putAll(action.arguments());
        action.freeForm()
                .ifPresent(text ->
                        given.put("_raw_params", new YamlNode.Entry(Nodes.string("_raw_params", text.span()), text)));
        return given;
    }

    private boolean isInGroup(YamlNode.Scalar group) throws Refusal {
        return installed.resolve() instanceof InstalledModule.Found found
                && defaults.members(group).contains(found.qualifiedName());
    }

    private static boolean isSameModule(String one, String other) {
        return one.equals(other) || lastPart(one).equals(other) || one.equals(lastPart(other));
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private Evaluable values(SequencedMap<String, YamlNode.Entry> given) {
        Optional<NoLog> noLog = NoLog.of(keywords);
        SequencedMap<String, Evaluable> values = new LinkedHashMap<>();
        given.forEach((name, entry) -> {
            Evaluable value = Templates.of(entry.value());
            values.put(
                    name,
                    noLog.filter(_ -> !ModuleArguments.SUBJECTS.contains(name))
                            .map(hidden -> hidden.concealing(name, value))
                            .orElse(value));
        });
        return Templates.mapping(values).then((all, _) -> new Binding.Known(PrivateKeys.conceal(all)));
    }

    private Optional<NativePreview<?, ?>> preview(ModuleArguments.Compiled own) {
        Module<?, ?> module = modules.module(own.spec());
        Map<String, String> sources = new HashMap<>();
        own.arguments().forEach((name, value) -> sources.put(name, value.span().text()));
        return module.isReadOnly() || !otherTargets(own).isEmpty()
                ? Optional.empty()
                : Optional.of(new NativePreview<>(module, sources, action.span()));
    }

    /** Asks Ansible for the module, and returns why it cannot execute the task. */
    private Optional<Diagnostic> problem(Optional<ModuleArguments.Compiled> own) {
        if (playbook.bridge().isRehearsal()) {
            return Optional.empty();
        }
        Diagnostic unsupported = AnsibleErrorCode.unsupported("the module `" + action.name() + "`", action.span());
        return switch (installed.resolve()) {
            case InstalledModule.Broken(Failure failure) -> {
                Diagnostic noted = unsupported.note(failure.getMessage());
                yield Optional.of(failure.help().isEmpty() ? noted : noted.help(failure.help()));
            }
            case InstalledModule.Missing(List<String> builtin) ->
                Optional.of(unsupported
                        .note("the installed ansible-core does not have it either")
                        .help(ownSpelling()
                                .or(() -> similarModules(builtin))
                                .orElse("check the spelling, or install its collection with `ansible-galaxy`")));
            case InstalledModule.Found found -> {
                found.files().forEach(playbook::addSource);
                yield own.isPresent() ? misspeltArgument(own.get(), found) : knownUnderAnotherName(found, unsupported);
            }
        };
    }

    /** A redirect must not bypass the guards of Rappel's own module. */
    private Optional<Diagnostic> knownUnderAnotherName(InstalledModule.Found found, Diagnostic unsupported) {
        String name = found.qualifiedName();
        if (isSynchronize() != name.equals(SynchronizeTask.MODULE)) {
            return Optional.of(
                    unsupported.help("use `" + SynchronizeTask.MODULE + "`, for which Rappel checks host keys"));
        }
        boolean isKnown = isNever(name) || modules.findAnsible(name).isPresent();
        return Optional.of(unsupported.help("it is another name of `" + name + "`: use that"))
                .filter(_ -> isKnown);
    }

    private Optional<Diagnostic> misspeltArgument(ModuleArguments.Compiled own, InstalledModule.Found found) {
        // `package` passes any argument on to the host's package module.
        boolean takesAny = lastPart(found.qualifiedName()).equals("package");
        for (YamlNode.Entry argument : own.unimplemented()) {
            String name = argument.key().text();
            Optional<String> guess = DidYouMean.question(name, found.arguments());
            if (!found.arguments().contains(name)
                    && own.spec().argument(name).isEmpty()
                    && !name.equals(DISRUPTS)
                    && (!takesAny || guess.isPresent())) {
                Diagnostic error = AnsibleErrorCode.unsupported(
                                "the argument `" + name + "` of `" + action.name() + "`",
                                argument.key().span())
                        .note("the installed ansible-core does not have it either");
                return Optional.of(guess.map(error::help).orElse(error));
            }
        }
        return Optional.empty();
    }
}

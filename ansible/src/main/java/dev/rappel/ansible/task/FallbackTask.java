package dev.rappel.ansible.task;

import dev.rappel.ansible.bridge.AnsibleBridge;
import dev.rappel.ansible.bridge.InstalledModule;
import dev.rappel.ansible.fallback.FallbackModule;
import dev.rappel.ansible.fallback.NativePreview;
import dev.rappel.ansible.fallback.PrivateKeys;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.JinjaExpression;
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
import java.util.stream.Stream;

/** Compiles a task whose module or argument Rappel does not implement, for ansible-core to execute. */
final class FallbackTask {
    /** The modules that act on the run itself, or whose interruptions only Rappel's own implementation can guard. */
    private static final Set<String> NEVER = Keywords.words("""
        add_host assert async_status command debug fail fetch gather_facts group_by pause raw reboot script set_fact
        set_stats shell systemd_service wait_for_connection""");

    private static final String DISRUPTS = "disrupts";

    private final Modules modules;
    private final Action action;
    private final Keywords keywords;
    private final PlaybookVariables playbook;
    private final InstalledModule installed;
    private final boolean checkMode;

    /** @param collections the collections that a short name may be in */
    FallbackTask(Modules modules, Action action, TaskContext context, List<String> collections, boolean checkMode) {
        this.checkMode = checkMode;
        this.modules = modules;
        this.action = action;
        this.keywords = context.keywords();
        this.playbook = context.variables().play().playbook();
        this.installed = playbook.bridge().module(action.name(), collections);
    }

    /** Compiles a task whose module Rappel lacks. */
    ModuleArguments.Compiled ofUnknownModule() throws Refusal {
        Refusal refusal = Refusal.unsupported("the module `" + action.name() + "`", action.span());
        Optional<String> guess =
                DidYouMean.question(action.name(), modules.ansibleModules().keySet());
        if (lastPart(action.name()).equals("synchronize")) {
            throw refusal.help("it opens its own SSH connection, without checking host keys: use `copy` or `fetch`");
        }
        requireAnsible(
                action.name(), refusal.help(guess.orElse("`rappel modules --ansible` lists the supported modules")));
        return compile(List.of(action.name()), Optional.empty());
    }

    /** Compiles a task that has an argument which Rappel's own module lacks. */
    ModuleArguments.Compiled ofUnknownArgument(AnsibleModule module, ModuleArguments.Compiled own) throws Refusal {
        Refusal refusal =
                ModuleArguments.refusal(module, action, own.unimplemented().getFirst());
        if (modules.findAnsible(action.name()).isEmpty()) {
            throw refusal; // It is one of Rappel's native modules.
        }
        requireAnsible(module.spec().name(), refusal);
        return compile(module.names(), Optional.of(own));
    }

    private void requireAnsible(String module, Refusal refusal) throws Refusal {
        AnsibleBridge bridge = playbook.bridge();
        if (NEVER.contains(Action.shortName(module))) {
            throw refusal;
        } else if (!bridge.isRehearsal() && bridge.remedy().isPresent()) {
            throw refusal.help(bridge.remedy().get());
        }
    }

    /** @param names the names that select the module in {@code module_defaults} */
    private ModuleArguments.Compiled compile(List<String> names, Optional<ModuleArguments.Compiled> own)
            throws Refusal {
        SequencedMap<String, YamlNode.Entry> given = given(names);
        SequencedMap<String, YamlNode.Entry> forRappel = new LinkedHashMap<>();
        Optional.ofNullable(given.remove(DISRUPTS)).ifPresent(entry -> forRappel.put(DISRUPTS, entry));
        // In check mode, the acts of Rappel's own module would be predicted and guarded without ever happening.
        Optional<NativePreview<?, ?>> preview = own.filter(_ -> !checkMode).flatMap(this::preview);
        FallbackModule module = new FallbackModule(installed, preview);
        ModuleSpec<?> spec = module.spec();
        ModuleArguments.Compiled common = ModuleArguments.compile(
                new AnsibleModule(
                        List.of(), new ModuleRegistration(spec, () -> module), Map.of(), AnsibleModule.Source.OTHER),
                new Action(action.name(), action.span(), forRappel, Optional.empty(), false),
                keywords);

        Evaluable values = values(given);
        Evaluable checked =
                scope -> problem(own).<Binding>map(Binding.Failed::new).orElseGet(() -> values.evaluate(scope));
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
        if (preview.isPresent()) {
            arguments.put("implemented", new TemplatedValue.Fields(own.get().arguments(), action.span()));
            parts.addAll(own.get().parts());
        }
        return new ModuleArguments.Compiled(spec, arguments, parts, List.of());
    }

    private SequencedMap<String, YamlNode.Entry> given(List<String> names) throws Refusal {
        for (YamlNode defaults : keywords.all("module_defaults")) {
            for (YamlNode.Entry entry :
                    Nodes.mapping(defaults, "`module_defaults`").entries()) {
                if (entry.key().text().startsWith("group/")) {
                    throw Refusal.unsupported(
                            "an action group in `module_defaults`", entry.key().span());
                }
            }
        }
        SequencedMap<String, YamlNode.Entry> given = new LinkedHashMap<>();
        ModuleArguments.defaults(keywords, key -> names.stream().anyMatch(name -> isSameModule(name, key)))
                .forEach(entry -> given.put(entry.key().text(), entry));
        given.putAll(action.arguments());
        action.freeForm()
                .ifPresent(text ->
                        given.put("_raw_params", new YamlNode.Entry(Nodes.string("_raw_params", text.span()), text)));
        return given;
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
                            .map(hidden -> hidden.concealing(value))
                            .orElse(value));
        });
        return Templates.mapping(values).then((all, _) -> new Binding.Known(PrivateKeys.conceal(all)));
    }

    private Optional<NativePreview<?, ?>> preview(ModuleArguments.Compiled own) {
        Module<?, ?> module = modules.module(own.spec());
        Map<String, String> sources = new HashMap<>();
        own.arguments().forEach((name, value) -> sources.put(name, value.span().text()));
        return module.isReadOnly()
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
                        .help(DidYouMean.question(
                                        action.name(),
                                        Stream.concat(modules.ansibleModules().keySet().stream(), builtin.stream())
                                                .toList())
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
        boolean isKnown = NEVER.contains(Action.shortName(name))
                || modules.findAnsible(name).isPresent();
        return Optional.of(unsupported.help("it is another name of `" + name + "`: use that"))
                .filter(_ -> isKnown);
    }

    private Optional<Diagnostic> misspeltArgument(ModuleArguments.Compiled own, InstalledModule.Found found) {
        // `package` passes any argument on to the host's package module.
        boolean takesAny = lastPart(found.qualifiedName()).equals("package");
        for (YamlNode.Entry argument : own.unimplemented()) {
            String name = argument.key().text();
            Optional<String> guess = DidYouMean.question(name, found.arguments());
            if (!found.arguments().contains(name) && !name.equals(DISRUPTS) && (!takesAny || guess.isPresent())) {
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

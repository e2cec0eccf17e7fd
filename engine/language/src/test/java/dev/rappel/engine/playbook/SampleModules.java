package dev.rappel.engine.playbook;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.FreeForm;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.RemainingArguments;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.VersionNumber;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Modules that have one argument of each kind. */
public final class SampleModules {
    private SampleModules() {}

    record RunArguments(
            @FreeForm String cmd,
            @DefaultFromVariable("run_port") Optional<Integer> port,
            Optional<VersionNumber> version) {}

    record PackArguments(List<String> name) {}

    record SetArguments(
            @RemainingArguments @DefaultValue("{}") Map<String, Value> facts) {}

    record ProveArguments(
            @InterpretedAs(ArgumentTextKind.CONDITION) List<String> that,
            @InterpretedAs(ArgumentTextKind.EXPRESSION) Optional<String> show,
            @InterpretedAs(ArgumentTextKind.FILE) Optional<String> file,
            @InterpretedAs(ArgumentTextKind.TEMPLATE) Optional<String> page) {}

    private static final List<ModuleSpec<?>> SPECS = List.of(
            ModuleSpec.of("run", RunArguments.class, "Runs.", "")
                    .results(
                            new DeclaredOutput("rc", ValueType.Simple.INT, "Status."),
                            new DeclaredOutput("stdout", ValueType.Simple.TEXT, "Output."))
                    .publishes(
                            new DeclaredOutput("service.version", ValueType.Simple.VERSION, "Which runs."),
                            new DeclaredOutput("service.leads", ValueType.Simple.BOOL, "Whether it leads.")),
            ModuleSpec.of("pack", PackArguments.class, "Packs.", ""),
            ModuleSpec.of("set_fact", SetArguments.class, "Sets.", ""),
            ModuleSpec.of("prove", ProveArguments.class, "Proves.", ""));

    private static Module<?, ?> none() {
        throw new IllegalStateException("only declared");
    }

    public static final Modules ALL = Modules.from(List.of(new ModuleSource() {
        @Override
        public String name() {
            return "samples";
        }

        @Override
        public List<ModuleRegistration> modules() {
            return SPECS.stream()
                    .map(spec -> new ModuleRegistration(spec, SampleModules::none))
                    .toList();
        }
    }));
}

package dev.rappel.cli.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.PlanningHooks;
import dev.rappel.engine.registry.Modules;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan folds read-only tasks away, so no module may claim that for calls that it has not seen. */
final class ReadOnlyModulesTest {
    private final Modules modules = Modules.installed();

    @Test
    void no_read_only_module_of_either_language_depends_on_its_call() throws Exception {
        List<Module<?, ?>> readOnly = Stream.concat(
                        modules.all().stream(),
                        modules.ansibleModules().values().stream().map(AnsibleModule::spec))
                .<Module<?, ?>>map(modules::module)
                .filter(module -> module.isReadOnly())
                .toList();

        assertThat(readOnly).hasSizeGreaterThan(30);
        for (Module<?, ?> module : readOnly) {
            assertThat(List.of(
                            module.getClass().getMethod("mayChangeHost", ModuleCall.class),
                            module.getClass().getMethod("changesAnything", ModuleCall.class, List.class)))
                    .as(module.spec().name())
                    .allMatch(method -> method.getDeclaringClass().equals(PlanningHooks.class));
        }
    }

    @ParameterizedTest
    @CsvSource({"GET, true", "'\"HEAD\"', true", "DELETE, false", "'\"{{method}}\"', false"})
    void a_request_is_read_only_by_its_literal_method(String method, boolean expected) {
        assertThat(modules.module(modules.find("uri").orElseThrow())
                        .isReadOnly(Map.of("url", "{{later}}", "method", method)))
                .isEqualTo(expected);
    }
}

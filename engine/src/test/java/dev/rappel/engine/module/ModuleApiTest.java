package dev.rappel.engine.module;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plug-ins that were written or compiled against the released API keep working. */
final class ModuleApiTest {
    /** The {@link ApiSurface} of the released version. */
    private static final Path RELEASED = Path.of("src/test/resources/released-api.txt");

    @Test
    void every_released_declaration_remains() throws IOException {
        List<String> released = Files.readAllLines(RELEASED);
        assertThat(released).isNotEmpty();
        Set<String> current = currentLines(released);
        assertThat(released.stream().filter(line -> !current.contains(line))).isEmpty();
    }

    @Test
    void no_released_interface_has_gained_a_method_without_a_default() throws IOException {
        List<String> released = Files.readAllLines(RELEASED);
        Set<String> types = released.stream().map(ModuleApiTest::typeOf).collect(toSet());
        assertThat(currentLines(released).stream().filter(line -> line.endsWith("!") && types.contains(typeOf(line))))
                .isSubsetOf(released);
    }

    @Test
    void the_api_exposes_only_its_own_packages() throws IOException {
        List<Class<?>> roots;
        try (Stream<Path> sources = Files.list(Path.of("src/main/java/dev/rappel/engine/module"))) {
            roots = sources.map(source -> source.getFileName().toString().replace(".java", ""))
                    .filter(name -> !name.equals("package-info"))
                    .<Class<?>>map(name -> ApiSurface.load(ApiSurface.ENGINE + "module." + name))
                    .toList();
        }
        assertThat(new ApiSurface(roots)
                        .types().stream().map(Class::getPackageName).distinct())
                .containsOnly("dev.rappel.engine.module", "dev.rappel.engine.value", "dev.rappel.engine.text");
    }

    private static Set<String> currentLines(List<String> released) {
        return new ApiSurface(released.stream()
                        .<Class<?>>map(line -> ApiSurface.load(ApiSurface.ENGINE + typeOf(line)))
                        .toList())
                .lines();
    }

    private static String typeOf(String line) {
        return line.substring(0, line.indexOf(':'));
    }
}

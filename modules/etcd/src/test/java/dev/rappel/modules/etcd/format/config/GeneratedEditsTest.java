package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Removing an option from a generated file leaves all other options and directives as they were. */
final class GeneratedEditsTest {
    private static final MinorVersion V36 = new MinorVersion(3, 6);
    private static final MinorVersion V37 = new MinorVersion(3, 7);
    private static final int FILES = 500;
    private static final List<String> GAPS =
            List.of(" ", "\t", " \\\n  ", " \\\n# why \n  ", " \\\n  ; --old=1\n  # --older=2 \\\n\t", "   \\\n \\\n ");
    private static final List<String> ENDS = List.of("\n", "\n\n", "\n# end\n");

    private static <T> T anyOf(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> directives(String text) {
        ParsedUnitFile unit = ParsedUnitFile.of("", text);
        return unit.directives().stream()
                .map(directive -> unit.words(directive).stream()
                        .map(word -> word.value())
                        .collect(Collectors.joining(" ", directive.key() + "=", "")))
                .toList();
    }

    private static ConfigTranslation translate(String unit) {
        ConfigSources sources = TestSources.ofUnit(
                List.of(new ConfigSources.TextFile("/etc/systemd/system/etcd.service", unit)),
                List.of(),
                Map.of(),
                Optional.empty(),
                Map.of());
        return ConfigTranslator.translate(MemberConfig.of(sources, V37), V37, V36);
    }

    @Test
    void a_flag_leaves_a_command_line_with_comments_and_continued_lines() {
        for (int seed = 0; seed < FILES; seed++) {
            Random random = new Random(seed);
            String removed = "--feature-gates=PriorityRequest=true";
            List<String> flags = new ArrayList<>(List.of("--name=m1", "--data-dir=/d", "--log-level=warn", removed));
            Collections.shuffle(flags, random);
            StringBuilder unit = new StringBuilder("[Service]\nExecStart=/bin/etcd");
            flags.forEach(flag -> unit.append(anyOf(GAPS, random)).append(flag));
            unit.append(anyOf(ENDS, random)).append("Restart=always\n");
            String text = unit.toString().replace("\n", anyOf(List.of("\n", "\r\n"), random));

            ConfigTranslation done = translate(text);

            flags.remove(removed);
            assertThat(done.refusals()).as(text).isEmpty();
            assertThat(directives(done.files().getFirst().after()))
                    .as(text)
                    .containsExactly("ExecStart=/bin/etcd " + String.join(" ", flags), "Restart=always");
        }
    }
}

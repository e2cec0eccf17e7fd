package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.YamlNode;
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
    private static final String UNIT = "/etc/systemd/system/etcd.service";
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
        return translate(TestSources.ofUnit(
                List.of(new ConfigSources.TextFile(UNIT, unit)), List.of(), Map.of(), Optional.empty(), Map.of()));
    }

    private static ConfigTranslation translate(ConfigSources sources) {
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

    @Test
    void a_variable_leaves_an_environment_file_with_comments_and_continued_lines() {
        String unit = "[Service]\nEnvironmentFile=/etc/etcd.env\nExecStart=/bin/etcd\n";
        List<String> forms = List.of("%s=%s%s", "%s=\"%s%s\"", "%s='%s%s'", "%s=%s\\\n%s", "  %s = \"%s\\\n%s\"");
        List<String> gaps = List.of("\n", "\n\n", "\n# ETCD_FEATURE_GATES=old\n", "\n; why\n\n");
        for (int seed = 0; seed < FILES; seed++) {
            Random random = new Random(seed);
            List<List<String>> variables = new ArrayList<>(List.of(
                    List.of("ETCD_NAME", "m", "1"),
                    List.of("ETCD_DATA_DIR", "/var", "/d"),
                    List.of("ETCD_FEATURE_GATES", "PriorityRequest", "=true")));
            Collections.shuffle(variables, random);
            String text = variables.stream()
                    .map(variable -> anyOf(forms, random).formatted(variable.toArray()) + anyOf(gaps, random))
                    .collect(Collectors.joining());

            ConfigTranslation done = translate(TestSources.ofUnit(
                    List.of(new ConfigSources.TextFile(UNIT, unit)),
                    List.of(new ConfigSources.TextFile("/etc/etcd.env", text)),
                    Map.of(),
                    Optional.empty(),
                    Map.of()));

            assertThat(done.refusals()).as(text).isEmpty();
            assertThat(ParsedEnvironmentFile.of("", done.files().getFirst().after())
                            .variables())
                    .as(text)
                    .map(variable -> variable.name() + "=" + variable.value())
                    .containsExactlyInAnyOrder("ETCD_NAME=m1", "ETCD_DATA_DIR=/var/d");
        }
    }

    @Test
    void a_flag_leaves_a_manifest_with_comments_and_continued_lines() {
        List<String> forms = List.of("%s=%s", "\"%s=%s\"", "'%s=%s' # why", "\"%s=\\\n        %s\"");
        List<String> gaps = List.of("\n", "\n\n", "\n    # - --old=1\n");
        for (int seed = 0; seed < FILES; seed++) {
            Random random = new Random(seed);
            String removed = "--feature-gates=PriorityRequest=true";
            List<String> flags = new ArrayList<>(List.of("--name=m1", "--data-dir=/d", removed));
            Collections.shuffle(flags, random);
            String text = flags.stream()
                    .map(flag -> "    - " + anyOf(forms, random).formatted((Object[]) flag.split("=", 2))
                            + anyOf(gaps, random))
                    .collect(Collectors.joining(
                            "",
                            "spec:\n  containers:\n  - name: etcd\n    command:\n    - etcd\n",
                            "    image: etcd:3.7.5\n"));
            Optional<ParsedPodManifest> manifest = Optional.of(ParsedPodManifest.of("/etcd.yaml", text));

            ConfigTranslation done = translate(new ConfigSources(
                    "etcd.yaml",
                    List.of(),
                    List.of(),
                    Map.of(),
                    Optional.empty(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    manifest,
                    Optional.empty()));

            flags.remove(removed);
            flags.addFirst("etcd");
            assertThat(done.refusals()).as(text).isEmpty();
            ParsedPodManifest after =
                    ParsedPodManifest.of("", done.files().getFirst().after());
            assertThat(after.command()).as(text).map(YamlNode.Scalar::text).isEqualTo(flags);
            assertThat(after.image().map(YamlNode.Scalar::text)).as(text).contains("etcd:3.7.5");
        }
    }
}

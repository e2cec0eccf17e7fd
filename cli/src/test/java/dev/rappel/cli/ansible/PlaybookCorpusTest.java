package dev.rappel.cli.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares what each playbook of the corpus does with the trace that {@code record.py} took from ansible-core. */
@Tag("full")
final class PlaybookCorpusTest {

    static List<String> playbooks() throws IOException {
        try (Stream<Path> files = Files.list(LocalRuns.CORPUS)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(".yml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("playbooks")
    void a_playbook_does_what_it_does_in_ansible(String name, @TempDir Path home) throws Exception {
        Path expected = LocalRuns.CORPUS.resolve(name.replace(".yml", ".trace"));
        StringBuilder actual = new StringBuilder();
        for (String command : Files.readAllLines(expected).stream()
                .filter(line -> line.startsWith("$"))
                .toList()) {
            String[] options = ("-y --json" + command.substring(1)).split(" ", -1);
            LocalRuns.Outcome run = LocalRuns.playbook(home, "run", LocalRuns.CORPUS.resolve(name), options);
            actual.append(command).append('\n').append(trace(run.expect(0).out()));
        }
        assertThat(actual).contains("changed=");
        assertThat(Files.writeString(home.resolve("trace"), actual)).hasSameTextualContentAs(expected);
    }

    private static String trace(String events) throws IOException {
        Map<String, String> messages = new TreeMap<>();
        Map<String, Integer> changed = new HashMap<>();
        for (String line : events.lines().toList()) {
            JsonNode event = JsonMapper.shared().readTree(line);
            switch (event.path("event").asString("")) {
                case "message" -> {
                    if (!event.path("text").asString("").startsWith("ignored: ")) {
                        messages.merge(
                                event.path("host").asString(""),
                                ("  " + event.path("text").asString("")).stripTrailing() + "\n",
                                String::concat);
                    }
                }
                case "run_ended" ->
                    event.path("hosts")
                            .forEach(host -> changed.put(
                                    host.path("host").asString(""),
                                    host.path("changed").asInt(0)));
                default -> {}
            }
        }
        StringBuilder trace = new StringBuilder();
        messages.forEach((host, lines) -> trace.append(host + ": changed=" + changed.get(host) + "\n" + lines));
        return trace.toString();
    }
}

package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rappel.cli.RappelProcess;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.text.SecretMasker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command against the control machine. */
final class LocalRunTest {
    private static final int MAX_ATTEMPTS = 20;

    @TempDir
    Path directory;

    private String output = "";

    /** Retries while an unrelated run on this machine holds the host lock. */
    private int rappel(Path workingDirectory, String... arguments) throws IOException, InterruptedException {
        int code = runOnce(workingDirectory, arguments);
        for (int attempt = 1; code == ExitCode.LOCKED.number() && attempt < MAX_ATTEMPTS; attempt++) {
            code = runOnce(workingDirectory, arguments);
        }
        return code;
    }

    private int runOnce(Path workingDirectory, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(RappelProcess.commandLine(arguments))
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("ANSIBLE_"));
        builder.environment()
                .putAll(Map.of(
                        "RAPPEL_STATE", directory + "/state", "HOME", directory.toString(), "LC_ALL", "C.UTF-8"));
        Process process = builder.start();
        output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor();
    }

    @Test
    void verbose_shows_output_without_secrets() throws Exception {
        Files.writeString(directory.resolve("token"), "hunter2");
        Files.writeString(directory.resolve("site.yml"), """
            - hosts: localhost
              vars: {token: !secret hunter2}
              secrets: [hidden]
              tasks:
                - debug: {msg: "{{ token }}"}
                - shell: head -c 3 token; sleep 0.2; tail -c 4 token; printf '\\n\\033[2J' ; echo oops >&2
                - shell: echo $((1000 + 234))x
                  register: hidden
            """);
        assertThat(rappel(directory, "run", "site.yml", "-y", "-v")).as(output).isZero();
        assertThat(output)
                .contains("localhost | " + SecretMasker.MASK + "\n", "localhost ! oops\n")
                .doesNotContain("hunter2", "\033", "1234x");
        try (Stream<Path> runs = Files.list(directory.resolve("state/runs"))) {
            assertThat(runs.findFirst().orElseThrow().resolve("journal.jsonl"))
                    .content(StandardCharsets.UTF_8)
                    .doesNotContain("\"event\":\"output\"");
        }
    }

    @Test
    void exec_passes_its_arguments_as_text_and_prints_the_output() throws Exception {
        assertThat(rappel(directory, "exec", "localhost", "-a", "printf 'a: #%s\\n' \"b'\n- c\"", "-y"))
                .as(output)
                .isZero();
        assertThat(output).containsSubsequence("localhost  rc=0", "a: #b'\n", "- c\n");
        assertThat(rappel(directory, "exec", "localhost", "-m", "ping", "-a", "{\"data\": \"x y\"}"))
                .as(output)
                .isZero();
        assertThat(output).contains("\"ping\" : \"x y\"");
    }

    @Test
    void exec_needs_approval_and_hosts() throws Exception {
        assertThat(rappel(directory, "exec", "localhost", "-a", "touch file"))
                .as(output)
                .isEqualTo(4);
        assertThat(directory.resolve("file")).doesNotExist();
        assertThat(rappel(directory, "exec", "web", "-i", "a,", "-m", "ping"))
                .as(output)
                .isEqualTo(65);
    }

    @Test
    void the_next_commands_keep_the_configuration_in_another_directory() throws Exception {
        Path project = Files.createDirectory(directory.resolve("project"));
        Files.writeString(project.resolve("ansible.cfg"), "[defaults]\ninventory = hosts\n");
        Files.writeString(project.resolve("hosts"), "here ansible_connection=local\n");
        Path ready = directory.resolve("ready");
        assertThat(rappel(project, "exec", "all", "--ansible", "-a", "test -e " + ready, "-y", "--json"))
                .as(output)
                .isEqualTo(3);
        JsonNode next =
                new ObjectMapper().readTree(output.lines().toList().getLast()).path("next");
        assertThat(next).hasSize(2);
        Files.createFile(ready);
        for (JsonNode command : next) {
            String[] arguments = Stream.concat(
                            command.path("arguments").valueStream().map(JsonNode::asText), Stream.of("-y"))
                    .toArray(String[]::new);
            assertThat(rappel(directory, arguments)).as(output).isZero();
            assertThat(output).contains("here  rc=0");
        }
    }
}

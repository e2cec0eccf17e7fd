package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rappel.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The request budget of tasks that change nothing. {@code ObservationsIT} has those that need a cluster. */
@Tag("shell")
final class IdleRequestsTest {
    @Test
    void twenty_idle_tasks_take_one_request(@TempDir Path directory) throws Exception {
        StringBuilder playbook = new StringBuilder("- hosts: all\n  tasks:\n");
        for (int i = 0; i < 10; i++) {
            playbook.append("    - copy: {dest: '%s', content: x}\n"
                    .formatted(Files.writeString(directory.resolve("file" + i), "x")));
            playbook.append("    - file: {path: '%s', state: directory}\n"
                    .formatted(Files.createDirectory(directory.resolve("directory" + i))));
        }
        Path tasks = Files.writeString(directory.resolve("idle.yml"), playbook);
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), "idle ansible_connection=local\n");

        List<String> scripts = scriptsOf("plan", tasks.toString(), "-i", hosts.toString(), "--detailed-exitcode");

        assertThat(scripts)
                .hasSize(20)
                .filteredOn(line -> !line.startsWith("idle: +"))
                .hasSize(1);
    }

    @Test
    void a_fleet_looks_for_guarded_services_with_the_same_request(@TempDir Path directory) throws Exception {
        Path tasks = Files.writeString(directory.resolve("idle.yml"), """
                - hosts: all
                  tasks:
                    - file: {path: '%1$s', state: directory}
                    - copy: {dest: '%2$s', content: x}
                """.formatted(
                        directory, Files.writeString(directory.resolve("file"), "x")));
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), "idle ansible_connection=local cluster=one\n");

        List<String> scripts =
                scriptsOf("plan", tasks.toString(), "-i", hosts.toString(), "--each", "cluster", "--detailed-exitcode");

        // More requests follow if this machine runs something that looks like a guarded service.
        assertThat(scripts)
                .filteredOn(line -> line.contains("Scans the processes"))
                .containsExactly(scripts.getFirst());
        assertThat(scripts.subList(1, 3)).allMatch(line -> line.startsWith("idle: +"));
    }

    /** Runs a command that must succeed, and returns the log lines of its scripts. A "+" marks one that came with another. */
    private static List<String> scriptsOf(String... arguments) {
        Logger log = (Logger) LoggerFactory.getLogger("dev.rappel.engine.ssh.HostConnection");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        log.setLevel(Level.DEBUG);
        try {
            StringWriter output = new StringWriter();
            int status = Main.commandLine()
                    .setOut(new PrintWriter(output))
                    .setErr(new PrintWriter(output))
                    .execute(arguments);
            assertThat(status).as(output.toString()).isZero();
        } finally {
            log.setLevel(null);
            log.detachAppender(lines);
        }
        return lines.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.matches("idle: \\+?\\d+ ms, status .*"))
                .toList();
    }
}

package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.registry.Modules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Names and messages in the manual, compared with what the product has and prints. */
@Tag("full")
final class ManualFactsTest {
    private static final List<String> SOURCES = List.of(
            "engine/api",
            "engine/language",
            "engine/ssh",
            "engine/core",
            "engine/fleet",
            "engine/report",
            "ansible",
            "modules/core",
            "modules/etcd",
            "modules/guards",
            "modules/kubernetes",
            "modules/patroni",
            "lab",
            "rehearsal",
            "cli",
            "tests/e2e",
            "tests/testkit",
            "tests/shards");
    private static final Pattern SHIPPED = Pattern.compile("(?<![/.\\w])etcd-[a-z][a-z0-9.-]*\\.(?:yml|ini)");
    private static final Pattern VARIABLE = Pattern.compile("\\betcd_[a-z_]+");

    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]+[A-Za-z]*)[.`]");
    private static final Pattern CLASS_IN_JAVADOC = Pattern.compile("\\{@code[\\s*]+([A-Z][a-z]+[A-Za-z]*)[.}]");

    /** Variables that the shipped playbooks give each other. */
    private static final Set<String> INNER = Set.of("etcd_from", "etcd_to", "etcd_step_version", "etcd_way_back");

    /** Messages, the first of them between backticks, in the first column of a table. */
    private static final Pattern MESSAGES = Pattern.compile("(?m)^\\| message \\|.*\\n\\|[ -].*\\n((?:\\|.*\\n?)+)");

    /** In messages, too: they name the playbook that helps. */
    @Test
    void every_playbook_that_is_named_is_shipped() throws IOException {
        Set<String> shipped = new TreeSet<>();
        for (Path file : Stream.concat(ManualTest.files("playbooks", ""), ManualTest.files("inventories", ""))
                .toList()) {
            shipped.add(file.getFileName().toString());
        }
        StringBuilder text = new StringBuilder(sources());
        for (Path page : ManualTest.commented().toList()) {
            text.append(Files.readString(page));
        }
        assertThat(SHIPPED.matcher(text).results().map(MatchResult::group).distinct())
                .hasSizeGreaterThan(10)
                .isSubsetOf(shipped);
    }

    @Test
    void every_playbook_and_variable_is_on_the_page_of_a_service() throws IOException {
        StringBuilder pages = new StringBuilder();
        for (Path file : ManualTest.files("docs", ".md").toList()) {
            if (file.getFileName().toString().matches("(etcd|etcd-variables|kubernetes|patroni)\\.md")) {
                pages.append(Files.readString(file));
            }
        }
        String page = pages.toString();
        Set<String> variables = new TreeSet<>();
        Modules.installed().all().stream()
                .flatMap(module -> module.arguments().stream())
                .map(DeclaredArgument::variable)
                .flatMap(Optional::stream)
                .forEach(variables::add);
        for (Path file : ManualTest.files("playbooks", ".yml").toList()) {
            VARIABLE.matcher(Files.readString(file))
                    .results()
                    .map(MatchResult::group)
                    .forEach(variables::add);
        }
        variables.removeAll(INNER);
        assertThat(variables).hasSizeGreaterThan(30).allMatch(v -> page.contains("`" + v + "`"));
        try (Stream<Path> playbooks = Files.list(ManualTest.TOP.resolve("playbooks"))) {
            assertThat(playbooks.filter(Files::isRegularFile).filter(file -> !file.endsWith("first-try.yml")))
                    .allMatch(playbook -> page.contains("`" + playbook.getFileName() + "`"));
        }
    }

    @Test
    void every_command_and_exit_code_is_described() throws IOException {
        StringBuilder manual = new StringBuilder();
        for (Path file : ManualTest.pages().toList()) {
            manual.append(Files.readString(file));
        }
        assertThat(commands(Main.commandLine(), "rappel"))
                .hasSizeGreaterThan(15)
                .allMatch(command -> manual.toString().contains("| `" + command));
        String page = Files.readString(ManualTest.TOP.resolve("docs/reference/commands.md"));
        for (ExitCode code : ExitCode.values()) {
            assertThat(page).containsPattern("(?m)^\\|[0-9, ]*\\b" + code.number() + "\\b");
        }
    }

    private static List<String> commands(CommandLine command, String name) {
        return command.getSubcommands().entrySet().stream()
                .filter(c -> !c.getValue().getCommandSpec().usageMessage().hidden())
                .filter(c -> !c.getKey().equals("help"))
                .flatMap(c -> {
                    String whole = name + " " + c.getKey();
                    return c.getValue().getSubcommands().isEmpty()
                            ? Stream.of(whole)
                            : commands(c.getValue(), whole).stream();
                })
                .toList();
    }

    @Test
    void every_class_that_developers_are_sent_to_exists() throws IOException {
        Set<String> classes = new TreeSet<>(Set.of("ServiceLoader", "Long"));
        for (String module : SOURCES) {
            ManualTest.files(module + "/src", ".java")
                    .map(file -> file.getFileName().toString().replace(".java", ""))
                    .forEach(classes::add);
        }
        String page = Files.readString(ManualTest.TOP.resolve("docs/architecture.md"))
                + Files.readString(ManualTest.TOP.resolve("docs/developing.md"))
                + Files.readString(ManualTest.TOP.resolve("docs/extending.md"));
        assertThat(CLASS.matcher(page).results().map(found -> found.group(1)))
                .hasSizeGreaterThan(10)
                .isSubsetOf(classes);
        for (String module : SOURCES) {
            for (Path file :
                    ManualTest.files(module + "/src", "package-info.java").toList()) {
                assertThat(CLASS_IN_JAVADOC
                                .matcher(Files.readString(file))
                                .results()
                                .map(found -> found.group(1)))
                        .as("classes in %s", file)
                        .isSubsetOf(classes);
            }
        }
    }

    /** Operators look for the very words that they were shown. */
    @Test
    void every_message_is_quoted_as_it_is_printed() throws IOException {
        String printed = sources();
        int quoted = 0;
        for (Path page : ManualTest.pages().toList()) {
            for (MatchResult table :
                    MESSAGES.matcher(Files.readString(page)).results().toList()) {
                for (String row : table.group(1).lines().toList()) {
                    assertThat(row).as("row in %s", page).matches("\\| `[^`]+`.*");
                    String message = row.split("`", 3)[1];
                    assertThat(printed.contains(message.replaceAll("^… ?| ?…$", "")))
                            .as("%s in %s", message, page)
                            .isTrue();
                    quoted++;
                }
            }
        }
        assertThat(quoted).isGreaterThan(30);
    }

    /**
     * All texts that are printed, or that tests expect, in one line. Those that are joined by a
     * plus are one, with an ellipsis for each value between them.
     */
    private static String sources() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String module : SOURCES) {
            for (Path file : ManualTest.files(module + "/src", ".java").toList()) {
                text.append(Files.readString(file));
            }
        }
        for (Path file : ManualTest.files("playbooks", ".yml").toList()) {
            text.append(Files.readString(file));
        }
        return text.toString()
                .replaceAll("\\s+", " ")
                .replace("\" + \"", "")
                .replaceAll("\" \\+ [^\"]+ \\+ \"|%[0-9.]*[a-z]", "…")
                .replaceAll("…(?: …)+", "…");
    }

    @Test
    void the_error_that_the_page_of_playbooks_shows_is_printed(@TempDir Path directory) throws IOException {
        String page = Files.readString(ManualTest.TOP.resolve("docs/reference/language.md"));
        String shown = page.substring(page.indexOf("error[")).split("\n```", 2)[0];
        Path playbook = Files.writeString(directory.resolve("roll.yml"), """
            - hosts: all
              vars: {version: "1"}
              tasks:
                - name: Version
                  copy:
                    dest: /srv/version
                    content: "{{versoin}}"
            """);
        StringWriter err = new StringWriter();
        Main.commandLine().setErr(new PrintWriter(err)).execute("check", playbook.toString(), "-i", "h1,");
        assertThat(err.toString().replace(directory + "/", "")).contains(shown);
    }
}

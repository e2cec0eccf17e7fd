package dev.rappel.cli;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Passes every YAML example and INI inventory of the written pages to {@code rappel check}. A fragment is first
 * completed according to its kind, and an example of no known kind fails.
 */
@Tag("full")
final class ManualExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^( *)```(ya?ml|ini)\\n(.*?)^\\1```$");
    private static final Pattern OPENING_FENCE = Pattern.compile("(?i)(?:```|~~~) *(?:ya?ml|ini)");
    private static final Pattern TOP_LEVEL_KEY = Pattern.compile("(?m)^(\\w+):");
    private static final String TASKS = "  tasks: [debug: {msg: example}]\n";

    /** The required keys of a guard file, with values that fit any fragment. */
    private static final Map<String, String> MINIMAL_GUARD = Map.of(
            "service", "ledger",
            "process", "ledgerd",
            "probe", "ledgerctl members",
            "keys", "{answer: {role: text}}",
            "healthy", "m.name != ''",
            "spare", "{another member remains: size(rest) > 0}");

    /** The variables that the examples leave to the reader. */
    private static final String VARIABLES = """
        etcd_archive: release.tar.gz
        target: "3.6"
        app: shop
        workers: 4
        cluster: east
        vault_kafka_password: example-kafka
        vault_redis_password: example-redis
        vault_sentinel_password: example-sentinel
        """;

    @TempDir
    private Path directory;

    record Example(String page, long line, String language, String text) {
        /** Returns the text without the comments above it. */
        String body() {
            return text.replaceFirst("\\A(?: *#.*\\n)+", "");
        }

        Set<String> keys() {
            return TOP_LEVEL_KEY
                    .matcher(text)
                    .results()
                    .map(key -> key.group(1))
                    .collect(Collectors.toSet());
        }

        @Override
        public String toString() {
            return page + ":" + line;
        }
    }

    static List<Example> examples() throws IOException {
        List<Example> examples = new ArrayList<>();
        for (Path page : ManualTest.writtenPages().toList()) {
            String text = Files.readString(page);
            List<MatchResult> blocks = BLOCK.matcher(text).results().toList();
            assertThat(OPENING_FENCE.matcher(text).results())
                    .as("code blocks that are recognized in %s", page)
                    .hasSameSizeAs(blocks);
            for (MatchResult block : blocks) {
                examples.add(new Example(
                        ManualTest.TOP.relativize(page).toString(),
                        text.substring(0, block.end(2)).lines().count(),
                        block.group(2),
                        block.group(3).indent(-block.group(1).length())));
            }
        }
        // The other INI blocks are systemd units, which Rappel does not read.
        examples.removeIf(
                example -> example.language().equals("ini") && example.body().startsWith("[Unit]"));
        return examples;
    }

    @BeforeEach
    void writeTheFilesThatExamplesName() throws IOException {
        write("variables.yml", VARIABLES);
        write("web.ini", "[web]\nweb1\nweb2\n");
        write("app.conf.mustache", "");
        write("drain.yml", "- debug: {msg: drain}\n");
        write("enable.yml", "- debug: {msg: enable}\n");
        write("templates/app.conf.mustache", "");
        write("templates/app.conf.j2", "");
        write("guards/ledger.yml", guardKeysExcept(Set.of()));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void every_example_passes_the_check(Example example) throws IOException {
        Outcome outcome = check(example);
        if (example.page().equals("docs/extending.md") && example.text().contains("cache.size:")) {
            // This module is in the page's plug-in. PluginIT builds that, and runs the example.
            assertThat(outcome.text().lines().filter(line -> line.startsWith("error[")))
                    .singleElement()
                    .asString()
                    .contains("unknown module `cache.size`");
        } else {
            assertThat(outcome.code()).as("%s: %s", example, outcome.text()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- hosts: all\n  tasks: [debug: {msg: '{{missing}}'}]\n",
                "  strategy: {guard: [uri: {url: 'http://{{host.address}}/'}]}\n",
                "    - copy: {dets: /etc/app.conf}\n",
                "# Ansible\n- copy: {dest: /etc/app.conf, content: '{{ app'}\n",
                "keys: {out: {quorum: number}}\n",
                "kafka:\n  vars: {rappel_guards: [kafak]}\n",
                "rappel_guards: [kafak]\n"
            })
    void a_mistake_is_found_in_each_kind_of_example(String text) throws IOException {
        check(new Example("test", 1, "yaml", text)).expect(INVALID);
    }

    @Test
    void the_manual_has_examples() throws IOException {
        assertThat(examples()).hasSizeGreaterThan(20);
    }

    private Outcome check(Example example) throws IOException {
        String body = example.body();
        Set<String> keys = example.keys();
        String[] language = example.text().startsWith("# Ansible\n") ? new String[] {"--ansible"} : new String[0];
        if (example.language().equals("ini")) {
            return checkPlaybook("- hosts: all\n" + TASKS, "-i", write("example.ini", body));
        } else if (body.startsWith("- ") && contains(body, "^[- ] (hosts|import_playbook):")) {
            return checkPlaybook(body, language);
        } else if (body.stripLeading().startsWith("- ")) {
            String tasks = body.stripTrailing().stripIndent().indent(4);
            return checkPlaybook("- hosts: all\n  gather_facts: true\n  tasks:\n" + tasks, language);
        } else if (body.startsWith("  ")) {
            // Keywords of a play. The first play provides the etcd.* facts.
            String plays = "- {hosts: etcd, tasks: [etcd.member: {}]}\n- hosts: etcd\n";
            return checkPlaybook(plays + body + (contains(body, "^  tasks:") ? "" : TASKS), language);
        } else if (keys.stream().anyMatch(MINIMAL_GUARD::containsKey)) {
            write("guards/ledger.yml", body + guardKeysExcept(keys));
            return checkPlaybook("- hosts: all\n  vars: {rappel_guards: [guards/ledger.yml]}\n" + TASKS);
        } else if (contains(body, "^  (hosts|vars|children):")) {
            // A group's variables are only evaluated if it has a host.
            String groups =
                    keys.stream().map(group -> "[" + group + "]\nweb1\n").collect(Collectors.joining());
            return checkPlaybook(
                    "- hosts: all\n" + TASKS, "-i", write("hosts.yml", body), "-i", write("groups.ini", groups));
        } else if (!keys.isEmpty() && keys.stream().allMatch(key -> key.contains("_"))) {
            return checkPlaybook("- hosts: etcd\n  tasks: [etcd.health: {}]\n", "-e", "@" + write("extra.yml", body));
        }
        throw new AssertionError(example + " is not a playbook, a part of one, a guard, an inventory or variables");
    }

    private Outcome checkPlaybook(String playbook, String... options) throws IOException {
        Stream<String> arguments = Stream.of(
                "check",
                write("example.yml", playbook),
                "-i",
                ManualTest.TOP.resolve("inventories/etcd-tls.yml").toString(),
                "-i",
                directory.resolve("web.ini").toString(),
                "-e",
                "@" + directory.resolve("variables.yml"));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Main.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
        return new Outcome(code, out.toString(), err.toString());
    }

    private static String guardKeysExcept(Set<String> present) {
        return MINIMAL_GUARD.entrySet().stream()
                .filter(entry -> !present.contains(entry.getKey()))
                .map(entry -> entry.getKey() + ": " + entry.getValue() + "\n")
                .sorted()
                .collect(Collectors.joining());
    }

    private static boolean contains(String text, String regex) {
        return Pattern.compile(regex, Pattern.MULTILINE).matcher(text).find();
    }

    private String write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text).toString();
    }
}

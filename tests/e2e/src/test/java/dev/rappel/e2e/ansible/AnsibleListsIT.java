package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.commands.Site;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.DebianPackages;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Goes through ansible-core's own lists. Each entry works, has no effect, or is refused as the manual says. */
@LabTest
@Tag("modules")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class AnsibleListsIT {
    private static final String HOST = "host1";

    /** Where each kind of keyword goes in a play; the keyword replaces KEYWORD. The first word names Ansible's list. */
    private static final List<String> PLACES = List.of(
            "Play {hosts: all, KEYWORD}",
            "PlaybookInclude {import_playbook: other.yml, KEYWORD}",
            "RoleInclude {hosts: all, roles: [{role: own, KEYWORD}]}",
            "Block {hosts: all, tasks: [{block: [{ping: {}}], KEYWORD}]}",
            "Handler {hosts: all, handlers: [{name: own, command: 'true', KEYWORD}], tasks: [{command: 'true', notify: own}]}",
            "LoopControl {hosts: all, tasks: [{ping: {}, loop: [1], loop_control: {KEYWORD}}]}",
            "Task {hosts: all, tasks: [{command: 'true', KEYWORD}]}",
            "Task {hosts: all, tasks: [{include_vars: own.yml, KEYWORD}]}",
            "Task {hosts: all, tasks: [{group_by: {key: own}, KEYWORD}]}",
            "Task {hosts: all, tasks: [{meta: noop, KEYWORD}]}",
            "Include {hosts: all, tasks: [{include_tasks: tasks.yml, KEYWORD}]}",
            "Include {hosts: all, tasks: [{include_role: {name: own}, KEYWORD}]}");

    /** The settings that the manual need not name, by the reason. */
    private static final Map<String, String> WITHOUT_EFFECT = Map.of(
            "Ansible's own output",
            ".*(color|cow|warning|callback|display_|log_|verbos|debug|stats|syslog|target_log).*|diff\\..*|.*(editor|pager|docsite_root_url|max_diff_size|duplicate_dict_key)",
            "its transport and its files",
            "(paramiko_|persistent_|netconf_)?connection\\..*|selinux\\..*|.*(pipelining|become_prompt|same_user|poll_interval|remote_files|local_tmp|compression|persistent_connections|retry_files.*|async_startup_timeout|worker_session_isolation|\\.su)",
            "ansible-core applies it to the tasks that it runs",
            ".*(_plugins?|plugin_filters_cfg|library|module_utils|module_ignore_exts|utf8_response|rlimit_nofile|plugin_cache_clear|scan_sys_path|version_mismatch|group_modules|group_metadata)",
            "other commands, and encrypting",
            "(galaxy|testing)\\..*|inventory\\.export|.*(vault_encrypt_.*|vault_identity|vault_id_match)",
            "Rappel reads inventories, facts and templates in one way",
            "inventory\\.(any_)?unparsed_is_failed|.*(facts_modules|fact_caching_.*|allow_embedded_templates|dont_type_filters)");

    private AnsibleCore ansible;
    private Path directory;
    private Site site;

    @BeforeAll
    void boot(@TempDir Path temporary) throws Exception {
        ansible = AnsibleCore.install();
        directory = temporary;
        site = Site.up(LabName.of("ansible-lists"), 1, directory);
        try (var step = ProgressListener.NO_OP.start("installing Python")) {
            new DebianPackages("python3", List.of("python3", "python3-apt")).install(site.host(HOST), step);
        }
        LocalCommand.of("cp", "-r", "src/test/resources/ansible-lists/.", directory.toString())
                .expect();
    }

    @AfterAll
    void stop() throws Exception {
        site.down();
    }

    @Test
    void keywords() throws Exception {
        JsonNode lists = JsonMapper.shared().readTree(ansible("python", "keywords.py"));
        JsonNode samples = lists.path("samples");
        assertThat(names(JsonMapper.shared().readTree(ansible("ansible-doc", "-t", "keyword", "-l", "--json"))))
                .filteredOn(keyword -> !keyword.startsWith("accelerate")) // Only their description is left.
                .allMatch(keyword -> manual().contains("`" + keyword + "`"));
        List<String> keywords = new ArrayList<>();
        List<String> plays = new ArrayList<>();
        for (String place : PLACES) {
            String[] parts = place.split(" ", 2);
            for (JsonNode name : lists.path(parts[0])) {
                String keyword = name.asString("");
                assertThat(samples.has(keyword)).as("a sample of " + keyword).isTrue();
                if (!samples.path(keyword).isNull() && !parts[1].matches(".*\\b" + keyword + ":.*")) {
                    keywords.add(keyword);
                    plays.add("- " + parts[1].replace("KEYWORD", keyword + ": " + samples.path(keyword)));
                }
            }
        }
        Files.write(directory.resolve("keywords.yml"), plays);
        var _ = ansible("ansible-playbook", "--syntax-check", "-i", "hosts.yml", "keywords.yml");

        String output = rappel("check", "keywords.yml").err();

        String refused = manual().substring(manual().indexOf("## What is refused"));
        assertThat(plays).hasSizeGreaterThan(300);
        assertThat(Pattern.compile("(?m)^\\w+\\[(\\w+)].*\\n *--> keywords.yml:(\\d+):")
                        .matcher(output)
                        .results())
                .isNotEmpty()
                .allSatisfy(problem -> {
                    int line = Integer.parseInt(problem.group(2)) - 1;
                    assertThat(problem.group(1))
                            .as(plays.get(line) + "\n" + problem.group())
                            .isEqualTo("R0812");
                    assertThat(refused.contains("`" + keywords.get(line) + "`"))
                            .as(plays.get(line))
                            .isTrue();
                });
    }

    @Test
    void settings() throws Exception {
        String section = manual().replaceFirst("(?s).*## ansible.cfg(.*?)\n## .*", "$1");
        Map<String, List<String>> others = new TreeMap<>();
        for (JsonNode setting :
                JsonMapper.shared().readTree(ansible("ansible-config", "list", "-t", "base", "--format", "json"))) {
            JsonNode ini = setting.path("ini").path(0);
            String key = ini.path("key").asString("");
            String name = ini.path("section").asString("") + "." + key;
            if (!key.isEmpty()
                    && !section.contains("`" + key)
                    && !section.contains("`[" + ini.path("section").asString(""))
                    && WITHOUT_EFFECT.values().stream().noneMatch(name::matches)) {
                others.computeIfAbsent(ini.path("section").asString(""), _ -> new ArrayList<>())
                        .add(key);
            }
        }
        StringBuilder odd = new StringBuilder();
        others.forEach((name, keys) -> odd.append("[" + name + "]\n" + String.join(" = odd\n", keys) + " = odd\n"));
        Files.writeString(directory.resolve("odd.cfg"), odd);
        Files.writeString(directory.resolve("defaults.cfg"), ansible("ansible-config", "init"));

        LocalCommand.Result defaults = rappel("check", "other.yml", "--ansible-config", "defaults.cfg");
        String refusals =
                rappel("check", "other.yml", "--ansible-config", "odd.cfg").err();

        assertThat(defaults.status()).as(defaults.err()).isZero();
        assertThat(others.values().stream().flatMap(List::stream))
                .isNotEmpty()
                .allMatch(key -> refusals.contains("`" + key + "` is not supported"));
    }

    @Test
    void facts() throws Exception {
        var _ = ansible.run(directory, "facts.yml", HOST);
        JsonNode facts = JsonMapper.shared().readTree(site.on(HOST, "cat /tmp/facts.json"));
        List<String> conditions = new ArrayList<>(List.of(
                "ansible_distribution_file_variety == 'Debian'",
                "discovered_interpreter_python == '"
                        + facts.path("discovered_interpreter_python").asString("") + "'"));
        names(facts).stream()
                .filter(name -> !name.startsWith("_"))
                .forEach(name -> conditions.add("ansible_facts['" + name + "'] is defined"));
        Files.writeString(
                directory.resolve("read-facts.yml"),
                "- {hosts: all, become: true, tasks: [{assert: {that: "
                        + JsonMapper.shared().writeValueAsString(conditions) + "}}]}");

        LocalCommand.Result with = rappel("run", "read-facts.yml");
        LocalCommand.Result without = rappel("run", "read-facts.yml", "--no-ansible-core");

        assertThat(conditions).hasSizeGreaterThan(80);
        assertThat(with.status()).as(with.out() + with.err()).isZero();
        assertThat(without.out() + without.err())
                .contains("the fact `ansible_distribution_file_variety` is not supported");
    }

    @Test
    void variables() throws Exception {
        var _ = ansible.run(directory, "variables.yml", HOST);
        List<String> expected = site.on(HOST, "cat /tmp/variables").lines().toList();

        LocalCommand.Result run = rappel("run", "-y", "variables.yml", "-l", HOST);

        assertThat(run.status()).as(run.out() + run.err()).isZero();
        List<String> defined = site.on(HOST, "cat /tmp/variables").lines().toList();
        assertThat(expected)
                .contains("ansible_playbook_python", "ansible_ssh_user")
                .filteredOn(name -> !defined.contains(name))
                .allMatch(name -> manual().contains("`" + name.replace("_ssh_", "_") + "`"));
    }

    @Test
    void actions() throws Exception {
        List<String> actions = ansible(
                        "python",
                        "-c",
                        "import ansible.plugins.action as a, pkgutil; [print(m.name) for m in pkgutil.iter_modules(a.__path__)]")
                .lines()
                .filter(action -> !action.equals("normal")) // It runs the modules that have no plugin.
                .toList();
        String playbook = Files.readString(directory.resolve("actions.yml"));

        LocalCommand.Result run = rappel("run", "-y", "actions.yml");

        assertThat(actions).contains("package").allMatch(action -> playbook.contains("- " + action + ":"));
        assertThat(run.status()).as(run.out() + run.err()).isZero();
    }

    @Test
    void a_reset_connection_has_the_groups_that_the_user_has_joined() throws Exception {
        LocalCommand.Result run = rappel("run", "-y", "reset.yml");

        assertThat(run.status()).as(run.out() + run.err()).isZero();
    }

    private static String manual() {
        try {
            return Files.readString(Path.of("../../docs/reference/ansible.md"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> names(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).toList();
    }

    private String ansible(String program, String... arguments) throws Exception {
        LocalCommand.Result result = LocalCommand.of(
                        Stream.concat(Stream.of(ansible.bin().resolve(program).toString()), Stream.of(arguments))
                                .toList())
                .in(directory)
                .with("LC_ALL", "C.UTF-8")
                .with("ANSIBLE_HOME", directory.resolve("ansible-home").toString())
                .within(Duration.ofMinutes(5))
                .run();
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    private LocalCommand.Result rappel(String... arguments) throws Exception {
        return site.rappel(Stream.concat(Stream.of(arguments), Stream.of("--ansible", "-i", "hosts.yml"))
                        .toArray(String[]::new))
                .with("RAPPEL_ANSIBLE_PATH", "")
                .with("PATH", ansible.bin() + ":" + System.getenv("PATH"))
                .within(Duration.ofMinutes(10))
                .run();
    }
}

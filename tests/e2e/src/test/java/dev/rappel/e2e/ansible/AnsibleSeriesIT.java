package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.shards.Seed;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A module, a filter and a lookup through the latest patch release of each series of ansible-core. */
@Tag("slow")
@Tag("modules")
final class AnsibleSeriesIT {
    static List<AnsibleSeries> series() {
        return Seed.sample(3, AnsibleSeries.ALL);
    }

    @ParameterizedTest
    @MethodSource("series")
    void tasks_run_through_the_series(AnsibleSeries series, @TempDir Path directory) throws Exception {
        String python = series.findPython();
        Path bin = directory.resolve("venv/bin");
        LocalCommand.of(python, "-m", "venv", directory + "/venv").expect();
        LocalCommand.of(bin + "/pip", "install", "--quiet", "--no-compile", "ansible-core~=" + series.version() + ".0")
                .within(Duration.ofMinutes(10))
                .expect();
        Files.writeString(
                Files.createDirectory(directory.resolve("filter_plugins")).resolve("own.py"), """
                class FilterModule:
                    def filters(self):
                        return {"shout": str.upper}
                """);
        Files.writeString(Files.createDirectory(directory.resolve("library")).resolve("echo.py"), """
                #!/usr/bin/python
                from ansible.module_utils.basic import AnsibleModule
                module = AnsibleModule({"text": {}})
                module.exit_json(changed=True, text=module.params["text"])
                """);
        Files.writeString(directory.resolve("site.yml"), """
                - hosts: localhost
                  gather_facts: false
                  vars: {word: one, ansible_python_interpreter: %s/python}
                  tasks:
                    - {echo: {text: "{{ word | shout }}", disrupts: none}, register: echoed}
                    - copy: {dest: "{{ playbook_dir }}/result", content: "{{ echoed.text }} {{ lookup('pipe', 'echo two') }}"}
                """.formatted(bin));

        LocalCommand.Result result = LocalCommand.of(
                        Launcher.commandLineLockingItsHome("run", "-y", "--ansible", "site.yml"))
                .in(directory)
                .with("RAPPEL_ANSIBLE_PATH", "")
                .with("PATH", bin + File.pathSeparator + System.getenv("PATH"))
                .with("HOME", directory.toString())
                .with("RAPPEL_STATE", directory + "/state")
                .within(Duration.ofMinutes(4))
                .run();

        assertThat(result.status()).as(result.out() + result.err()).isZero();
        assertThat(directory.resolve("result")).hasContent("ONE two");
        if (List.of("2.16", "2.17", "2.18").contains(series.version())) {
            assertHolds(bin, "rules.yml", false);
            assertHolds(bin, "native.yml", true);
        }
    }

    /** Runs a playbook with which ProjectSettingsTest checks Rappel's rules for earlier versions. */
    private static void assertHolds(Path bin, String playbook, boolean isNative) throws Exception {
        LocalCommand.Result result = LocalCommand.of(
                        bin + "/ansible-playbook", "../../cli/src/test/resources/ansible-earlier/" + playbook)
                .with("LC_ALL", "C.UTF-8")
                .with("ANSIBLE_HOME", bin.resolveSibling("home").toString())
                .with("ANSIBLE_JINJA2_NATIVE", String.valueOf(isNative))
                .within(Duration.ofMinutes(2))
                .run();
        assertThat(result.status()).as(result.out() + result.err()).isZero();
    }
}

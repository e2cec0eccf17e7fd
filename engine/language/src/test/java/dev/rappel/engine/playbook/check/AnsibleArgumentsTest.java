package dev.rappel.engine.playbook.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Arguments as roles of Ansible's write them. */
class AnsibleArgumentsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lineinfile | {dest: /f, regex: a, value: b} | path, regexp, line",
                "lineinfile | {dest: /f, path: /g} | dest, path",
                "stat       | {path: /f, get_md5: no, get_mime: false} | path",
                "stat       | {path: /f, get_md5: yes} | path, get_md5",
                "copy       | {src: a, dest: /f, backup: no, follow: no} | src, dest",
                "copy       | {src: a, dest: /f, backup: yes} | src, dest, backup",
                "copy       | {source: a, dest: /f} | source, dest",
                "copy       | {src: /a, dest: /f, remote_src: yes} | host_src, dest",
                "copy       | {src: a, dest: /f, remote_src: no} | src, dest",
                "unarchive  | {src: /a.tar, dest: /f, remote_src: yes} | host_src, dest",
                "unarchive  | {src: a.tar, dest: /f, remote_src: no} | src, dest",
                "unarchive  | {src: /a.tar, dest: /f, copy: no} | host_src, dest",
                "unarchive  | {src: a.tar, dest: /f, remote_src: maybe} | src, dest, remote_src",
                "package    | {pkg: a, package: b} | name, package",
                "package    | {update_cache: yes} | update_cache, name",
                "package    | {update_cache: yes, environment: {a: b}} | update_cache, environment, name",
                "package    | {environment: {a: b}} | environment",
            })
    void translates_ansible_arguments(String module, String yaml, String names) {
        YamlNode given = YamlReader.read(new SourceText("tasks.yml", yaml), new DiagnosticCollector())
                .orElseThrow();
        assertThat(AnsibleArguments.translated(module, (YamlNode.Mapping) given).entries().stream()
                        .map(entry -> entry.key().text())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(names);
    }
}

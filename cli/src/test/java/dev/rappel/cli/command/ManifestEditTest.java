package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans file tasks beside a process named kubelet, whose static pod directory is {@code cp}. */
@Tag("full")
final class ManifestEditTest {
    private static final String POD = """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s}
        spec:
          containers:
          - name: main
            image: main
            command:
            - %s
        """;

    @TempDir
    static Path root;

    private static Process kubelet;

    @BeforeAll
    static void startKubelet() throws Exception {
        Files.createDirectories(root.resolve("cp/disabled"));
        Files.createDirectories(root.resolve("other/manifests"));
        Files.writeString(root.resolve("cp/etcd.yaml"), POD.formatted("etcd", "etcd"));
        Files.writeString(root.resolve("other/api.yaml"), POD.formatted("api", "/usr/local/bin/kube-apiserver"));
        Files.createSymbolicLink(root.resolve("cp/linked.yaml"), root.resolve("other/api.yaml"));
        Files.createSymbolicLink(root.resolve("alias"), root.resolve("cp"));
        Files.writeString(root.resolve("etcd.yaml"), POD.formatted("etcd", "etcd") + "    - --max-wals=7\n");
        assertThat(new ProcessBuilder("tar", "cf", "pods.tar", "etcd.yaml")
                        .directory(root.toFile())
                        .start()
                        .waitFor())
                .isZero();
        Files.writeString(root.resolve("new.yaml"), POD.formatted("new", "etcd"));
        Files.writeString(root.resolve("config.yaml"), "staticPodPath: " + root + "/cp/\n");
        Path binary = Files.copy(Path.of("/bin/sh"), root.resolve("kubelet"));
        kubelet = new ProcessBuilder(binary.toString(), "-c", "read -r line", "-", "--config", root + "/config.yaml")
                .start();
    }

    @AfterAll
    static void stopKubelet() {
        kubelet.destroy();
    }

    private static List<String> plans(String task, int status, boolean... languages)
            throws IOException, InterruptedException {
        Path playbook = Files.writeString(
                root.resolve("site.yml"),
                "- hosts: localhost\n  tasks:\n    - " + task.replace("@", root.toString()) + "\n");
        List<String> plans = new ArrayList<>();
        for (boolean ansible : languages) {
            List<String> arguments = new ArrayList<>(List.of("plan", playbook.toString(), "--no-save"));
            if (ansible) {
                arguments.add("--ansible");
            }
            plans.add(LocalRuns.rappel(root, arguments.toArray(String[]::new))
                    .expect(status)
                    .out()
                    .replaceAll("\\s+", " "));
        }
        return plans;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        copy: {src: @/etcd.yaml, dest: @/cp/etcd.yaml}                        | restarts the static pod etcd
        copy: {src: @/etcd.yaml, dest: @/cp/etcd.yaml, validate: 'true %s'}   | restarts the static pod etcd
        copy: {src: @/new.yaml, dest: @/cp/new.yaml}                          | starts the static pod etcd
        template: {src: @/etcd.yaml, dest: @/alias/etcd.yaml}                 | restarts the static pod etcd
        lineinfile: {path: @/cp/etcd.yaml, line: '    - --a'}                 | restarts the static pod etcd
        blockinfile: {path: @/cp/etcd.yaml, block: '    - --a'}               | restarts the static pod etcd
        replace: {path: @/other/api.yaml, regexp: local/, replace: ''}        | restarts the static pod kube-apiserver
        file: {path: @/cp/etcd.yaml, state: absent}                           | stops the static pod etcd
        file: {src: @/etcd.yaml, path: @/cp/etcd.yml, state: link}            | is checked only after the kubelet has read it
        unarchive: {src: @/pods.tar, dest: @/cp}                              | starts the static pod etcd
        """)
    void every_file_module_interrupts_the_pod(String task, String expected) throws Exception {
        assertThat(plans(task, 0, false, true))
                .allSatisfy(plan -> assertThat(plan).contains(expected, "1 restart,"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        copy: {src: @/cp/etcd.yaml, dest: @/cp/etcd.yaml.bak, remote_src: true}   | etcd.yaml.bak instead of its manifest
        copy: {src: @/etcd.yaml, dest: @/alias/a.yaml}                            | a.yaml has no effect
        lineinfile: {path: @/cp/etcd.yaml, line: '- --a'}                         | it is not valid YAML
        replace: {path: @/other/api.yaml, regexp: 'image:', replace: 'imag:'}     | a container has no image
        """)
    void an_edit_that_the_kubelet_would_not_run_is_blocked(String task, String expected) throws Exception {
        assertThat(plans(task, 4, true).getFirst()).contains(expected);
    }

    @Test
    void a_backup_overrides_no_manifest() throws Exception {
        assertThat(plans("lineinfile: {path: @/alias/etcd.yaml, line: '    - --a', backup: true}", 0, true)
                        .getFirst())
                .contains("restarts the static pod etcd")
                .doesNotContain("instead of its manifest", "has no effect");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        file: {path: @/cp/etcd.yaml, mode: '0400'}
        copy: {src: @/etcd.yaml, dest: @/cp/.etcd.yaml}
        copy: {src: @/etcd.yaml, dest: @/cp/disabled/etcd.yaml}
        copy: {src: @/etcd.yaml, dest: @/other/manifests/etcd.yaml}
        """)
    void what_the_kubelet_ignores_interrupts_nothing(String task) throws Exception {
        assertThat(plans(task, 0, false).getFirst())
                .contains("1 host to change, 0 restarts")
                .doesNotContain("static pod");
    }
}

package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The static pod scripts, with stand-ins for the node's container tools. */
@Tag("shell")
final class PodScriptsTest {
    private static final String IMAGE = "registry.example:5000/etcd:3.6.14-0";

    @TempDir
    Path root;

    private ScriptResult run(String script, String... parameters) throws Exception {
        String text = "PATH=" + root + ":$PATH\n" + script.replace("/var/l", root + "/var/l");
        return new LocalHost().run(ScriptFactory.reading(text, parameters));
    }

    private String call(String command, String... parameters) throws Exception {
        return run(MemberScripts.withPodFunctions("pod-logs.sh") + command, parameters)
                .out()
                .strip();
    }

    private void tool(String name, String body) throws IOException {
        assertThat(Files.writeString(root.resolve(name), "#!/bin/sh\n" + body)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    @Test
    void logs_are_found_by_namespace_pod_and_container() throws Exception {
        for (String directory : List.of(
                "kube-system_etcd-etcd1_0a/store",
                "kube-system_etcd-etcd1_0a/sidecar",
                "kube-system_etcd-events-etcd1_0b/store",
                "kube-system_kube-controller-manager-etcd1_0c/kube-controller-manager",
                "default_etcd-etcd1_0d/store")) {
            Files.writeString(
                    Files.createDirectories(root.resolve("var/log/pods/" + directory))
                            .resolve("0.log"),
                    "x");
        }
        Path manifest = Files.writeString(root.resolve("etcd.yaml"), """
            metadata:
              labels:
                name: label
              name: "etcd"
              namespace: kube-system
            spec:
              containers:
              - command:
                - etcd
                env:
                - name: VARIABLE
                name: store
              - name: sidecar
              volumes:
              - name: data
            """);
        assertThat(call("locate_logs \"$1\"; pod_logs", manifest.toString()))
                .isEqualTo(root + "/var/log/pods/kube-system_etcd-etcd1_0a/store/0.log");
    }

    @Test
    void image_names_may_have_a_port_and_a_digest() throws Exception {
        assertThat(call(
                                "for i; do repository_of \"$i\"; done",
                                IMAGE,
                                IMAGE + "@sha256:0a",
                                "registry.example:5000/etcd@sha256:0a")
                        .lines())
                .containsOnly("registry.example:5000/etcd");
        assertThat(call("for i; do qualified \"$i\"; done", "etcd:1", "a/etcd:1", "a.b/etcd:1@sha256:0a")
                        .lines())
                .containsExactly("docker.io/library/etcd:1", "docker.io/a/etcd:1", "a.b/etcd@sha256:0a");
        assertThat(call("record_version \"$1\" 3.7.1; version_of \"$1\"", "etcd@sha256:0a"))
                .isEqualTo("3.7.1");
    }

    @Test
    void a_pull_without_crictl_has_no_limit_of_its_own_and_uses_the_snapshotter_of_containerd_2() throws Exception {
        tool("containerd", "printf \"  snapshotter = ''\\n  snapshotter = 'zfs'\\n  config_path = '/a:/b'\\n\"");
        tool("timeout", "echo \"$*\" >> \"$0.log\"");
        assertThat(run(MemberScripts.withPodFunctions("stage-image.sh"), IMAGE, "3.6.14", "")
                        .ok())
                .isTrue();
        assertThat(Files.readAllLines(root.resolve("timeout.log")).getLast())
                .isEqualTo("0 ctr -n k8s.io images pull --hosts-dir /a --snapshotter zfs " + IMAGE);
    }

    @Test
    void a_missing_image_is_reported_but_a_registry_that_wants_credentials_is_not() throws Exception {
        tool("containerd", "");
        tool("ctr", "[ $3 = images ] || { cat \"$0.error\" >&2; exit 1; }");
        Files.writeString(root.resolve("ctr.error"), "ctr: " + IMAGE + ": not found");
        ScriptResult missing = run(MemberScripts.withPodFunctions("find-image.sh"), IMAGE);
        assertThat(missing.status()).isEqualTo(3);
        assertThat(missing.out()).contains("not found");
        Files.writeString(
                root.resolve("ctr.error"), "ctr: pulling from host failed with status code: 401 Unauthorized");
        assertThat(run(MemberScripts.withPodFunctions("find-image.sh"), IMAGE).ok())
                .isTrue();
    }
}

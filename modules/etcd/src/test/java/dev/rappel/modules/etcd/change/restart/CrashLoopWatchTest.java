package dev.rappel.modules.etcd.change.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.UnitHere;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class CrashLoopWatchTest {
    private static final String JOURNAL = "journalctl() { echo 'panic: no such device'; }";
    private final CrashLoopWatch watch = new CrashLoopWatch("etcd", Supervisor.UNIT);

    @Test
    void the_third_crash_is_reported_with_the_log(@TempDir Path directory) throws Exception {
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.binaries(JOURNAL + "\nsystemctl() { cat " + directory + "/state; }");
            for (int start : List.of(1, 1, 1, 2)) {
                Files.writeString(
                        directory.resolve("state"),
                        "SubState=auto-restart\nExecMainStartTimestampMonotonic=" + start + "\n");
                watch.check(host);
            }
            Files.writeString(directory.resolve("state"), "SubState=auto-restart\nExecMainStartTimestampMonotonic=3\n");
            assertThatExceptionOfType(Failure.class)
                    .isThrownBy(() -> watch.check(host))
                    .satisfies(
                            failure -> assertThat(failure.why()).isEqualTo("it keeps crashing: panic: no such device"));
        }
    }

    @Test
    void a_failed_unit_is_reported_unless_a_start_is_queued(@TempDir Path directory) throws Exception {
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.binaries(JOURNAL + "\nsystemctl() { echo SubState=failed; echo Job=7; }");
            watch.check(host);
            host.binaries(JOURNAL + "\nsystemctl() { echo SubState=failed; echo Job=; }");
            assertThatExceptionOfType(Failure.class)
                    .isThrownBy(() -> watch.check(host))
                    .satisfies(failure -> assertThat(failure.why()).contains("will not restart it", "no such device"));
        }
    }

    @Test
    void the_third_crash_of_a_static_pod_is_reported_with_its_log(@TempDir Path directory) throws Exception {
        HostAccess host = new LocalHost() {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                String text = script.text()
                        .replace("/var/log/pods", directory.toString())
                        .replace("/etc/kubernetes/manifests", directory.toString())
                        .replace("/proc/", directory + "/proc/");
                return super.run(new Script(
                        "systemctl() { echo running; }\n" + text,
                        script.parameters(),
                        script.environment(),
                        script.deadline()));
            }
        };
        Files.writeString(
                directory.resolve("etcd.yaml"),
                "metadata:\n  namespace: kube-system\nspec:\n  containers:\n  - command:\n    - etcd\n");
        CrashLoopWatch pod = new CrashLoopWatch("etcd", Supervisor.POD);
        Path logs = Files.createDirectories(directory.resolve("kube-system_etcd-node_0a/etcd"));
        for (int start : List.of(7, 7, 8, 9)) { // 7 ended with the reboot
            writeLog(logs, start);
            pod.check(host);
        }
        writeLog(logs, 10);
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> pod.check(host))
                .satisfies(failure -> assertThat(failure.why()).isEqualTo("it keeps crashing: panic: start 10"));
    }

    private static void writeLog(Path logs, int start) throws IOException {
        Path file = Files.writeString(
                logs.resolve(start + ".log"), "2026-01-01T00:00:00Z stderr F panic: start " + start + "\n");
        Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(start)));
    }
}

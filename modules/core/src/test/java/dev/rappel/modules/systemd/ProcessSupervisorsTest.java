package dev.rappel.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("shell")
final class ProcessSupervisorsTest {
    private static final String CLASSIFY = "find_supervisor 7; echo \"$supervisor ${cgroup_service:--}\"";

    private final Path root;

    ProcessSupervisorsTest(@TempDir Path root) {
        this.root = root;
    }

    private List<String> run(String commands, String... arguments) throws InterruptedException {
        ScriptResult result = new LocalHost()
                .run(ScriptFactory.reading(
                        ProcessSupervisors.SCRIPT.replace("/proc/", root + "/") + commands, arguments));
        assertThat(result.ok()).isTrue();
        assertThat(result.err()).isEmpty();
        return result.out().lines().toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        0::/system.slice/db.service,                                    db.service db.service
        0::/system.slice/system-db.slice/db@a.service/payload,          db@a.service db@a.service
        0::/user.slice/user-1.slice/user@1.service/app.slice/a.service, other -
        0::/user.slice/user-1.slice/session-3.scope,                    other -
        0::/system.slice/docker-0a1b.scope,                             docker -
        0::/machine.slice/libpod-0a1b.scope,                            podman -
        2:cpu:/docker/0a1b 1:name=systemd:/system.slice/db.service,     db.service db.service
        2:cpu:/system.slice/db.service 1:name=systemd:/docker/0a1b,     db.service db.service
        0::/kubepods/burstable/pod0123456789abcdef0123456789abcdef/1,   pod -
        0::/kubepods.slice/kubepods-pod01234567_89ab.slice/cri-1.scope, workload -
        0::/system.slice/k3s.service/kubepods/pod01234567-89ab/1,       workload k3s.service
        """)
    void a_process_is_classified_by_its_cgroups(String cgroups, String expected) throws Exception {
        Files.write(Files.createDirectory(root.resolve("7")).resolve("cgroup"), List.of(cgroups.split(" ", -1)));

        assertThat(run(CLASSIFY)).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        systemd, 5 1,  db.service,            workload
        systemd, 5 1,  nested-systems.target, nested-systems.target
        tini,    5 1,  db.service,            db.service
        systemd, 5 11, db.service,            db.service
        systemd, 1,    db.service,            db.service
        """)
    void a_process_below_another_init_is_visible_only_on_request(
            String init, String initPids, String argument, String expected) throws Exception {
        Files.writeString(
                Files.createDirectory(root.resolve("7")).resolve("cgroup"), "0::/a/system.slice/db.service\n");
        Files.writeString(root.resolve("7/status"), "Name:\tdb\nPPid:\t5\nNSpid:\t7\t30\n");
        Files.writeString(
                Files.createDirectory(root.resolve("5")).resolve("status"),
                "Name:\t" + init + "\nPPid:\t2\nNSpid:\t" + initPids + "\n");

        assertThat(run("find_supervisor 7; echo $supervisor", argument)).containsExactly(expected);
    }

    @Test
    void a_process_that_has_exited_has_no_supervisor() throws Exception {
        assertThat(run(CLASSIFY)).containsExactly("other -");
    }

    @Test
    void a_unit_is_affected_under_its_real_name_with_its_dependents() throws Exception {
        assertThat(run("""
            systemctl() {
              case $5 in
              alias) printf '%s\\n' Id=db.service RequiredBy=web.service ActiveState=active ;;
              web.service) printf '%s\\n' Id=web.service BoundBy=idle.service ActiveState=active ;;
              idle.service) printf '%s\\n' Id=idle.service RequiredBy=web.service ActiveState=inactive ;;
              esac
            }
            print_affected alias unknown.service
            """)).containsExactly("affected db.service", "affected web.service", "affected unknown.service");
    }
}

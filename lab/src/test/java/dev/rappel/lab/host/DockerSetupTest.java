package dev.rappel.lab.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The set-up of Docker on each kind of machine; the machine is scripted. */
final class DockerSetupTest {
    @TempDir
    Path directory;

    /** A machine that says what it is and notes what is done to it. */
    private static final class Scripted implements LocalMachine {
        final Map<String, String> variables = new HashMap<>();
        final Set<String> binaries = new HashSet<>(Set.of("apt-get", "ssh-keygen", "iptables"));
        final List<String> done = new ArrayList<>();
        final Map<String, String> invocations = new HashMap<>();
        boolean root = true;
        List<String> distribution = List.of("debian");
        String init = "systemd";
        String silence = "Cannot connect to the Docker daemon. Is the docker daemon running?";
        boolean answers;

        @Override
        public String variable(String name) {
            return variables.getOrDefault(name, "");
        }

        @Override
        public boolean root() {
            return root;
        }

        @Override
        public List<String> distribution() {
            return distribution;
        }

        @Override
        public boolean has(String program) {
            return binaries.contains(program);
        }

        @Override
        public String init() {
            return init;
        }

        @Override
        public LocalCommand.Result run(List<String> words, LocalCommand command) {
            String line = String.join(" ", words);
            if (line.startsWith("docker version")) {
                return new LocalCommand.Result(words, answers ? 0 : 1, "20.10\n", answers ? "" : silence);
            }
            if (line.startsWith("systemctl show")) {
                String invocation = invocations.getOrDefault(words.getLast(), "");
                String state = invocation.isEmpty() ? "inactive" : "active";
                return new LocalCommand.Result(words, 0, words.contains("ActiveState") ? state : invocation, "");
            }
            done.add(line);
            if (line.contains("install") && line.contains("docker.io")) {
                binaries.addAll(Set.of("docker", "dockerd"));
            }
            if (line.equals("systemctl start docker")) {
                answers = true;
                List.of("docker.socket", "docker.service", "containerd.service")
                        .forEach(unit -> invocations.putIfAbsent(unit, "started"));
            }
            return new LocalCommand.Result(words, 0, "", "");
        }
    }

    private void ready(Scripted machine) throws Exception {
        new DockerSetup(machine, new CacheDirectory(directory), ProgressListener.NO_OP).run();
    }

    private void refused(Scripted machine, String what, String help) {
        assertThatThrownBy(() -> ready(machine)).isInstanceOfSatisfying(Failure.class, f -> {
            assertThat(f.kind()).isEqualTo(Failure.Kind.REFUSED);
            assertThat(f.getMessage()).contains(what);
            assertThat(f.help()).contains(help);
        });
        assertThat(machine.done).isEmpty();
    }

    @Test
    void a_docker_that_answers_is_used_as_it_is() throws Exception {
        Scripted machine = new Scripted();
        machine.binaries.add("docker");
        machine.answers = true;
        ready(machine);
        assertThat(machine.done).isEmpty();
    }

    @Test
    void docker_is_not_stopped_while_another_process_is_about_to_use_it() throws Exception {
        Scripted machine = new Scripted();
        ready(machine);
        DockerSetup setup = new DockerSetup(machine, new CacheDirectory(directory), ProgressListener.NO_OP);
        Path started = Files.writeString(directory.resolve("docker.started"), Integer.MAX_VALUE + " 0\n");
        Path users = directory.resolve("docker.users");
        assertThat(users.resolve(Long.toString(ProcessHandle.current().pid()))).exists();
        new DockerUsers(users).add(1);
        new DockerUsers(users).add(Integer.MAX_VALUE);

        setup.stopIfOurs(() -> true);
        assertThat(started).exists();

        Files.delete(users.resolve("1"));
        setup.stopIfOurs(() -> true);
        assertThat(started).doesNotExist();
    }

    @Test
    void only_the_units_that_the_lab_has_started_are_stopped_with_the_last_container() throws Exception {
        Scripted machine = new Scripted();
        machine.invocations.put("containerd.service", "booted");
        ready(machine);

        assertThat(commandsToStop(machine, false)).isEmpty();
        assertThat(commandsToStop(machine, true)).containsExactly("systemctl stop docker.socket docker.service");
        assertThat(commandsToStop(machine, true)).isEmpty();
    }

    @Test
    void a_docker_that_someone_has_restarted_keeps_running() throws Exception {
        Scripted machine = new Scripted();
        ready(machine);
        machine.invocations.put("docker.service", "restarted");

        assertThat(commandsToStop(machine, true)).isEmpty();
    }

    private List<String> commandsToStop(Scripted machine, boolean unused) throws Exception {
        machine.done.clear();
        new DockerSetup(machine, new CacheDirectory(directory), ProgressListener.NO_OP).stopIfOurs(() -> unused);
        return machine.done;
    }

    @Test
    void root_on_debian_gets_it_installed_and_started() throws Exception {
        Scripted machine = new Scripted();
        machine.binaries.remove("iptables");
        ready(machine);
        assertThat(machine.done).hasSize(3);
        assertThat(machine.done.get(0)).startsWith("apt-get").endsWith("update");
        assertThat(machine.done.get(1)).contains("install").endsWith("docker.io iptables");
        assertThat(machine.done.get(2)).isEqualTo("systemctl start docker");
    }

    @Test
    void an_installed_docker_that_is_down_is_only_started() throws Exception {
        Scripted machine = new Scripted();
        machine.binaries.addAll(Set.of("docker", "dockerd"));
        machine.distribution = List.of("fedora");
        ready(machine);
        assertThat(machine.done).containsExactly("systemctl start docker");
    }

    @Test
    void a_client_without_a_daemon_counts_as_not_installed() throws Exception {
        Scripted machine = new Scripted();
        machine.binaries.add("docker");
        ready(machine);
        assertThat(machine.done.get(1)).endsWith("install -y --no-install-recommends docker.io");
    }

    @Test
    void an_ordinary_user_is_told_and_nothing_is_touched() {
        Scripted machine = new Scripted();
        machine.root = false;
        refused(machine, "docker was not found on the PATH; only root may", "as root on Debian");
    }

    @Test
    void other_distributions_are_told_and_nothing_is_touched() {
        Scripted machine = new Scripted();
        machine.distribution = List.of("fedora");
        refused(machine, "only on Debian and Ubuntu", "your system's package manager");
    }

    @Test
    void a_docker_that_the_user_named_is_never_replaced_by_ours() {
        Scripted machine = new Scripted();
        machine.binaries.add("docker");
        machine.variables.put("DOCKER_HOST", "tcp://far:2375");
        refused(machine, "Docker is not responding", "DOCKER_HOST=tcp://far:2375");
    }

    @Test
    void a_user_who_may_not_use_it_is_told_how() {
        Scripted machine = new Scripted();
        machine.binaries.add("docker");
        machine.root = false;
        machine.silence = "permission denied while trying to connect to the Docker daemon socket";
        refused(machine, "permission to use Docker", "docker group");
    }
}

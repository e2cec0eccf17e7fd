package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.InterprocessLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** ansible-core from PyPI, installed once into the user's cache. */
final class AnsibleCore {
    static final String VERSION = "2.22.1";

    private static final Pattern CHANGED = Pattern.compile("(?m)^\\S+ +: ok=\\d+ +changed=(\\d+) ");

    private final Path environment;

    private AnsibleCore(Path environment) {
        this.environment = environment;
    }

    /** Installs the latest release, with which Rappel runs the tasks that it does not implement. */
    static AnsibleCore install() throws Exception {
        return install("python3", "ansible-core==" + VERSION, "ansible==15.1.0");
    }

    /** Installs a release of {@link AnsibleSeries#REFERENCE}. */
    static AnsibleCore installReference(String python) throws Exception {
        return install(python, "ansible-core==2.19.15", "ansible==12.3.0");
    }

    private static AnsibleCore install(String python, String core, String collections) throws Exception {
        Path environment = CacheDirectory.ofThisUser().root().resolve(core + "," + collections);
        Path complete = environment.resolve("installed");
        // Test classes in other JVMs may install it at the same time.
        try (var _ = InterprocessLock.hold(Path.of(environment + ".lock"))) {
            if (!Files.exists(complete)) {
                LocalCommand.of(python, "-m", "venv", "--clear", environment.toString())
                        .expect();
                LocalCommand.of(
                                environment.resolve("bin/pip").toString(),
                                "install",
                                "--quiet",
                                "--no-compile",
                                core,
                                collections)
                        .within(Duration.ofMinutes(10))
                        .expect();
                Files.createFile(complete);
            }
        }
        return new AnsibleCore(environment);
    }

    /** Returns the directory of its commands. */
    Path bin() {
        return environment.resolve("bin");
    }

    /** Runs a playbook on one host, and returns the number of tasks that reported a change. */
    int run(Path directory, String playbook, String host) throws Exception {
        LocalCommand.Result result = playbook(directory, List.of(playbook, "-i", "hosts.yml", "-l", host));
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        return Integer.parseInt(CHANGED.matcher(result.out())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    LocalCommand.Result playbook(Path directory, List<String> arguments) throws Exception {
        return LocalCommand.of(Stream.concat(
                                Stream.of(environment
                                        .resolve("bin/ansible-playbook")
                                        .toString()),
                                arguments.stream())
                        .toArray(String[]::new))
                .in(directory)
                .with("LC_ALL", "C.UTF-8")
                .with("ANSIBLE_HOME", directory.resolve("ansible-home").toString())
                // The usual directory would be too long for a socket's path.
                .with("ANSIBLE_SSH_CONTROL_PATH_DIR", System.getProperty("java.io.tmpdir"))
                .with("ANSIBLE_SSH_ARGS", "-o ControlMaster=auto -o ControlPersist=5s")
                .with("ANSIBLE_PIPELINING", "true")
                .within(Duration.ofMinutes(10))
                .run();
    }
}

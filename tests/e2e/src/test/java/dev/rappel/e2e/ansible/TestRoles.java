package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.commands.Site;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The roles that use every Ansible module, and the state that they leave on a host. */
final class TestRoles {
    private static final Path SOURCES = Path.of("src/test/resources/ansible");

    private TestRoles() {}

    /** Copies the roles to the site's directory, and installs what they need on the hosts. */
    static void install(Site site, List<String> hosts) throws Exception {
        LocalCommand.of("cp", "-r", SOURCES + "/.", site.directory().toString()).expect();
        Parallel.all(hosts, host -> script(site, host, "prepare.sh"));
    }

    static List<String> state(Site site, String host) {
        return script(site, host, "state.sh").lines().toList();
    }

    private static String script(Site site, String host, String name) {
        try {
            LocalCommand.Result result = site.host(host).exec(Files.readString(SOURCES.resolve(name)));
            assertThat(result.ok()).as(result.out() + result.err()).isTrue();
            return result.out();
        } catch (Exception e) {
            throw new IllegalStateException("cannot run " + name + " on " + host, e);
        }
    }
}

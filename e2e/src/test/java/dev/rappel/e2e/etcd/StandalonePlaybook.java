package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;

/** The plays of a shipped step between two minors as one file, for tests that change some of it. */
final class StandalonePlaybook {
    private StandalonePlaybook() {}

    static String of(String from, String to) throws IOException {
        return Files.readString(Command.PLAYBOOKS.resolve("etcd/change-version.yml"))
                .replace("{{etcd_from}}", from)
                .replace("{{etcd_to}}", to)
                .replace("{{etcd_way_back}}", "the rollback playbook")
                .replace("version(etcd_from)", "version('" + from + "')")
                .replace("version(etcd_to)", "version('" + to + "')");
    }

    static String replaced(String text, String what, String by) {
        assertThat(text).contains(what);
        return text.replace(what, by);
    }
}

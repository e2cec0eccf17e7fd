package dev.rappel.e2e.etcd;

import static dev.rappel.e2e.etcd.StandalonePlaybook.replaced;

import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The playbook that downgrades 3.5 to 3.4, and variants of it for a 3.4 that is too old. */
public final class Playbook34 {
    public static final Path SHIPPED = Command.PLAYBOOKS.resolve("etcd-downgrade-3.5-to-3.4.yml");
    public static final Path BACK = Command.PLAYBOOKS.resolve("etcd-back-to-3.5.yml");
    public static final EtcdVersion OLD = new EtcdVersion(3, 5, 37);

    /** The newest 3.4 that is always available. */
    public static final EtcdVersion TOO_OLD = new EtcdVersion(3, 4, 23);

    private static final String TASK = """
            - name: Translate the configuration
              etcd.config: {from: "{{etcd_from}}", to: "{{etcd_step_version}}"}

        """;

    private Playbook34() {}

    public static Release release(EtcdVersion version) throws Exception {
        return ReleaseStore.ofThisUser().get(version, ReleaseArch.current(), ProgressListener.NO_OP);
    }

    /** Returns the arguments that select this release, followed by {@code more}. */
    public static String[] to(Release release, String... more) {
        List<String> arguments = new ArrayList<>(
                List.of("-e", "etcd_archive=" + release.archive(), "-e", "etcd_target=" + release.version()));
        arguments.addAll(Arrays.asList(more));
        return arguments.toArray(String[]::new);
    }

    /** Omits the configuration task, whose required option does not exist before 3.4.31. */
    public static String withoutConfiguration() throws IOException {
        return replaced(StandalonePlaybook.of(SHIPPED), TASK, "");
    }

    /**
     * Like {@link #withoutConfiguration}, but host variables choose between replacing the binary
     * and only restarting. A command precedes the roll, so the start checks only warn in the plan.
     */
    public static String turnByTurn() throws IOException {
        String text = replaced(withoutConfiguration(), """
                - name: Replace the binary
                  etcd.binary:
                    version: "{{etcd_step_version}}"
                    archive: "{{etcd_archive}}"
                    image_archive: "{{etcd_image_archive}}"
            """, """
                - name: Replace the binary
                  etcd.binary:
                    version: "{{etcd_step_version}}"
                    archive: "{{etcd_archive}}"
                    image_archive: "{{etcd_image_archive}}"
                  when: turn == "replace"
            """);
        String findLeader = "    - name: Find the leader\n";
        text = replaced(text, findLeader, "    - command: touch /run/before-roll\n\n" + findLeader);
        String always = "always: \"{{restart_anyway}}\"";
        text = StandalonePlaybook.inlined(text, "transfer-leadership.yml");
        text = replaced(text, "read_only: true\n", "read_only: true\n        " + always + "\n");
        return replaced(text, "etcd.start: {", "etcd.start: {" + always + ", ");
    }
}

package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import java.util.List;
import java.util.stream.Stream;

/** A lab whose members get the oddities of {@code oddities.sh}, and are examined without Rappel. */
public record OddCluster(TestRoll roll) implements AutoCloseable {
    private static final String SCRIPT = ShellResource.text(OddCluster.class, "oddities.sh");

    public static OddCluster up(String name, ClusterSpec spec, boolean withNextVersion) throws Exception {
        LabSpec lab = LabSpec.of(LabName.of(name), HostOptions.standard(), spec);
        return new OddCluster(TestSite.up(withNextVersion ? lab.next(TestSite.NEW) : lab));
    }

    /** Calls a function of the script, and returns its output. */
    public String on(String host, String... call) throws Exception {
        LocalCommand.Result result = roll.host(host).exec(SCRIPT, call);
        assertThat(result.ok())
                .as("%s on %s: %s%s", List.of(call), host, result.out(), result.err())
                .isTrue();
        return result.out().strip();
    }

    public void onEach(String... call) throws Exception {
        for (String host : roll.hosts()) {
            var _ = on(host, call);
        }
    }

    public void put(String key) throws Exception {
        var _ = on("etcd1", "retry", "ctl", "put", "key/" + key, "yes");
    }

    /** Takes a backup, and returns the variable that names it. */
    public String backUp() throws Exception {
        var _ = Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-backup.yml"));
        return "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory());
    }

    /** Gives each member a second address or, as its certificate names only the first, another port. */
    public void moveMembers() throws Exception {
        for (LabMember member : roll.cluster().members()) {
            int dot = member.address().lastIndexOf('.') + 1;
            String second = member.address().substring(0, dot)
                    + (Integer.parseInt(member.address().substring(dot)) + 100);
            String url = member.peerUrl().startsWith("https")
                    ? member.peerUrl().replace(":2380", ":2390")
                    : member.peerUrl().replace(member.address(), second);
            var _ = on(member.name(), "move", member.peerUrl(), url);
        }
    }

    /** Asserts that these hosts form a healthy cluster with exactly these keys. */
    public void assertServes(List<String> hosts, String... keys) throws Exception {
        String expected = "voters: %1$d of %1$d\nalarms: 0\nkeys: key/%2$s"
                .formatted(
                        hosts.size(),
                        String.join(" key/", Stream.of(keys).sorted().toList()));
        for (String host : hosts) {
            assertThat(on(host, "examine")).as(host).isEqualTo(expected);
        }
    }

    @Override
    public void close() throws Failure {
        try {
            roll.site().down();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

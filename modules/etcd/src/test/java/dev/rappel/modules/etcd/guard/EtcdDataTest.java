package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.command.DataChanges;
import dev.rappel.engine.command.ResetFinder;
import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.module.MemberData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that count as a reset of a stopped member. */
final class EtcdDataTest {
    private static final MemberData DATA = EtcdData.of(List.of("/var/lib/etcd"), Optional.of("/wal"));

    private static Optional<MemberData.Reset> reset(String script) {
        return new ResetFinder(DATA)
                .find(
                        DataChanges.of(List.of(UserCommand.ofScript(script, "", Map.of())), DATA.variables()),
                        true,
                        List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCDCTL_API=3 etcdctl --endpoints=x snapshot restore s.db",
                "sudo -u etcd /opt/etcdutl snapshot restore s.db",
                "docker run --rm etcd sh -c 'etcdutl snapshot restore s.db'",
                "cp s.db /var/lib/etcd/member/snap/db",
                "cp -a /backup/member /var/lib/etcd",
                "cp -a /backup/etcd /var/lib/",
                "rsync -a /backup/ /var/lib/etcd/",
                "tar xzf b.tgz -C /var/lib/etcd"
            })
    void restores(String script) {
        assertThat(reset(script)).contains(MemberData.Reset.RESTORE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeout 5 etcd --force-new-cluster",
                "ETCD_FORCE_NEW_CLUSTER=true etcd",
                "k3s server --cluster-reset",
                "echo 'force-new-cluster: true' >>/etc/etcd.yml",
                "sed -i 's/^ExecStart=.*/& --force-new-cluster/' etcd.service",
                "sed -i '/- etcd$/a\\    - --force-new-cluster' etcd.yaml",
                "cat >>/etc/default/etcd <<E\nETCD_FORCE_NEW_CLUSTER=\"true\"\nE\n"
            })
    void forces_a_new_cluster(String script) {
        assertThat(reset(script)).contains(MemberData.Reset.NEW_CLUSTER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rm -rf /var/lib/etcd",
                "sudo /bin/rm -rf /var/lib/etcd/*",
                "rm /var/lib/etcd/member/wal/0-1.wal",
                "rm -r /wal/",
                "mv /var/lib/etcd/member /var/lib/etcd/member.old",
                "cd /var/lib && mv etcd etcd.$(date +%s)",
                "d=/var/lib/etcd; rm -r \"${d:?}\"/member",
                "rm -r $ETCD_DATA_DIR",
                "rm -r $(data_dir)/member",
                "find /var/lib/etcd -mindepth 1 -delete",
                "find /var/lib/etcd -name '*.wal' -exec rm {} +"
            })
    void deletes(String script) {
        assertThat(reset(script)).contains(MemberData.Reset.DELETION);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdutl defrag --data-dir /var/lib/etcd",
                "etcdutl snapshot status s.db",
                "cp -a /var/lib/etcd /backup",
                "tar czf b.tgz -C /var/lib/etcd .",
                "tar xzf etcd.tgz -C /",
                "cp ca.pem /var/lib/etcd/",
                "rm -rf /var/lib/etcd.old /tmp/* $work $work/*",
                "rm /var/lib/etcd/member/wal/*.tmp",
                "find /var/lib/etcd -name '*.broken' -delete",
                "chown -R etcd /var/lib/etcd",
                "echo do not rm /var/lib/etcd or snapshot restore",
                "grep -e --force-new-cluster etcd.service",
                "sed -i 's/ --force-new-cluster//' etcd.service",
                "sed -i '/--force-new-cluster/d' etcd.yaml",
                "echo ETCD_FORCE_NEW_CLUSTER=false",
                "etcd --force-new-cluster=false",
                "echo '# force-new-cluster: true'"
            })
    void keeps_the_data(String script) {
        assertThat(reset(script)).isEmpty();
    }
}

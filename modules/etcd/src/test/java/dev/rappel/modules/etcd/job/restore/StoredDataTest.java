package dev.rappel.modules.etcd.job.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Script;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class StoredDataTest {
    /** The beginning of a segment that etcd 3.7.1 wrote. */
    private static final String WAL_HEAD =
            "BAAAAAAAAIQIBBAAAAAAAB8AAAAAAACBCAEQzq+YgwoaFQjoio6UpZ3FiewBELCz9Yiv0v6wfwANAAAA";

    @TempDir
    Path dataDir;

    @Test
    void the_ids_are_read_from_the_wal_even_if_the_database_is_damaged() throws Exception {
        write("member/wal/0-0.wal", Base64.getDecoder().decode(WAL_HEAD));
        write("member/snap/db", new byte[8192]);

        StoredData data = read();

        assertThat(data.cluster()).contains("7f61fa92f11d59b0");
        assertThat(data.member()).contains(-1435780859561802392L);
        assertThat(data.backend()).isEmpty();
    }

    @Test
    void replaced_data_and_the_record_of_a_restore_name_the_ancestors() throws Exception {
        write("member.before-20261224T013028Z/wal/0-0.wal", Base64.getDecoder().decode(WAL_HEAD));
        write("member/restored-from", "c1 c2\n".getBytes(StandardCharsets.US_ASCII));
        write("member/wal/0-0.wal", new byte[] {-1, -1, -1, -1, -1, -1, -1, -1, -1});

        StoredData data = read();

        assertThat(data.cluster()).isEmpty();
        assertThat(data.replaced()).containsExactly("7f61fa92f11d59b0");
        assertThat(data.origins()).containsExactlyInAnyOrder("c1", "c2");
    }

    @Test
    void a_cluster_that_only_supplied_the_snapshot_may_keep_serving() throws Exception {
        write("member/restored-from", "c1 c2\n".getBytes(StandardCharsets.US_ASCII));
        write("member/restored-over", "c1\n".getBytes(StandardCharsets.US_ASCII));
        List<MemberToRestore> hosts = List.of(RestoreFixtures.host("a", read()));
        ExcludedMember other = ExcludedMember.of(hosts, "a=http://a:2380", List.of(), Map.of("z", "z"))
                .getFirst();

        assertThat(ExcludedMemberTest.serving(other, 0xc2, "z").problem(hosts)).isEmpty();
        assertThat(ExcludedMemberTest.serving(other, 0xc1, "z").problem(hosts)).isPresent();
        assertThat(new ClusterLineage(hosts).originOf(RestoreFixtures.snapshotOf("c2")))
                .isEqualTo(ClusterLineage.Origin.OWN);
    }

    private void write(String name, byte[] bytes) throws IOException {
        Files.createDirectories(dataDir.resolve(name).getParent());
        Files.write(dataDir.resolve(name), bytes);
    }

    private StoredData read() throws Exception {
        LocalHost host = new LocalHost();
        Script look = ScriptFactory.reading(
                SafetyQuery.withFunctions(ScriptFactory.text(StoredData.class, "look.sh")), dataDir.toString(), "", "");
        return StoredData.read(host, dataDir.toString(), ScriptFactory.parseOutput(host.run(look), "no answer"));
    }
}

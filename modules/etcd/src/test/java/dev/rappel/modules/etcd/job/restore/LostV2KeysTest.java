package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("shell")
final class LostV2KeysTest {
    @TempDir
    private Path data;

    @Test
    void v2_keys_on_a_host_are_a_hazard() throws Exception {
        assertOpenUntilAccepted(hazards("3.5.33", "/1/coreos.com"), "etcd-restore-loses-v2-keys");
    }

    @ParameterizedTest
    @CsvSource({"3.5.33, /0/members", "3.6.14, /1/coreos.com"})
    void the_member_list_is_none_nor_is_a_version_without_a_v2_store(String version, String key) throws Exception {
        assertThat(hazards(version, key)).isEmpty();
    }

    /** @param key the only one in the member's raft snapshot */
    private List<Hazard> hazards(String version, String key) throws Exception {
        Files.createDirectories(data.resolve("member/wal"));
        Files.writeString(
                Files.createDirectories(data.resolve("member/snap")).resolve("0000000000000002-0000000000000200.snap"),
                "\"Path\":\"" + key + "\"");
        HostAccess host = new LocalHost();
        MemberToRestore member = new MemberToRestore(
                host.name(),
                TestMember.of(
                        TestMember.unit("[Service]\nExecStart=/usr/bin/etcd --data-dir " + data + "\n"),
                        "binary etcd 00 " + version + " - /usr/bin/etcd"),
                Map.of("data", "yes"),
                RestoreFixtures.data("c1", Set.of(), 7));
        RestoredCluster cluster = RestoredCluster.of(
                RestoreFixtures.snapshotOf("c1"), List.of(member), false, false, RestoreFixtures.NOW);
        return LostV2Keys.of(List.of(host), cluster).hazards();
    }
}

package dev.rappel.lab.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.shards.Seed;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real releases, and what makes them where no download is to be had. */
@Tag("lab")
final class ReleaseIT {
    @TempDir
    Path temp;

    @Test
    void this_users_store_has_an_etcd_that_runs() throws Exception {
        Release release =
                ReleaseStore.ofThisUser().get(new EtcdVersion(3, 7, 5), ReleaseArch.current(), ProgressListener.NO_OP);

        assertThat(versionOf(release.etcd())).contains("etcd Version: 3.7.5");
        assertThat(LocalCommand.of(release.etcdctl().toString(), "version")
                        .expect()
                        .out())
                .contains("etcdctl version: 3.7.5");
        assertThat(LocalCommand.of(release.etcdutl().orElseThrow().toString(), "version")
                        .expect()
                        .out())
                .contains("etcdutl version: 3.7.5");
    }

    @Test
    void debians_etcd_runs_without_being_installed() throws Exception {
        Optional<Release> release = withoutDownloads(temp)
                .obtain(DebianReleaseSource.VERSION, ReleaseArch.current(), ProgressListener.NO_OP);
        assumeTrue(release.isPresent(), "apt has no etcd-server 3.4.23 here (Debian 12 has)");

        assertThat(release.get().origin().toString()).startsWith("repacked from Debian's");
        assertThat(release.get().official()).isFalse();
        assertThat(release.get().etcdutl()).isEmpty();
        assertThat(versionOf(release.get().etcd())).contains("etcd Version: 3.4.23");
    }

    static List<EtcdVersion> pinned() {
        return Seed.sample(1, GoReleaseSource.PINNED);
    }

    @ParameterizedTest
    @MethodSource("pinned")
    @Tag("slow")
    void a_build_from_go_modules_runs_and_has_the_same_bytes_each_time(EtcdVersion version, @TempDir Path second)
            throws Exception {
        Release built = withoutDownloads(temp).get(version, ReleaseArch.current(), ProgressListener.NO_OP);

        assertThat(built.origin().kind()).isEqualTo(ArchiveOrigin.Kind.BUILT);
        assertThat(versionOf(built.etcd())).contains("etcd Version: " + version);
        // A build from another day says more, if this user has one.
        Optional<Release> earlier = ReleaseStore.ofThisUser()
                .find(version, ReleaseArch.current())
                .filter(release -> release.origin().equals(built.origin()));
        Release other = earlier.isPresent()
                ? earlier.get()
                : withoutDownloads(second).get(version, ReleaseArch.current(), ProgressListener.NO_OP);
        assertThat(built.sha256()).isEqualTo(other.sha256());
    }

    private static ReleaseStore withoutDownloads(Path directory) {
        return new ReleaseStore(directory, Map.of(), StoreFixture.NOWHERE, ReleaseTimeouts.defaults());
    }

    private static String versionOf(Path etcd) throws Failure, InterruptedException {
        return LocalCommand.of(etcd.toString(), "--version").expect().out();
    }
}

package dev.rappel.modules.etcd.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("shell")
final class DatabasePrefetchTest {
    private static final long LARGE = 1L << 30;

    @TempDir
    Path directory;

    /** Replaces the query for the member's options, and records the exit status of every other script. */
    private static final class Member extends LocalHost {
        private final Script options;
        private final List<Integer> statuses = new ArrayList<>();

        Member(Script options) {
            this.options = options;
        }

        @Override
        public ScriptResult run(Script script) throws InterruptedException {
            if (script.impact() instanceof Script.Impact.Shared) {
                return super.run(options);
            }
            ScriptResult result = super.run(script);
            statuses.add(result.status());
            return result;
        }
    }

    @Test
    void a_large_database_is_read_from_the_running_members_data_directory() throws Exception {
        Path data = directory.resolve("it's $data");
        Files.writeString(Files.createDirectories(data.resolve("member/snap")).resolve("db"), "pages");
        Member member = new Member(ScriptFactory.reading(
                "printf '%s\\n' 'pid 1' 'cwd /' 'cmdline etcd' \"$1\"", "cmdline --data-dir=" + data));

        prefetch(member, LARGE);

        assertThat(member.statuses).containsExactly(0);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1, 0",
        "900000000 200000000 4096, 3, 0",
        "900000000 900000000 800000000 700000000, 4, 700000000",
        "unknown, 1, 0"
    })
    void it_is_read_until_a_pass_finds_it_cached(String fetched, int passes, long uncached) throws Exception {
        Iterator<String> counts = List.of(fetched.split(" ")).iterator();
        LocalHost host = new LocalHost() {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                return script.impact() instanceof Script.Impact.Shared
                        ? new ScriptResult(0, "pid 1\ncwd /\ncmdline etcd\ncmdline --data-dir=/data\n", "")
                        : super.run(ScriptFactory.reading("echo \"$1\"", counts.next()));
            }
        };

        assertThat(prefetch(host, LARGE)).isEqualTo(uncached);
        assertThat(host.scripts()).hasSize(passes);
    }

    @Test
    void a_small_database_costs_no_round_trip() throws Exception {
        LocalHost host = new LocalHost();

        prefetch(host, 1 << 20);

        assertThat(host.scripts()).isEmpty();
    }

    @Test
    void a_member_whose_options_cannot_be_read_is_skipped_without_an_error() throws Exception {
        Member member = new Member(ScriptFactory.reading("exit 4"));

        prefetch(member, LARGE);

        assertThat(member.scripts()).containsOnly(member.options);
        assertThat(member.statuses).isEmpty();
    }

    private static long prefetch(LocalHost host, long bytes) throws InterruptedException {
        return DatabasePrefetch.run(host, MemberAccess.DEFAULTS, bytes, Duration.ofMinutes(1));
    }
}

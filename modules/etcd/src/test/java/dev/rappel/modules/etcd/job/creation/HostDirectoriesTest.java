package dev.rappel.modules.etcd.job.creation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import dev.rappel.modules.etcd.member.start.PathFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostDirectoriesTest {
    private static final String WAL = "path drwx------ etcd etcd /mnt/nvme/wal;";

    /** The given facts take precedence over those of a host with an empty /mnt/nvme. */
    private static HostDirectories host(String facts) {
        String base = Stream.of(
                        "/ /etc /etc/systemd /etc/systemd/system /var /var/lib /opt /mnt /mnt/nvme".split(" ", -1))
                .map("\npath drwxr-xr-x root root "::concat)
                .collect(Collectors.joining());
        String lines = facts.replace(';', '\n') + base;
        return new HostDirectories(
                new NewMemberSettings(
                        false,
                        Path.of("unused"),
                        Optional.of(Map.of("wal-dir", "/mnt/nvme/wal")),
                        2379,
                        2380,
                        new MemberLayout("/opt/etcd/bin", "/etc/etcd"),
                        new AddressSettings(Optional.empty(), Optional.empty(), Optional.empty())),
                PathFacts.parse(
                        lines.replaceAll("(?m)^path (.*) (\\S+)$", "path:$2 $1").replaceAll("(?m)^(\\S+) ", "$1\t")),
                KeywordLines.parse(lines));
    }

    @Test
    void lists_each_directory_that_it_changes() {
        HostDirectories host = host("entry:/mnt/nvme lost+found");
        assertThat(host.problem(List.of())).isEmpty();
        assertThat(host.acts())
                .map(Act::subject)
                .containsExactly(
                        "user etcd",
                        "/etc/etcd",
                        "/mnt/nvme",
                        "/mnt/nvme/wal",
                        "/opt/etcd",
                        "/opt/etcd/bin",
                        "/var/lib/etcd");
        assertThat(host("path drwxr-xr-x etcd etcd /mnt/nvme;entry:/mnt/nvme app")
                        .acts())
                .map(Act::subject)
                .doesNotContain("/mnt/nvme");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "entry:/mnt/nvme app | /mnt/nvme holds other files",
                "path drwxr-xr-x root root /var/lib/etcd;entry:/var/lib/etcd a | /var/lib/etcd holds other files",
                WAL + "entry:/mnt/nvme/wal notes | would delete /mnt/nvme/wal/notes",
                WAL + "mount:/mnt/nvme/wal 999999999 rw /mnt/nvme/wal | mount point",
                WAL + "real:/mnt/nvme/wal /srv/wal | symbolic link",
                "readonly /opt | /opt is read-only",
                "path l--------- root root /var/lib/etcd | dangling link",
                "missing useradd | cannot be created without useradd",
                "readonly /etc | user etcd cannot be created",
                "mount:/opt 999 rw,noexec /opt | noexec",
                "mount:/var/lib 999 rw /var | free at /var/lib/etcd",
                "real:/opt /home/opt | hidden",
                "path -rw-r--r-- root root /opt/etcd | not a directory",
                "path drwxr-x--- root root /mnt | cannot enter /mnt"
            })
    void refuses(String facts, String expected) {
        Upload binary =
                new Upload(FileContent.Inline.of(new Value.Text("x")), "/opt/etcd/bin/etcd", "755", Optional.empty());
        assertThat(host(facts).problem(List.of(binary)).orElseThrow().what()).contains(expected);
    }

    @Test
    void checks_the_files_that_options_name() {
        HostDirectories host = host("groups etcd ssl;path -rw-r----- root ssl /etc/a;path -rw------- root ssl /etc/b");
        assertThat(host.accessProblem("/etc/a", false)).isEmpty();
        assertThat(host.accessProblem("/etc/b", false)).isPresent();
        assertThat(host.accessProblem("/etc/c", false)).isPresent();
        assertThat(host.accessProblem("/var/etcd.log", true)).isPresent();
        assertThat(host.accessProblem("/var/lib/etcd/etcd.log", true)).isEmpty();
    }
}

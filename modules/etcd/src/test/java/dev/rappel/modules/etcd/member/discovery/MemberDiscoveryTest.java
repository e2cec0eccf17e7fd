package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Script;
import dev.rappel.modules.etcd.UnitHere;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The discovery of a member, asked of a real process. */
@Tag("shell")
final class MemberDiscoveryTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final MinorVersion MINOR = new MinorVersion(3, 6);

    @TempDir
    private Path temporary;

    private Path directory;
    private Path unit;

    @BeforeEach
    void files() throws IOException {
        directory = temporary.toRealPath();
        unit = directory.resolve("etcd.service");
        Files.createDirectories(directory.resolve("data/member/snap"));
    }

    @Test
    void the_data_of_a_running_member_is_where_its_process_keeps_it() throws Exception {
        written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd --data-dir=${DATA_DIR}\n");
        try (UnitHere host = new UnitHere(directory, Map.of(), "--data-dir=data")) {
            assertThat(dataOf(asked(host))).isEqualTo(directory + "/data");
        }
    }

    @Test
    void a_shell_around_a_member_may_have_told_it_where_its_data_is() throws Exception {
        written(unit, "[Service]\nExecStart=/usr/local/bin/start-etcd\n");
        Map<String, String> exported = Map.of("ETCD_DATA_DIR", directory + "/data");
        try (UnitHere host = new UnitHere(directory, exported, "--name", "one")) {
            assertThat(dataOf(asked(host))).isEqualTo(directory + "/data");
        }
    }

    @Test
    void without_a_word_of_it_the_data_is_in_a_folder_that_has_the_members_name() throws Exception {
        written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd --name one\n");
        Files.createDirectories(directory.resolve("one.etcd"));
        Files.createDirectories(directory.resolve("two.etcd"));
        try (UnitHere host = new UnitHere(directory, Map.of(), "--name", "one")) {
            assertThat(dataOf(asked(host))).isEqualTo(directory + "/one.etcd");
        }
    }

    @Test
    void a_script_that_is_called_etcdctl_is_no_program_to_be_replaced() throws Exception {
        written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd\n");
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            written(directory.resolve("bin/etcdctl"), "#!/bin/sh\nexec /opt/etcdctl --cacert x \"$@\"\n");
            Files.copy(directory.resolve("bin/etcd"), directory.resolve("bin/etcdutl"));
            assertThat(asked(host).binaries()).containsOnlyKeys("etcd", "etcdutl");
        }
    }

    @Test
    void a_program_is_at_home_where_the_links_above_it_lead_and_a_link_nowhere() throws Exception {
        Files.createSymbolicLink(directory.resolve("current"), Path.of("bin"));
        Files.createSymbolicLink(directory.resolve("etcd"), Path.of("bin/etcd"));
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.reportProgress("LoadState=loaded", "ExecStart={ path=" + directory + "/current/etcd }");
            assertThat(answer(host).binaries().values())
                    .extracting(Binary::path)
                    .containsExactly(directory + "/current/etcd");
            assertThat(answer(host)
                            .hostInstallation()
                            .orElseThrow()
                            .directories()
                            .real())
                    .contains(directory + "/bin");
            host.reportProgress("LoadState=loaded", "ExecStart={ path=" + directory + "/etcd }");
            assertThat(answer(host)
                            .hostInstallation()
                            .orElseThrow()
                            .directories()
                            .real())
                    .isEmpty();
        }
    }

    @Test
    void a_program_beside_a_wrapper_whose_name_begins_like_it_is_not_the_members() throws Exception {
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            Path beside = Files.createDirectory(directory.resolve("local"));
            Files.copy(directory.resolve("bin/etcd"), beside.resolve("etcd"));
            host.starts(beside.resolve("etcd_start"));
            assertThat(answer(host).binaries().values())
                    .extracting(Binary::path)
                    .containsExactly(directory + "/bin/etcd");
        }
    }

    @Test
    void what_a_wrapper_has_started_is_the_members_program_whatever_it_is_called() throws Exception {
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            Path program = Files.move(directory.resolve("bin/etcd"), directory.resolve("etcd_server"));
            host.starts(directory.resolve("start"));
            assertThat(answer(host).binaries().values())
                    .extracting(Binary::path)
                    .containsExactly(program.toString());
        }
    }

    @Test
    void where_programs_lie_ready_is_looked_at_itself_and_not_what_is_above_it() throws Exception {
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            assertThat(answer(host)
                            .hostInstallation()
                            .orElseThrow()
                            .directories()
                            .freeBytes()
                            .keySet())
                    .anyMatch(f -> "/var/lib/rappel/etcd".startsWith(f))
                    .allMatch(f -> !f.equals("/var/lib") || !Files.exists(Path.of(f, "rappel")));
        }
    }

    @Test
    void files_that_are_named_by_links_are_known_where_they_lie() throws Exception {
        Path environment = directory.resolve("real.env");
        written(environment, "ETCD_CONFIG_FILE=" + directory + "/etcd.yml\n");
        written(directory.resolve("real.yml"), "name: one\n");
        Files.createSymbolicLink(directory.resolve("etcd.env"), environment);
        Files.createSymbolicLink(directory.resolve("etcd.yml"), Path.of("real.yml"));
        written(unit, "[Service]\nEnvironmentFile=" + directory + "/etcd.env\nExecStart=/bin/etcd\n");
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            // Without the last letter, as systemd 219 says it.
            host.reportProgress(
                    "LoadState=loaded",
                    "FragmentPath=" + unit,
                    "EnvironmentFile=" + directory + "/etcd.env (ignore_errors=no)");
            Member member = answer(host);
            assertThat(member.config(MINOR).configFile()).contains(directory + "/real.yml");
            assertThat(member.config(MINOR).value("name")).contains("one");
            assertThat(member.config(MINOR).source().environmentFiles())
                    .singleElement()
                    .satisfies(f -> assertThat(f.path()).isEqualTo(environment.toString()));
        }
    }

    @Test
    void what_a_stopped_member_of_a_template_is_told_is_found() throws Exception {
        Path template = directory.resolve("etcd@.service");
        written(template, "[Service]\nExecStart=/bin/etcd --config-file " + directory + "/%i.yml\n");
        written(directory.resolve("a.yml"), "data-dir: " + directory + "/data\n");
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.reportProgress(
                    "Id=etcd@a.service",
                    "LoadState=loaded",
                    "FragmentPath=" + template,
                    "ExecStart={ argv[]=/bin/etcd --config-file " + directory + "/a.yml ; pid=0 }");
            assertThat(answer(host).config(MINOR).parseError()).isEmpty();
            assertThat(dataOf(answer(host))).isEqualTo(directory + "/data");
        }
    }

    @Test
    void a_member_that_was_started_before_its_authority_was_renewed_runs_what_is_old() throws Exception {
        Path authority = directory.resolve("peer-ca.pem");
        Path certificate = directory.resolve("peer.pem");
        for (Path file : new Path[] {authority, certificate}) {
            written(file, "-----BEGIN CERTIFICATE-----\n");
            UnitHere.old(file);
        }
        String flags = " --peer-trusted-ca-file=" + authority + " --peer-cert-file=" + certificate;
        written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd" + flags + "\n");
        UnitHere.old(unit);
        try (UnitHere host = new UnitHere(directory, Map.of(), flags.strip().split(" "))) {
            assertThat(asked(host).runsOldConfig()).isFalse();
            written(certificate, "-----BEGIN CERTIFICATE-----\nnew\n");
            assertThat(asked(host).runsOldConfig()).isFalse();
            written(authority, "-----BEGIN CERTIFICATE-----\nnew\n");
            assertThat(asked(host).runsOldConfig()).isTrue();
        }
    }

    @Test
    void a_file_that_was_brought_with_its_old_time_is_new_all_the_same() throws Exception {
        Path environment = directory.resolve("etcd.env");
        written(environment, "A=b\n");
        written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd\n");
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            String named = "EnvironmentFiles=" + environment + " (ignore_errors=no)";
            host.reportProgress("LoadState=loaded", "FragmentPath=" + unit, named);
            assertThat(answer(host).runsOldConfig()).isFalse();
            written(environment, "A=c\n");
            UnitHere.old(environment);
            assertThat(answer(host).newer()).containsExactly(environment.toString());
        }
    }

    /** In LXC systemd counts from the host's boot, and /proc/uptime from the container's. */
    @Test
    void a_changed_file_is_seen_also_where_systemd_has_another_clock() throws Exception {
        written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd\n");
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            assertThat(asked(host).runsOldConfig()).isFalse();
            Path shown = directory.resolve("show");
            String other = Files.readString(shown).replaceAll("Monotonic=", "Monotonic=9999");
            written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd --debug\n");
            written(shown, other);
            assertThat(answer(host).runsOldConfig()).isTrue();
        }
    }

    @Test
    void a_script_that_starts_etcd_and_what_it_reads_count_as_its_configuration() throws Exception {
        Path script = directory.resolve("start-etcd");
        Path read = directory.resolve("etcd.rc");
        written(read, "NAME=one\n");
        Path searched = directory.resolve("etcd.env");
        written(searched, "ETCD_DEBUG=true\n");
        written(script, """
            #!/bin/sh
            # . /not/this
            . %s
            export $(grep -v '^#' %s | xargs)
            exec bin/etcd --name $NAME
            """.formatted(read, searched));
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.starts(script);
            assertThat(answer(host).scripts())
                    .containsExactlyInAnyOrder(script.toString(), read.toString(), searched.toString());
            assertThat(answer(host).runsOldConfig()).isFalse();
            written(read, "NAME=two\n");
            assertThat(answer(host).newer()).containsExactly(read.toString());
        }
    }

    @Test
    void a_script_may_have_the_name_of_the_program_that_it_starts() throws Exception {
        Path script = Files.createDirectory(directory.resolve("sbin")).resolve("etcd");
        written(script, "#!/bin/sh\nexec bin/etcd --data-dir=data \"$@\"\n");
        written(unit, "[Service]\nExecStart=" + script + " --name=one\n");
        try (UnitHere host = new UnitHere(directory, Map.of(), "--data-dir=data", "--name=one")) {
            host.starts(script);
            String[] told = {"LoadState=loaded", "ActiveState=active", "FragmentPath=" + unit};
            host.reportProgress(told);
            Member member = answer(host);
            assertThat(member.config(MINOR).value("data-dir")).contains("data");
            assertThat(dataOf(member)).isEqualTo(directory + "/data");
            host.process().destroyForcibly().waitFor();
            assertThat(answer(host).config(MINOR).parseError())
                    .hasValueSatisfying(why -> assertThat(why).contains("while it is running"));
        }
    }

    @Test
    void the_program_of_a_member_that_is_down_is_found_in_the_script_that_starts_it() throws Exception {
        Path script = directory.resolve("start-etcd");
        written(script, """
            #!/bin/sh
            # formerly /old/etcd
            . /etc/default/etcd
            exec %1$s/bin/etcd --data-dir=%1$s/data
            """.formatted(directory));
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.starts(script);
            host.process().destroyForcibly().waitFor();
            Member member = answer(host);
            assertThat(member.process()).isEmpty();
            assertThat(member.binaries().get("etcd")).extracting(Binary::path).isEqualTo(directory + "/bin/etcd");
        }
    }

    @Test
    void the_link_by_which_versions_are_switched_is_found_behind_another_one() throws Exception {
        Path version = Files.createDirectory(directory.resolve("v3.7.1"));
        Files.createSymbolicLink(directory.resolve("current"), Path.of("v3.7.1"));
        Files.createSymbolicLink(directory.resolve("etcd"), directory.resolve("current/etcd"));
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            Files.copy(directory.resolve("bin/etcd"), version.resolve("etcd"));
            host.starts(directory.resolve("etcd"));
            BinaryVersionCache digests = BinaryVersionCache.none();
            MemberDiscovery discovery = new MemberDiscovery(digests);
            // The program is a shell here, which does not say that it is etcd 3.7.1.
            String key = "stat -L -c \"$(cat /etc/machine-id):%d:%i:%s:%.9Y\" " + version + "/etcd";
            digests.put(host.run(Script.of(key, SOON)).out().strip(), "00", "3.7.1");
            Member member = discovery.answer("etcd", host.run(discovery.query("etcd")));
            assertThat(member.binaries().get("etcd"))
                    .extracting(Binary::link)
                    .isEqualTo(Optional.of(
                            new VersionLink(directory.resolve("current").toString(), "v3.7.1")));
        }
    }

    /**
     * Until it is told to look, systemd does not know that the folder of the first one is there.
     */
    @Test
    void the_first_drop_in_counts_although_systemd_has_not_read_it() throws Exception {
        written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd\nEnvironment=ETCD_NAME=a\n");
        UnitHere.old(unit);
        try (UnitHere host = new UnitHere(directory, Map.of("ETCD_NAME", "a"))) {
            String[] told = {"Id=../../.." + unit, "LoadState=loaded", "NeedDaemonReload=no", "FragmentPath=" + unit};
            host.reportProgress(told);
            assertThat(answer(host).runsOldConfig()).isFalse();
            Path environment = directory.resolve("etcd.env");
            written(environment, "ETCD_DATA_DIR=/d\n");
            Path dropIns = Files.createDirectory(directory.resolve("etcd.service.d"));
            written(
                    dropIns.resolve("override.conf"),
                    "[Service]\nEnvironment=ETCD_NAME=b\nEnvironmentFile=-" + environment + "\n");
            Member member = answer(host);
            assertThat(member.runsOldConfig()).isTrue();
            assertThat(member.config(MINOR).value("name")).contains("b");
            assertThat(member.config(MINOR).value("data-dir")).contains("/d");
        }
    }

    /** systemd tells of drop-ins by the place where their folder really is. */
    @Test
    void drop_ins_below_a_link_have_been_read() throws Exception {
        written(unit, "[Service]\nExecStart=" + directory + "/bin/etcd\n");
        Path dropIns = Files.createDirectory(directory.resolve("kept"));
        Path dropIn = dropIns.resolve("a.conf");
        written(dropIn, "[Service]\nEnvironment=ETCD_NAME=a\n");
        UnitHere.old(unit);
        UnitHere.old(dropIn);
        Files.createSymbolicLink(directory.resolve("etcd.service.d"), dropIns);
        try (UnitHere host = new UnitHere(directory, Map.of("ETCD_NAME", "a"))) {
            host.reportProgress(
                    "Id=../../.." + unit,
                    "LoadState=loaded",
                    "NeedDaemonReload=no",
                    "FragmentPath=" + unit,
                    "DropInPaths=" + dropIn);
            assertThat(answer(host).runsOldConfig()).isFalse();
        }
    }

    @Test
    void drop_ins_may_have_been_deleted_where_their_folder_is_newer_than_the_process() throws Exception {
        Path dropIns = Files.createDirectory(directory.resolve("etcd.service.d"));
        UnitHere.old(dropIns);
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            // Its drop-ins are looked for below /etc/systemd/system.
            host.reportProgress("Id=../../.." + directory + "/etcd.service", "LoadState=loaded");
            assertThat(answer(host).process().orElseThrow().common()).isEmpty();
            Files.delete(Files.createFile(dropIns.resolve("x.conf")));
            assertThat(answer(host).process().orElseThrow().common()).isPresent();
        }
    }

    private static void written(Path file, String text) throws IOException {
        Files.writeString(file, text);
    }

    private static String dataOf(Member member) {
        return member.dataDirectory(member.config(MINOR))
                .map(DataDirectory::path)
                .orElse("not found");
    }

    private Member asked(UnitHere host) throws Exception {
        host.reportProgress("LoadState=loaded", "ActiveState=active", "SubState=running", "FragmentPath=" + unit);
        return answer(host);
    }

    private static Member answer(UnitHere host) throws Exception {
        MemberDiscovery discovery = new MemberDiscovery(BinaryVersionCache.none());
        return discovery.answer("etcd", host.run(discovery.askNow("etcd")));
    }
}

package dev.rappel.modules.etcd.member.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.UnitHere;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.TestCa;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files and places that a member needs when it is started again. */
@Tag("shell")
final class HostFilesTest {
    /** Only root may set groups. Any other user already has the IDs of the member, which it has started. */
    private static final String SETPRIV = """
        [ "$(id -u)" = 0 ] || setpriv() { shift 3; "$@"; }
        """;

    @Test
    void a_key_that_is_closed_to_the_member_and_a_certificate_that_ran_out_are_told(@TempDir Path temporary)
            throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "the test needs root");
        Path directory = temporary.toRealPath();
        Files.writeString(directory.resolve("peer.pem"), old().certificate());
        assertThat(findings(directory, " --peer-cert-file=peer.pem --peer-key-file=peer.key"))
                .satisfiesExactly(
                        key -> assertThat(key).contains("peer.key cannot be read"),
                        date -> assertThat(date).contains("peer.pem expired on"));
    }

    @Test
    void a_key_of_another_certificate_and_an_authority_that_ran_out_are_told(@TempDir Path temporary) throws Exception {
        Path directory = temporary.toRealPath();
        TestCa.Identity good = TestCa.selfSigned("member", Duration.ofDays(1));
        Files.writeString(directory.resolve("peer.pem"), good.certificate());
        Files.writeString(directory.resolve("peer.key"), old().key());
        Files.writeString(directory.resolve("ca.pem"), old().certificate());
        String own = " --peer-cert-file=peer.pem --peer-key-file=peer.key";
        assertThat(findings(directory, own))
                .singleElement()
                .satisfies(why -> assertThat(why).contains("peer.key does not match the certificate"));
        assertThat(findings(directory, own.replace("peer-", "")))
                .singleElement()
                .satisfies(why -> assertThat(why).contains("peer.key does not match the certificate"));
        Files.writeString(directory.resolve("peer.key"), good.key());
        assertThat(findings(directory, own)).isEmpty();
        assertThat(findings(directory, own + " --peer-trusted-ca-file=ca.pem"))
                .singleElement()
                .satisfies(why -> assertThat(why).contains("ca.pem expired on"));
    }

    @Test
    void a_member_that_calls_others_with_a_certificate_of_its_own_needs_that_too(@TempDir Path temporary)
            throws Exception {
        Path directory = temporary.toRealPath();
        TestCa.Identity good = TestCa.selfSigned("member", Duration.ofDays(1));
        Files.writeString(directory.resolve("peer.pem"), good.certificate());
        Files.writeString(directory.resolve("peer.key"), good.key());
        Files.writeString(directory.resolve("call.pem"), old().certificate());
        Files.writeString(directory.resolve("call.key"), good.key());
        assertThat(findings(
                        directory,
                        " --peer-cert-file=peer.pem --peer-key-file=peer.key"
                                + " --peer-client-cert-file=call.pem"
                                + " --peer-client-key-file=call.key"))
                .satisfiesExactlyInAnyOrder(
                        date -> assertThat(date).contains("call.pem expired on"),
                        key -> assertThat(key).contains("call.key does not match the certificate"));
    }

    @Test
    void addresses_of_another_host_and_of_another_program_are_told(@TempDir Path temporary) throws Exception {
        Script tools = Script.of("command -v ip && command -v ss", Duration.ofSeconds(9));
        assumeTrue(new LocalHost().run(tools).ok(), "iproute2 is not here");
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String urls = "http://127.0.0.1:1,http://[::]:2,unix://a:4,http://198.51.100.7:5,http://0.0.0.0:"
                    + other.getLocalPort();
            assertThat(findings(
                            temporary.toRealPath(), " --advertise-client-urls=http://a:1 --listen-client-urls=" + urls))
                    .satisfiesExactly(
                            why -> assertThat(why).contains("listen on 198.51.100.7, which is not"),
                            why -> assertThat(why).contains("port " + other.getLocalPort() + ", where java"));
        }
    }

    @Test
    void addresses_are_checked_without_ip(@TempDir Path temporary) throws Exception {
        String flags = " --advertise-client-urls=http://a:1 --listen-client-urls=http://198.51.100.7:5";
        assertThat(findings(temporary.toRealPath(), flags, "ip() { return 1; }"))
                .singleElement()
                .asString()
                .contains("198.51.100.7, which is not");
    }

    /** Those with four bytes in the form of IPv6, and all ways to write that all are meant. */
    @Test
    void addresses_in_other_words_are_the_hosts(@TempDir Path temporary) throws Exception {
        String urls = "http://[::ffff:127.0.0.1]:1,http://[::0]:2,http://[0:0:0:0:0:0:0:0]:3";
        assertThat(findings(temporary.toRealPath(), " --advertise-client-urls=http://a:1 --listen-client-urls=" + urls))
                .isEmpty();
    }

    /** Sockets for IPv4 alone and for IPv6 alone do not meet. */
    @Test
    void a_listener_of_the_other_protocol_is_in_nobodys_way(@TempDir Path temporary) throws Exception {
        String flags =
                " --advertise-client-urls=http://a:1" + " --listen-client-urls=http://127.0.0.1:5,http://[::1]:6";
        String ss = """
            ss() {
              echo 'LISTEN 0 9 %s:5 *:* users:(("haproxy",pid=1,fd=3))'
              echo 'LISTEN 0 9 %s:6 *:* users:(("haproxy",pid=1,fd=4))'
            }
            ip() { echo "local $3"; }
            """;
        assertThat(findings(temporary.toRealPath(), flags, ss.formatted("[::]", "0.0.0.0")))
                .isEmpty();
        assertThat(findings(temporary.toRealPath(), flags, ss.formatted("0.0.0.0", "[::]")))
                .hasSize(2);
    }

    @Test
    void a_missing_token_key_and_a_log_in_a_missing_directory_are_reported(@TempDir Path temporary) throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "the test needs root");
        String flags =
                " --auth-token=jwt,priv-key=token.key,sign-method=HS256 --log-outputs=stderr,new.log,gone/etcd.log";
        assertThat(findings(temporary.toRealPath(), flags))
                .satisfiesExactly(
                        key -> assertThat(key).contains("token.key cannot be read"),
                        log -> assertThat(log).contains("gone/etcd.log cannot be written"));
    }

    /** An etcd that finds no log begins anew, or does not start at all. */
    @Test
    void a_member_whose_log_would_be_looked_for_elsewhere_is_told(@TempDir Path temporary) throws Exception {
        Path directory = temporary.toRealPath();
        Files.createDirectories(directory.resolve("data/member/wal"));
        Files.createDirectories(directory.resolve("fast"));
        Files.writeString(
                Files.createDirectories(directory.resolve("data/member/snap")).resolve("db"), "data");
        Files.createFile(directory.resolve("data/member/wal/0-0.wal"));
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("data/member/wal"));
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            Process member = new ProcessBuilder(
                            directory + "/bin/etcd",
                            "-c",
                            "exec 3< data/member/wal/0-0.wal; echo; read _",
                            "--data-dir=data")
                    .directory(directory.toFile())
                    .start();
            var _ = member.getInputStream().read();
            host.wraps(member);
            host.binaries(SETPRIV);
            assertThat(findings(host, directory, " --data-dir=data --wal-dir=fast"))
                    .singleElement()
                    .satisfies(why -> assertThat(why)
                            .contains(
                                    "WAL is in " + directory + "/data/member/wal", "would use " + directory + "/fast"));
            assertThat(findings(host, directory, " --data-dir=data --wal-dir=link"))
                    .isEmpty();
            Files.writeString(directory.resolve("etcd.yml"), "data-dir: data\nwal-dir: null\n");
            assertThat(findings(host, directory, " --config-file=" + directory + "/etcd.yml"))
                    .isEmpty();
            Files.delete(directory.resolve("data/member/wal/0-0.wal"));
            assertThat(findings(host, directory, " --data-dir=data"))
                    .singleElement()
                    .satisfies(why -> assertThat(why).contains("data/member/wal was deleted"));
            member.destroyForcibly();
        }
    }

    private static TestCa.Identity old() throws Exception {
        return TestCa.selfSigned("member", Duration.ofDays(-1));
    }

    private static List<String> findings(Path directory, String flags) throws Exception {
        return findings(directory, flags, "");
    }

    private static List<String> findings(Path directory, String flags, String binaries) throws Exception {
        Files.deleteIfExists(directory.resolve("bin/etcd"));
        try (UnitHere host = new UnitHere(directory, Map.of())) {
            host.binaries(SETPRIV + binaries);
            return findings(host, directory, flags);
        }
    }

    private static List<String> findings(UnitHere host, Path directory, String flags) throws Exception {
        Member member = member(host, directory, flags);
        return StartRules.problems(
                        host,
                        MemberStart.of(Occasion.START, member),
                        StartCheck.WAL_DIR,
                        StartCheck.LISTEN_URLS,
                        StartCheck.FILES,
                        StartCheck.PEER_TLS)
                .stream()
                .map(HostProblem::what)
                .toList();
    }

    private static Member member(UnitHere host, Path directory, String flags) throws Exception {
        Path unit = directory.resolve("etcd.service");
        Files.writeString(unit, "[Service]\nExecStart=" + directory + "/bin/etcd" + flags + "\n");
        host.reportProgress("LoadState=loaded", "FragmentPath=" + unit, "ControlGroup=/../../.." + directory);
        MemberDiscovery discovery = new MemberDiscovery(BinaryVersionCache.none());
        Member shown = discovery.answer("etcd", host.run(discovery.query("etcd")));
        return shown.withInstallation(shown.hostInstallation()
                .orElseThrow()
                .withBinary(
                        "etcd", new Binary(directory + "/bin/etcd", "00", VersionNumber.parse("3.7.1"), List.of())));
    }

    @Test
    void options_that_the_program_refuses_are_told_before_anything_is_restarted(@TempDir Path directory)
            throws Exception {
        Path program = directory.resolve("etcd");
        Files.writeString(program, """
            #!/bin/sh
            case "$*" in *cuont*) echo 'flag provided but not defined: -snapshot-cuont' >&2; exit 2 ;; esac
            """);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        for (String flag : List.of("--snapshot-cuont=5", "--snapshot-count=5")) {
            String unit = "[Service]\nExecStart=" + program + " " + flag + "\n";
            Member member = TestMember.of("binary etcd 00 3.7.1 - " + program, TestMember.text("unit", "/u", unit));
            assertThat(
                            StartRules.problems(
                                            new LocalHost(), MemberStart.of(Occasion.START, member), StartCheck.OPTIONS)
                                    .stream()
                                    .findFirst()
                                    .map(HostProblem::what))
                    .isEqualTo(
                            flag.contains("cuont")
                                    ? Optional.of(program
                                            + " rejects its options: flag provided but"
                                            + " not defined: -snapshot-cuont")
                                    : Optional.empty());
        }
    }
}

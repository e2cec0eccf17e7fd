package dev.rappel.modules.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.V2KeysCheck;
import dev.rappel.modules.etcd.member.mount.Mounts;
import dev.rappel.modules.systemd.ProcessFinder;
import dev.rappel.testkit.QueryFaults;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each safety query gives its usual answer or none under the faults of {@link QueryFaults}. */
@Tag("full")
final class SafetyQueriesTest {
    private static final String MEMBER = """
            process 7 etcd --data-dir="$PWD/data"
            put data/member/snap/db database; put data/member/wal/0.wal log; put opt/etcd; put proc/7/maps
            mkdir -p var/lib; ln -s "$PWD/data/member/wal/0.wal" proc/7/fd/3; ln -s "$PWD/opt/etcd" proc/7/exe
            """;
    private static final String NETWORK = """
            process 7 etcd; process 8 nginx; put proc/7/ns/net; ln -s 7 proc/self; ln -s ../net proc/8/net
            ln -s 'socket:[123456789]' proc/8/fd/3; ln -s 'socket:[6]' proc/8/fd/4
            put proc/net/tcp '0: 010200C0:094B 00000000:0000 0A 0:0 0:0 0 0 0 123456789 1' \\
              '1: 010200C0:094B 090200C0:9C40 01 0:0 0:0 0 0 0 5 1'
            put proc/net/tcp6 \\
              '0: B80D0120000000000000000001000000:094C 00000000000000000000000000000000:0000 0A 0:0 0:0 0 0 0 6 1'
            put proc/net/fib_trie '|-- 192.0.2.1' '/32 host LOCAL'
            put proc/net/if_inet6 '20010db8000000000000000000000001 02 40 00 80 eth0'
            put etc/hosts '192.0.2.1 a'; tool getent 'echo 192.0.2.1 STREAM a'
            """;
    private static final String OTHER_USER = """
            put data/key; chmod 600 data/key; tool systemctl 'echo User=nobody'; tool nsenter 'shift 4; "$@"'
            mkdir -p etc; cp /etc/passwd /etc/group etc
            """;
    private static final String WALS = """
            mkdir a b c; printf 'x\\0\\0\\0' > a/0.wal; printf 'xy\\0\\0' > b/0.wal; : > c/1.wal
            """;
    private static final String MOUNTS = """
            mkdir -p disk/data source; put etc/fstab "$PWD/source $PWD/disk none bind 0 0"
            put proc/self/mountinfo "1 0 8:1 / / rw - ext4 /dev/none rw" "2 1 8:2 / $PWD/disk rw - xfs /dev/none rw"
            tool systemd-escape 'echo disk'; tool systemd-detect-virt 'exit 1'; tool systemctl 'echo Id=disk.mount'
            """;
    private static final String MISSING_DATA = """
            mkdir -p disk/wal; tool find 'exit 1'; tool mountpoint 'exit 32'
            """;

    /** Two file systems on {@code disk}, and a WAL beneath the lower one. Each namespace starts with both mounted. */
    private static final String COVERED_DATA = MISSING_DATA + """
            tool mountpoint 'case $3 in */disk) [ ! -e lower ] || exit 32 ;; *) exit 32 ;; esac'
            tool umount 'if [ -e upper ]; then : > lower; : > disk/wal/0.wal; else : > upper; fi'
            tool unshare 'shift 3; "$@"; status=$?; /bin/rm -f upper lower disk/wal/0.wal; exit $status'
            """;

    private static final String API_SERVER = """
            process 9 kube-apiserver --etcd-servers https://a:2379
            """;

    /** Appends an absolute path to the parameters, because the fallback for setpriv leaves the working directory. */
    private static final String WITH_KEY = "set -- \"$@\" \"$PWD/data/key\"\n";

    /** Each row has a name, a fixture, a query, a pattern of its answer, and whether its programs are killed too. */
    static Stream<Arguments> queries() {
        return Stream.of(
                row(
                        "moved WAL",
                        MEMBER,
                        script("member/discovery/places.sh", "7", "/other"),
                        "log /data/member/wal",
                        true),
                row(
                        "listeners",
                        NETWORK,
                        script(
                                "member/discovery/places.sh",
                                "7",
                                "",
                                "192.0.2.1",
                                "2379",
                                "192.0.2.2",
                                "1",
                                "2001:db8::1",
                                "2380",
                                "2001:DB8:0::01",
                                "1"),
                        "taken 2379 nginx\nabsent 192.0.2.2\ntaken 2380 nginx",
                        true),
                row("clients", NETWORK, script("job/urls/connected.sh", "2379"), "192.0.2.9", true),
                row(
                        "clients by ss",
                        NETWORK + "tool ss 'echo 0 0 192.0.2.1:2379 192.0.2.9:40000'",
                        script("job/urls/connected.sh", "2379"),
                        "192.0.2.9",
                        true),
                row("sockets", NETWORK, script("guard/sockets.sh", "8"), "0A 094B.*", false),
                row("addresses", NETWORK, script("access/survey/addresses.sh"), "192.0.2.1\n2001:db8::1", true),
                row("names", NETWORK, script("job/restore/addresses.sh", "a"), "own 192.*name a 192.0.2.1", true),
                row("routes", NETWORK, script("access/survey/routes.sh", "a"), "192.0.2.1 local .*", true),
                row(
                        "mounts",
                        MOUNTS,
                        Mounts.query("etcd.service", List.of("disk/data"))::output,
                        "directory disk/data.*fstab /disk bind /source.*source /disk other\nbind /disk /source.*mounted /disk xfs .*container no",
                        true),
                row("copy", "put a/db x; put b/db x", script("member/start/same-data.sh", "a", "b"), "same", true),
                row("old copy", "put a/db x; put b/db y", script("member/start/same-data.sh", "a", "b"), "", true),
                row(
                        "conflicts",
                        "mkdir -p run/systemd/system; tool systemctl 'echo Conflicts=etcd.service shutdown.target; echo ConflictedBy=a.service'",
                        script("guard/conflicts.sh", "kv"),
                        "etcd.service\na.service",
                        true),
                row(
                        "stores",
                        MEMBER,
                        script("member/start/stores.sh", "data", "data/member/wal", "data"),
                        "database yes\nwal yes\nprevious same",
                        true),
                row(
                        "binary",
                        "put ./etcd '#!/bin/sh' 'echo bad flag; exit 2'; chmod +x etcd",
                        after("set -- \"$PWD/etcd\"\n", "member/start/try-binary.sh"),
                        "bad flag",
                        true),
                row(
                        "unit needs",
                        MEMBER,
                        script(
                                "member/start/unit-needs.sh",
                                "user",
                                "root",
                                "user",
                                "no-such-user",
                                "writable",
                                "/a",
                                "data",
                                "/a/b",
                                "data",
                                "/ab"),
                        "user no-such-user\ndata /ab",
                        true),
                row(
                        "staging directory",
                        "mkdir -m 777 opt; tool findmnt 'echo rw,noexec'",
                        host -> script("member/discovery/staging-directory.sh", "opt/new")
                                .answer(host)
                                .replaceAll("free \\d+", "free"),
                        "directory opt\nproblem noexec\nproblem shared\nfree",
                        true),
                row("lost data", MISSING_DATA, SafetyQueriesTest::search, "database no\nwal no", true),
                row(
                        "data elsewhere",
                        MISSING_DATA
                                + "tool find 'case $* in *-lname*) echo /srv/b/0000000000000000-0.wal ;; *) echo /srv/a/0.wal; echo /srv/a/1.wal; echo /srv/b/0.wal ;; esac; exit 1'",
                        SafetyQueriesTest::search,
                        "database no\nwal no\nelsewhere /srv/a",
                        true),
                row(
                        "data beneath two mounts",
                        COVERED_DATA,
                        SafetyQueriesTest::search,
                        "database no\nwal no\nbeneath /disk",
                        true),
                row(
                        "database beneath a mount",
                        COVERED_DATA + """
                        mkdir -p disk/member/snap; tool umount ': > lower; : > disk/member/snap/db'
                        tool unshare 'shift 3; "$@"; status=$?; /bin/rm -f lower disk/member/snap/db; exit $status'
                        """,
                        SafetyQueriesTest::search,
                        "database no\nwal no\nbeneath /disk",
                        true),
                row(
                        "nothing beneath a mount",
                        COVERED_DATA + "tool umount ': > lower'",
                        SafetyQueriesTest::search,
                        "database no\nwal no",
                        true),
                row(
                        "changed files",
                        MEMBER,
                        script("member/start/changed-since.sh", "1", "opt/etcd"),
                        "opt/etcd",
                        true),
                row(
                        "unwritable",
                        MEMBER + OTHER_USER,
                        after(
                                "set -- etcd nobody written \"$PWD/data/member/snap/db\"\n"
                                        + MemberScripts.DIRECTORY_FUNCTIONS,
                                "member/start/denied.sh"),
                        "written /data/member/snap/db",
                        true),
                row(
                        "v2 request",
                        "put wal/0-0.wal " + "x".repeat(40) + "PUT",
                        script("member/discovery/last-request.sh", "wal", "PUT", "0"),
                        "(78\\s*){40}",
                        true),
                row(
                        "v2 keys",
                        "put data/member/snap/1.snap '\"Path\":\"/1/a\"'",
                        host -> String.valueOf(V2KeysCheck.isInSnapshot(host, "data", "1.snap")),
                        "true",
                        true),
                row(
                        "raft snapshots",
                        "put data/member/snap/02-00000000000000ff.snap",
                        script("job/downgrade/raft-snapshots.sh", "data"),
                        "0+ff",
                        true),
                row(
                        "running version",
                        MEMBER
                                + "put opt/etcd '#!/bin/sh' 'echo etcd Version: 3.6.1'; chmod 755 opt/etcd; ln -s /proc/self proc/self",
                        script("guard/version.sh", "7"),
                        "3.6.1",
                        false),
                row(
                        "logged password",
                        MEMBER + "put data/member/wal/1.wal JDJhJDEw",
                        script("member/passwords/password-log.sh", "data", "data/member/wal"),
                        "replayed",
                        true),
                row("WAL ahead", WALS, script("member/start/wal-continues.sh", "a", "b"), "ahead", true),
                row("WAL behind", WALS, script("member/start/wal-continues.sh", "b", "a"), "", true),
                row("new segment", WALS, script("member/start/wal-continues.sh", "a", "c"), "ahead", true),
                row(
                        "database",
                        MEMBER,
                        host -> HostDatabase.read(
                                        host,
                                        "data/member/snap/db",
                                        (source, length) -> source.read(0, 4)[0] + "/" + length)
                                .orElse("none"),
                        "100/9",
                        true),
                row("directories", MEMBER, script("guard/directories.sh", "data"), "\\d+ .*/data", true),
                row(
                        "backup",
                        "mkdir -p var/lib/rappel/backup/x",
                        after("set -- '' $(/usr/bin/stat -c %i /var/lib/rappel/backup/x)\n", "guard/set-aside.sh"),
                        ".*/backup/x",
                        true),
                row("held data", MEMBER, script("job/membership/holds.sh", "data", ""), "data/member", true),
                row(
                        "needs",
                        "put etc/passwd; tool systemctl 'echo LoadState=not-found'",
                        script("job/membership/needs.sh", "USER", "no-such-user", "UNIT", "a", "RENAMABLE", "/"),
                        "0\n1\n2",
                        true),
                row(
                        "present files",
                        "put etc/passwd root:x:0:0",
                        script("job/membership/present.sh", "root", "etc/passwd"),
                        "user root\nfile .*",
                        false),
                row("owners", MEMBER, script("job/membership/source.sh", "", "", "data"), "path .* data", false),
                row(
                        "denied",
                        OTHER_USER,
                        after(WITH_KEY, "job/membership/denied.sh", "nobody", "none", "r"),
                        "other /data/key",
                        true),
                row(
                        "closed",
                        MEMBER + OTHER_USER,
                        after(WITH_KEY, "member/discovery/closed.sh", "7"),
                        "/data/key",
                        true),
                row(
                        "unreadable",
                        OTHER_USER,
                        after(WITH_KEY + MemberScripts.DIRECTORY_FUNCTIONS, "member/discovery/unreadable.sh", "etcd"),
                        "/data/key",
                        true),
                row(
                        "restore target",
                        OTHER_USER,
                        after(
                                MemberScripts.DIRECTORY_FUNCTIONS,
                                "job/restore/directory-problems.sh",
                                "etcd",
                                "data",
                                ""),
                        "denied /data",
                        false),
                row(
                        "restore state",
                        MEMBER,
                        script("job/restore/look.sh", "data", "", ""),
                        "data=yes.*db_size=9.*",
                        false),
                row(
                        "restore history",
                        "put data/member/restored x",
                        script("access/survey/restore-history.sh", "data"),
                        "token=x.*",
                        false),
                row(
                        "new member's paths",
                        MEMBER + "tool findmnt 'echo 9 5 rw /'",
                        script("member/start/path-facts.sh", "1", "data"),
                        "entry:data\tmember.*mount:data\t5 rw /.*",
                        false),
                row(
                        "new member's account",
                        "tool getent 'exit 2'",
                        script("job/creation/account-facts.sh"),
                        "(missing \\w+\\s*)*",
                        false),
                row("traces", MEMBER, script("job/creation/traces.sh", "data", "", "data"), "data data.*", false),
                row(
                        "packages",
                        "put var/lib/dpkg/info/a.list /a; tool dpkg-query 'echo etcd: /a'",
                        script("member/discovery/packages.sh", "/a"),
                        "dpkg free etcd /a",
                        true),
                row(
                        "newer file",
                        "put proc/stat 'btime 1'",
                        script("access/survey/newer.sh", "1", "proc/stat"),
                        "newer",
                        false),
                row("certificates", "put ./ca x", script("job/certificates/files.sh", "ca"), ".* eAo= /ca", false),
                row(
                        "replaced CA",
                        "put ./.ca.rappel-before '-----BEGIN CERTIFICATE-----'",
                        script("job/certificates/replaced.sh", "./ca", "1"),
                        "-+BEGIN.*",
                        false),
                row(
                        "dependent clients",
                        API_SERVER,
                        after(ProcessFinder.SCRIPT, "cluster/clients/clients.sh"),
                        "apiserver etcd-servers=https://a:2379",
                        false),
                row(
                        "API server",
                        API_SERVER + "tool date 'echo 1000.090000000'",
                        after(ProcessFinder.SCRIPT, "job/certificates/api-server.sh"),
                        "etcd-servers.*started=905.01",
                        false),
                row(
                        "members",
                        MEMBER,
                        probe(ProbeScripts.SERVERS, "etcd", "", "etcd"),
                        "server 7 etcd.service\nunit etcd etcd.service loaded active 0\naffected.*",
                        false),
                row(
                        "running options",
                        MEMBER,
                        probe(ProbeScripts.PROCESS, "etcd"),
                        ".*pid 7\nstart_ticks 500.*cmdline --data-dir=/data.*",
                        false),
                row(
                        "discovery",
                        MEMBER + "tool date 'echo 1.0'; tool df 'echo; echo a 1 1 5'",
                        probe(ProbeScripts.MEMBER, "etcd.service", ""),
                        ".*cmdline --data-dir=/data.*data - 0 9 - /data.*",
                        false));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("queries")
    void a_fault_never_changes_the_answer(
            String name,
            String fixture,
            QueryFaults.Query query,
            String answer,
            boolean killPrograms,
            @TempDir Path root)
            throws Exception {
        assumeTrue(!fixture.contains(OTHER_USER) || "root".equals(System.getProperty("user.name")), "needs root");
        assertThat(new QueryFaults(root, fixture).violations(query, answer, killPrograms))
                .as(name)
                .isEmpty();
    }

    /** A search that says that it is unfinished has given no answer. */
    private static String search(HostAccess host) throws Failure, InterruptedException {
        String answer = after(
                        MemberScripts.HIDDEN_DATA_FUNCTIONS, "cluster/diagnosis/find-data.sh", "disk", "disk/wal", "60")
                .answer(host);
        if (answer.lines().anyMatch("unfinished yes"::equals)) {
            throw Failure.of(Failure.Kind.FAILED, "the search is unfinished");
        }
        return answer;
    }

    private static Arguments row(
            String name, String fixture, QueryFaults.Query query, String answer, boolean killPrograms) {
        return Arguments.of(name, fixture, query, answer, killPrograms);
    }

    private static QueryFaults.Query script(String resource, String... parameters) {
        return after("", resource, parameters);
    }

    private static QueryFaults.Query after(String functions, String resource, String... parameters) {
        return SafetyQuery.of(resource, functions + ScriptFactory.text(SafetyQueriesTest.class, resource), parameters)
                ::output;
    }

    private static QueryFaults.Query probe(String text, String... parameters) {
        return new SafetyQuery("the member", ScriptFactory.reading(text, parameters))::output;
    }
}

package dev.rappel.e2e.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.patroni.PatroniCluster;
import dev.rappel.lab.process.ProgressListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** A Patroni cluster on the hosts of an etcd cluster. It is inspected with curl and psql, not with Rappel's code. */
public record TestPatroni(TestRoll roll, List<LabHost> hosts) {
    /** Stops Patroni, so that it does not join a later etcd cluster. */
    public static final String DISABLE = "! command -v patroni || systemctl disable --now patroni";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Creates both clusters, with the primary on etcd1, and adds the group {@code patroni} to the inventory. */
    public static TestPatroni create(TestSite site, ClusterSpec etcd) throws Exception {
        List<LabHost> hosts = site.hosts().subList(0, etcd.members());
        Parallel.untilFailure(hosts, host -> host.exec(DISABLE));
        TestRoll roll = site.cluster(etcd);
        PatroniCluster.install(hosts, roll.cluster().clientUrls(), ProgressListener.NO_OP);
        Files.writeString(roll.inventory(), "patroni:\n  children:\n    etcd:\n", StandardOpenOption.APPEND);
        return new TestPatroni(roll, hosts);
    }

    /** Runs a script as root, stopping at its first error, and returns its output. */
    public static String exec(LabHost host, String script, String... arguments) throws Failure, InterruptedException {
        return host.script("set -e\n" + script, arguments)
                .within(TIMEOUT)
                .expect()
                .out()
                .strip();
    }

    public void execEverywhere(String script) throws Exception {
        Parallel.untilFailure(hosts, host -> exec(host, script));
    }

    public static String sql(LabHost host, String query) throws Failure, InterruptedException {
        return host.exec("psql -h \"$1\" -U postgres -Atc \"$2\"", host.address(), query)
                .out()
                .strip();
    }

    /** Returns the result of a query on each host. */
    public List<String> sqlEverywhere(String query) throws Exception {
        return Parallel.untilFailure(hosts, host -> sql(host, query));
    }

    public LabHost primary() throws Exception {
        try {
            await("a primary", () -> sqlEverywhere("select pg_is_in_recovery()").contains("f"));
        } catch (AssertionError late) {
            throw new AssertionError(exec(hosts.getFirst(), "journalctl -u patroni -n 40 -o cat"), late);
        }
        return hosts.get(sqlEverywhere("select pg_is_in_recovery()").indexOf("f"));
    }

    public List<LabHost> replicas() throws Exception {
        LabHost primary = primary();
        return hosts.stream().filter(host -> !host.equals(primary)).toList();
    }

    public void awaitStreaming(int replicas) throws Exception {
        await(
                replicas + " streaming replicas",
                () -> sql(primary(), "select count(*) from pg_stat_replication where state = 'streaming'")
                        .equals(Integer.toString(replicas)));
    }

    /** Sends a request to the plain REST API of a host, and returns the reply's body. */
    public static String request(LabHost host, String method, String path, String body)
            throws Failure, InterruptedException {
        return exec(
                host, "curl -fsS -X \"$1\" \"http://$2:8008$3\" ${4:+-d \"$4\"}", method, host.address(), path, body);
    }

    /** Patches the dynamic configuration. */
    public void configure(String json) throws Exception {
        request(primary(), "PATCH", "/config", json);
    }

    /** Sets PostgreSQL parameters, given as JSON members, and waits until every member needs a restart. */
    public void changeParameters(String parameters) throws Exception {
        configure("{\"postgresql\": {\"parameters\": {" + parameters + "}}}");
        for (LabHost host : hosts) {
            await(
                    "a pending restart",
                    () -> request(host, "GET", "/patroni", "").contains("pending_restart"));
        }
    }

    /** Identifies the PostgreSQL server of each host; a value changes with every restart. */
    public List<String> startTimes() throws Exception {
        return sqlEverywhere("select pg_postmaster_start_time()");
    }

    /** Runs {@code rappel run}, asserts its exit code, and returns its output on one line. */
    String run(int status, Path playbook, String... arguments) throws Exception {
        return rappel(
                status,
                "run",
                playbook,
                Stream.concat(Stream.of("-y"), Stream.of(arguments)).toArray(String[]::new));
    }

    String rappel(int status, String verb, Path playbook, String... arguments) throws Exception {
        LocalCommand.Result result = new Command(roll.directory())
                .run(Stream.concat(
                                Stream.of(
                                        verb,
                                        playbook.toString(),
                                        "-i",
                                        roll.inventory().toString()),
                                Stream.of(arguments))
                        .toList());
        String output = result.out() + result.err();
        assertThat(result.status()).as(output).isEqualTo(status);
        return output.replaceAll("\\s+", " ");
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("deadline for " + what).isLessThan(end);
            Thread.sleep(500);
        }
    }
}

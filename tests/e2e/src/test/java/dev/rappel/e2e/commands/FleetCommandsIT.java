package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.LOCKED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static dev.rappel.testkit.ExitCodes.USAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fleet commands, on three clusters of one host each. */
@LabTest
@Tag("commands")
final class FleetCommandsIT {
    private static final String SECRET = "hunter2-token";

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("fleet-commands"), 3, directory);
        site.write("hosts.yml", site.inventory().replaceAll("host(\\d): \\{", "host$1: {cluster: c$1, "));
        site.write("site.yml", """
            - hosts: all
              secrets: [token]
              defaults: {token: unused-default}
              tasks:
                - {name: Refuse, command: {cmd: "false", removes: "/tmp/{{run}}.refuse"}}
                - {name: Count, shell: "echo x >> /tmp/{{run}}"}
                - {name: Hold, wait_for: {path: "/tmp/{{run}}.hold", state: absent, timeout: 60}}
            """);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    private static String rappel(int status, String arguments) throws Exception {
        LocalCommand.Result result = site.rappel(arguments.split(" ", -1)).run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }

    private static String fleet(String run) {
        return "site.yml -i hosts.yml --each cluster -e run=" + run;
    }

    /** Returns how often the playbook's command has run on each host. */
    private static String counts(String run) throws Exception {
        StringBuilder counts = new StringBuilder();
        for (String host : List.of("host1", "host2", "host3")) {
            counts.append(
                    site.on(host, "cat /tmp/" + run + " 2>/dev/null | wc -l").strip());
        }
        return counts.toString();
    }

    @Test
    void a_saved_plan_runs_only_the_clusters_that_still_match_it() throws Exception {
        assertThat(rappel(0, "plan " + fleet("saved") + " --out plan.json"))
                .contains("== 3 clusters", "Run it: rappel run plan.json");
        site.on("host1", "touch /tmp/saved.refuse");

        assertThat(rappel(REFUSED, "run plan.json")).contains("requires approval");
        assertThat(rappel(STALE_PLAN, "run plan.json -y")).contains("out of date", "2 done");
        assertThat(counts("saved")).isEqualTo("011");
    }

    @Test
    void the_printed_command_resumes_a_stopped_fleet_and_no_secret_is_stored() throws Exception {
        site.on("host1", "touch /tmp/canary.refuse");
        String output = rappel(FAILED, "run " + fleet("canary") + " -y --max-failed 2 -e token=" + SECRET);
        assertThat(output).contains("c1 failed in the first wave");
        assertThat(counts("canary")).isEqualTo("000");

        site.on("host1", "rm /tmp/canary.refuse");
        String resume = output.lines()
                .filter(line -> line.startsWith("resume:"))
                .findFirst()
                .orElseThrow();
        rappel(0, resume.replaceFirst(".*rappel ", "").replace("'", "").replace(SecretMasker.MASK, SECRET) + " -y");

        assertThat(counts("canary")).isEqualTo("111");
        assertThat(LocalCommand.of(
                                "grep",
                                "-rl",
                                SECRET,
                                directory.resolve("state").toString())
                        .run()
                        .out())
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void a_fleet_does_not_repeat_what_the_resumed_run_of_one_cluster_has_done() throws Exception {
        site.on("host1", "touch /tmp/alone.refuse");
        String run = rappel(FAILED, "run " + fleet("alone") + " -y --name alone")
                .replaceFirst("(?s).*c1  run (\\S+).*", "$1");
        site.on("host1", "rm /tmp/alone.refuse");

        rappel(0, "resume -y " + run);
        assertThat(counts("alone")).isEqualTo("100");
        rappel(0, "resume -y alone");
        assertThat(counts("alone")).isEqualTo("111");
    }

    @Test
    @Tag("slow")
    void a_terminated_shard_is_continued_by_the_same_command() throws Exception {
        String shard = "run " + fleet("shards") + " -y --name shards --shard ";
        site.on("host1", "touch /tmp/shards.hold");
        Process process = site.started(directory.resolve("shard.log"), (shard + "2/3").split(" ", -1));
        while (process.isAlive() && !counts("shards").equals("100")) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        assertThat(rappel(0, "status shards")).containsPattern("c1 +running").contains("2 not planned");
        assertThat(rappel(LOCKED, shard + "2/3")).contains("is still running");
        process.destroy();
        assertThat(process.waitFor()).isEqualTo(143);
        assertThat(rappel(LOCKED, shard + "1/3 --first-wave-timeout 1s")).contains("rappel status shards");
        assertThat(rappel(REFUSED, shard + "1/3 --max-failed 1")).contains("other options");

        site.on("host1", "rm /tmp/shards.hold");
        for (String share : List.of("2/3", "1/3", "3/3", "2/3")) {
            rappel(0, shard + share);
        }
        assertThat(counts("shards")).isEqualTo("111");
        assertThat(rappel(0, "status shards")).contains("Done. 3 clusters: 3 done.");
    }

    @Test
    @Tag("slow")
    void an_invalid_cluster_holds_up_no_other_and_its_remedy_shows_the_error() throws Exception {
        site.write(
                "partial.yml",
                site.inventory()
                        .replaceAll("host([13]): \\{", "host$1: {run: partial, cluster: c$1, ")
                        .replace("host2: {", "host2: {cluster: c2, "));
        String arguments = "site.yml -i partial.yml --each cluster";

        assertThat(rappel(INVALID, "run " + arguments + " -y")).contains("`rappel plan` with --cluster NAME");

        assertThat(counts("partial")).isEqualTo("101");
        assertThat(rappel(INVALID, "plan " + arguments + " --cluster c2")).contains("site.yml:5:", "`run`");
    }

    @Test
    @Tag("slow")
    void a_cluster_that_has_the_change_and_is_unhealthy_stops_a_new_run() throws Exception {
        for (String host : List.of("host1", "host2", "host3")) {
            site.on(host, """
                printf '[Service]\\nExecStart=/bin/sleep 999\\n' > /etc/systemd/system/app.service
                systemctl daemon-reload; systemctl start app
                """);
        }
        String playbook = """
            - hosts: all
              become: true
              tasks:
                - {copy: {dest: /tmp/retry, content: "x\\n"}, notify: Restart}
              handlers:
                - {name: Restart, %s}
            """;
        site.write("unit.yml", playbook.formatted("systemd: {name: app, state: restarted}"));
        site.write("shell.yml", playbook.formatted("shell: systemctl restart app"));
        String options = " -y -i hosts.yml --each cluster";
        rappel(0, "run unit.yml --cluster c2" + options);
        site.on("host2", "systemctl kill -s KILL app");

        for (String file : List.of("unit.yml", "shell.yml")) {
            assertThat(rappel(FAILED, "run " + file + options))
                    .contains("host2: app is not running", "c2 failed in the first wave", "'!host2'");
        }
        assertThat(counts("retry")).isEqualTo("010");

        rappel(0, "run unit.yml -l !host2" + options);
        site.on("host2", "rm /tmp/retry");
        rappel(0, "run unit.yml" + options);
        assertThat(counts("retry")).isEqualTo("111");
    }

    @Test
    @Tag("slow")
    void a_limit_and_a_single_cluster_select_only_their_hosts() throws Exception {
        assertThat(site.atTerminal(("run " + fleet("few") + " -y -l !host2 --wave-soak 1s").split(" ", -1))
                        .expect()
                        .out())
                .contains("[##########----------] 1/2");
        assertThat(counts("few")).isEqualTo("101");

        rappel(0, "run " + fleet("few") + " -y --cluster c2");
        assertThat(counts("few")).isEqualTo("111");
        assertThat(rappel(USAGE, "run site.yml -i hosts.yml --waves 1")).contains("--waves applies only to a fleet");
    }
}

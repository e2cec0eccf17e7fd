package dev.rappel.e2e.etcd.starts;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster that has the key {@code kept}, and whose member etcd1 the tests break and start. */
public final class StartLab {

    private static final String SCRIPT = ShellResource.text(StartLab.class, "member.sh");

    /** The exit status of {@code rappel}, and its output on one line. */
    record Outcome(int status, String output) {
        String expect(int expected) {
            assertThat(status).as(output).isEqualTo(expected);
            return output;
        }

        /** Returns the hazards that the output offers to accept, which must include this check's. */
        String hazards(String check) {
            List<String> names = Pattern.compile("--accept ([\\w,-]+)")
                    .matcher(output)
                    .results()
                    .flatMap(offer -> Stream.of(offer.group(1).split(",")))
                    .toList();
            assertThat(names).as(output).contains("etcd-start-" + check);
            return String.join(",", names);
        }
    }

    private final TestRoll roll;
    private Command command;

    StartLab(TestRoll roll) throws Exception {
        this.roll = roll;
        this.command = new Command(roll.directory());
        execOnAll("mark_log; put kept");
    }

    /** Returns a cluster whose options are in {@code /etc/etcd.env}. */
    public static ClusterSpec spec(int members, EtcdVersion version) throws Failure {
        return ClusterSpec.of(members, version).style(ConfigStyle.ENV);
    }

    /** Creates a cluster that is stopped until the first {@link #reset}. */
    public static StartLab withCheckpoint(TestSite site, ClusterSpec spec) throws Exception {
        StartLab lab = new StartLab(site.cluster(spec));
        lab.execOnAll("kill_member; save_checkpoint");
        return lab;
    }

    /** Returns the cluster to its checkpoint, which is faster than creating one, and forgets all runs. */
    public void reset() throws Exception {
        execOnAll("kill_member; restore_checkpoint");
        execOnAll("mark_log; start; serves kept");
        command = new Command(Files.createTempDirectory(roll.directory(), "test"));
    }

    public TestRoll roll() {
        return roll;
    }

    String exec(String script) throws Failure, InterruptedException {
        return exec("etcd1", script);
    }

    /** Runs a script with the functions of {@code member.sh}, and asserts that it succeeds. */
    public String exec(String host, String script) throws Failure, InterruptedException {
        LocalCommand.Result result = roll.host(host).exec(SCRIPT, script);
        assertThat(result.ok())
                .as("%s on %s: %s%s", script, host, result.out(), result.err())
                .isTrue();
        return result.out().strip();
    }

    public void execOnAll(String script) throws Failure, InterruptedException {
        Parallel.untilFailure(roll.hosts(), host -> exec(host, script));
    }

    /** Identifies etcd1's process and the content of its environment file. */
    String fingerprint() throws Exception {
        return exec("pgrep -x etcd || :; cat /etc/etcd.env || :");
    }

    Outcome plan(Play play) throws Exception {
        return playbook(List.of("plan"), roll.written("play.yml", play.text()), play.arguments());
    }

    Outcome run(Play play) throws Exception {
        return playbook(List.of("run", "-y"), roll.written("play.yml", play.text()), play.arguments());
    }

    Outcome runBundled(String name, String... arguments) throws Exception {
        return playbook(List.of("run", "-y"), Command.PLAYBOOKS.resolve(name + ".yml"), List.of(arguments));
    }

    private Outcome playbook(List<String> verb, Path playbook, List<String> arguments) throws Exception {
        // A member that hangs costs the whole of each timeout.
        Path timeouts =
                roll.written("timeouts.yml", "etcd: {vars: {etcd_start_deadline: 20s, etcd_quorum_timeout: 8s}}\n");
        List<String> all = new ArrayList<>(verb);
        all.addAll(List.of(playbook.toString(), "-i", roll.inventory().toString(), "-i", timeouts.toString()));
        all.addAll(arguments);
        return rappel(all.toArray(String[]::new));
    }

    Outcome rappel(String... arguments) throws Exception {
        LocalCommand.Result result = command.run(List.of(arguments));
        return new Outcome(result.status(), (result.out() + result.err()).replaceAll("\\s+", " "));
    }

    /** Asserts that a run is refused before it touches the member. */
    Outcome assertBlocked(Play play) throws Exception {
        String before = fingerprint();
        Outcome outcome = run(play);
        outcome.expect(REFUSED);
        assertThat(fingerprint()).isEqualTo(before);
        return outcome;
    }

    /** Asserts that the start is blocked, and that accepting the printed hazards leads to the harm. Returns the blocked plan. */
    String assertPrevented(HarmfulStart start) throws Exception {
        exec(start.fault());
        Play play = start.play().with("-l", "etcd1");
        Outcome blocked = assertBlocked(play);

        exec("mark_log");
        Outcome waived = run(play.with("--accept", blocked.hazards(start.check()), "--no-rollback"));
        assertThat(waived.status()).as(waived.output()).isNotEqualTo(REFUSED);
        exec(start.harm());
        return blocked.output();
    }

    public static void assume34IsAvailable() throws Exception {
        Optional<Release> release =
                ReleaseStore.ofThisUser().obtain(ReleaseStore.LAST_34, ReleaseArch.current(), ProgressListener.NO_OP);
        assumeTrue(
                release.isPresent(),
                "skipped: etcd 3.4.45 is not available; see RAPPEL_RELEASES in docs/reference/lab.md");
    }
}

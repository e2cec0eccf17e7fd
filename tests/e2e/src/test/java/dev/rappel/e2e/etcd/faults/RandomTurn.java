package dev.rappel.e2e.etcd.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import tools.jackson.databind.JsonNode;

/**
 * One downgrade or rollback with one fault, after which Rappel's suggested commands are run as an
 * operator would run them.
 */
final class RandomTurn {
    /** The most commands that an operator can be expected to follow. */
    private static final int MAX_COMMANDS = 8;

    private final FaultedRoll commands;
    private final TestRoll roll;
    private final RandomFault fault;
    private final Random random;
    private final Path state;
    private final Path errors;
    private final List<JsonNode> events = new ArrayList<>();

    /**
     * @param directory a dedicated directory for the runs' state and logs
     */
    RandomTurn(FaultedRoll commands, RandomFault fault, Random random, Path directory) throws Exception {
        this.commands = commands;
        this.roll = commands.roll();
        this.fault = fault;
        this.random = random;
        this.state = Files.createDirectories(directory.resolve("state"));
        this.errors = directory.resolve("errors.txt");
    }

    /**
     * Runs the iteration, and asserts that no write is lost and that the suggested commands
     * recover.
     */
    void play() throws Exception {
        boolean down = roll.versions().containsValue(TestSite.OLD.toString());
        List<String> words = commands.words(down ? TestRoll.DOWN : TestRoll.CANCEL);
        FaultWatch watch = new FaultWatch(roll.cluster().members());
        LoadReport report;
        boolean small = fault == RandomFault.JOURNAL_DISK_FULL;
        if (small) {
            LocalCommand.of("mount", "-t", "tmpfs", "-o", "size=8m", "state", state.toString())
                    .expect();
        }
        try (LoadClient clients = LoadClient.start(roll.load("random/").perSecond(50))) {
            int exit = struck(words);
            followAdvice(words, exit);
            report = clients.stop();
        } finally {
            if (small) {
                LocalCommand.of("umount", "--lazy", state.toString()).run();
            }
            watch.end();
        }
        System.out.println(report.text());
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        assertThat(watch.faulty(Outage.of(roll), events))
                .as("stops without a quorum")
                .isEmpty();
    }

    private int struck(List<String> words) throws Exception {
        FaultMoment moment = fault.moment(random);
        FaultedRun run = FaultedRun.start(roll.directory(), state, errors, words);
        boolean struck = moment.await(run);
        FaultScene scene = FaultScene.of(commands, run, random, state);
        System.out.printf(
                "%s %s at %s%s%n", fault, moment, scene.host(), struck ? "" : ": too late, the run had ended");
        if (struck) {
            fault.strike(scene);
        }
        return ended(run, words);
    }

    private int ended(FaultedRun run, List<String> words) throws Exception {
        int exit = run.end();
        events.addAll(run.events());
        System.out.println("rappel " + String.join(" ", words) + ": " + exit);
        for (JsonNode event : run.events()) {
            event.path("failure").findValuesAsString("what").forEach(System.out::println);
        }
        return exit;
    }

    /** Runs suggested commands until one succeeds, then asserts that the cluster is healthy. */
    private void followAdvice(List<String> first, int exit) throws Exception {
        List<String> words = first;
        int last = exit;
        int seen = 0;
        for (int tries = 0; last != 0; tries++) {
            assertThat(tries).as("commands that were followed in vain").isLessThan(MAX_COMMANDS);
            String status = status();
            List<JsonNode> newEvents = List.copyOf(events.subList(seen, events.size()));
            FaultAdvice advice = FaultAdvice.of(newEvents, status);
            for (FaultAdvice.OnHost command : advice.onHosts()) {
                roll.host(command.host()).exec(command.command());
            }
            // If no run started, there is nothing to resume, so repeat the command.
            boolean started = newEvents.stream().anyMatch(event -> FaultMoment.is(event, "run_started"));
            List<List<String>> next = started ? advice.commands(words, commands) : List.of(words);
            assertThat(next).as("next commands in: " + advice.text()).isNotEmpty();
            System.out.println(advice.text().strip().indent(4));
            words = next.get(random.nextInt(next.size()));
            seen = events.size();
            last = ended(FaultedRun.start(roll.directory(), state, errors, words), words);
        }
        assertThat(roll.cluster().settle(Duration.ofMinutes(2)).settled()).isTrue();
    }

    private String status() throws Exception {
        return LocalCommand.of(Launcher.commandLine("status"))
                .in(roll.directory())
                .with("RAPPEL_STATE", state.toString())
                .expect()
                .out();
    }
}

package dev.rappel.cli.metrics;

import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.module.Gauge;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.platform.OutputFile;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.report.FailureText;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Collects the figures of one command, cluster by cluster, for {@code --metrics}. Nothing is carried over from the
 * previous file except the time of the last success, so a figure that could not be observed is absent. Thread-safe.
 */
public final class CommandMetrics {
    private static final Gauge EXIT_CODE = new Gauge("rappel_command_exit_code", "The exit code of the command.");
    private static final Gauge TIMESTAMP = new Gauge("rappel_command_timestamp_seconds", "When the command ended.");
    private static final Gauge DURATION = new Gauge("rappel_command_duration_seconds", "How long the command took.");
    private static final Gauge SUCCESS = new Gauge("rappel_run_success", "Whether the playbook succeeded.");
    private static final Gauge LAST_SUCCESS = new Gauge(
            "rappel_run_last_success_timestamp_seconds", "When the playbook last succeeded; 0 if it never has.");

    private static final String CLUSTER = "cluster";

    /** The cluster's name in a command without {@code --each}. */
    private static final String UNNAMED = "";

    private final Instant started = Instant.now();
    private final Map<String, TaskMetrics> tasksByCluster = new ConcurrentHashMap<>();
    private final Map<String, Boolean> successByCluster = new ConcurrentHashMap<>();

    /** The body of a command. */
    public interface Command {
        ExitCode run() throws Failure, InterruptedException;
    }

    /** Records what planning has observed, which is all there is if the plan is blocked or has nothing to do. */
    public void planned(Plan plan, Modules modules, List<Play> plays, List<ObservedResult> results) {
        TaskMetrics tasks = new TaskMetrics(modules, plays);
        results.forEach(tasks::add);
        tasksByCluster.put(clusterOf(plan), tasks);
    }

    /** Returns a listener that records the results of a {@link #planned} run, and passes all events on. */
    public EventListener recording(Plan plan, EventListener view) {
        TaskMetrics tasks = tasksByCluster.get(clusterOf(plan));
        return tasks == null ? view : view.alsoTo(tasks);
    }

    /** Records the outcome of a cluster. One without an outcome has that of the command. */
    public void ended(String cluster, boolean succeeded) {
        successByCluster.put(cluster, succeeded);
    }

    private static String clusterOf(Plan plan) {
        return plan.request().cluster().map(ClusterSelection::name).orElse(UNNAMED);
    }

    /**
     * Runs a command and writes the file, however the command ends. If only the writing fails, the exit code is that
     * for output that could not be written.
     */
    public ExitCode exportAfter(Command command, Path file, CommandOutput output) throws Failure, InterruptedException {
        ExitCode code = ExitCode.INTERNAL_ERROR;
        boolean written;
        try {
            code = command.run();
        } catch (Failure failure) {
            code = ExitCode.of(failure.kind());
            throw failure;
        } catch (InterruptedException stopped) {
            code = ExitCode.INTERRUPTED;
            throw stopped;
        } finally {
            written = export(new Textfile(file), code, output);
        }
        return written || code != ExitCode.DONE ? code : ExitCode.INTERNAL_ERROR;
    }

    private boolean export(Textfile textfile, ExitCode code, CommandOutput output) {
        try {
            // The collector rejects a series that is in two files.
            textfile.write(samples(textfile.read(LAST_SUCCESS), code, output.secrets()).stream()
                    .map(sample -> sample.with(Map.of("textfile", textfile.name())))
                    .toList());
            return true;
        } catch (IOException e) {
            Failure failure = Failure.of(Failure.Kind.FAILED, "cannot write the metrics to " + textfile.file())
                    .why(OutputFile.reason(textfile.file(), e))
                    .help("name a file in a directory that exists, is writable and has free space");
            new FailureText(OutputCapabilities.err(output.secrets()))
                    .lines("rappel: ", failure)
                    .forEach(output.err()::println);
            output.err().flush();
            return false;
        }
    }

    private List<Gauge.Sample> samples(List<Gauge.Sample> earlierSuccesses, ExitCode code, KnownSecrets secrets) {
        Instant now = Instant.now();
        List<Gauge.Sample> samples = new ArrayList<>(List.of(
                EXIT_CODE.sample(code.number(), Map.of()),
                TIMESTAMP.sample(now.getEpochSecond(), Map.of()),
                new Gauge.Sample(
                        DURATION,
                        Map.of(),
                        BigDecimal.valueOf(Duration.between(started, now).toMillis(), 3))));
        Map<String, Long> lastSuccess = new HashMap<>();
        earlierSuccesses.forEach(sample -> lastSuccess.put(
                sample.labels().getOrDefault(CLUSTER, UNNAMED), sample.value().longValue()));
        for (String cluster : clusters(lastSuccess.keySet())) {
            Map<String, String> labels = Map.of(CLUSTER, cluster);
            boolean succeeded = successByCluster.getOrDefault(cluster, code == ExitCode.DONE);
            samples.add(SUCCESS.sample(succeeded ? 1 : 0, labels));
            samples.add(LAST_SUCCESS.sample(
                    succeeded ? now.getEpochSecond() : lastSuccess.getOrDefault(cluster, 0L), labels));
            Stream.ofNullable(tasksByCluster.get(cluster))
                    .flatMap(tasks -> tasks.samples(secrets))
                    .forEach(sample -> samples.add(sample.with(labels)));
        }
        return samples;
    }

    /** A command that fails before it knows its clusters reports those of the previous file as failed. */
    private Set<String> clusters(Set<String> earlier) {
        Set<String> clusters = new HashSet<>(successByCluster.keySet());
        clusters.addAll(tasksByCluster.keySet());
        if (clusters.isEmpty()) {
            return earlier.isEmpty() ? Set.of(UNNAMED) : earlier;
        }
        return clusters;
    }
}

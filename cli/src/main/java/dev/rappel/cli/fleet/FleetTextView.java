package dev.rappel.cli.fleet;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.FleetPlan;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.fleet.RolloutPolicy;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.report.EventText;
import dev.rappel.engine.report.FleetPlanText;
import dev.rappel.engine.report.FleetText;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.UnknownHostsText;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Logs each cluster's start and end. A terminal also gets a progress bar below the log. */
final class FleetTextView implements FleetView {
    private static final Duration TICK = Duration.ofMillis(500);

    private final CommandOutput output;
    private final boolean verbose;
    private final OutputSanitizer style;
    private final FleetText text;
    private final FleetPlanText planText;
    private final boolean live;
    private final Optional<Thread> ticker;
    private final SequencedSet<String> running = new LinkedHashSet<>();
    private final Map<String, EventText> logs = new HashMap<>();
    private final Set<String> finished = new HashSet<>();
    private final List<Diagnostic> printedProblems;

    /** The caption of the progress bar; empty while no bar is shown. */
    private Optional<Supplier<String>> caption = Optional.empty();

    private int total;

    FleetTextView(CommandOutput output, ConnectingCommandOptions options, List<Diagnostic> warnings) {
        this.printedProblems = new CopyOnWriteArrayList<>(warnings);
        this.output = output;
        this.verbose = options.verbose();
        this.style = OutputCapabilities.out(output.secrets());
        this.text = new FleetText(style);
        this.planText = new FleetPlanText(style, options.planText(style));
        this.live = OutputCapabilities.isTerminal() && !OutputCapabilities.isDumb();
        this.ticker = live
                ? Optional.of(Threads.start("progress", () -> Threads.repeatUntilInterrupted(TICK, this::drawBar)))
                : Optional.empty();
    }

    private synchronized void drawBar() {
        caption.filter(_ -> live)
                .ifPresent(now -> output.out().replaceLine(text.progress(finished.size(), total, now.get())));
    }

    private void eraseBar() {
        if (live && caption.isPresent()) {
            output.out().replaceLine("");
        }
    }

    private synchronized void print(List<String> lines) {
        if (!lines.isEmpty()) {
            eraseBar();
            output.text(lines);
            drawBar();
        }
    }

    private synchronized void hideBar() {
        eraseBar();
        caption = Optional.empty();
    }

    @Override
    public synchronized void problems(DiagnosticCollector problems) {
        eraseBar();
        output.problems(problems);
        printedProblems.addAll(problems.sorted());
    }

    @Override
    public synchronized void planning(int clusters) {
        total = clusters;
    }

    /** The bar appears with the first result, because a passphrase may be asked for before that. */
    @Override
    public synchronized void planned(ClusterRecord cluster, Optional<Plan> plan, List<ObservedResult> results) {
        finished.add(cluster.name());
        caption = Optional.of(() -> "planning");
    }

    @Override
    public void plan(FleetPlan plan, ClusterPlans plans, Optional<RolloutPolicy> policy, boolean firstRun)
            throws Failure {
        hideBar();
        print(planText.head(plan));
        for (List<String> group : plan.groups()) {
            print(planText.group(group, plans.get(group.getFirst()).orElseThrow()));
        }
        print(planText.results(plan));
        print(UnknownHostsText.lines(style, printedProblems));
        print(planText.end(plan, policy, firstRun));
    }

    @Override
    public void saved(Path file) {
        print(List.of("Saved. Run it: " + style.text(SavedPlan.runCommand(file))));
    }

    @Override
    public synchronized void started(Path directory, int clusters) {
        finished.clear();
        total = clusters;
        print(List.of(text.title(directory)));
    }

    @Override
    public synchronized void on(String cluster, Event event) {
        if (verbose && !(event instanceof Event.RunStarted || event instanceof Event.RunEnded)) {
            String prefix = style.line(cluster) + " | ";
            print(logs.computeIfAbsent(cluster, _ -> new EventText(style, false)).lines(event).stream()
                    .filter(line -> !line.isBlank())
                    .map(prefix::concat)
                    .toList());
        }
    }

    @Override
    public synchronized void waveStarted(int wave, List<ClusterRecord> clusters) {
        print(text.wave(wave, clusters));
        caption = Optional.of(() -> "wave " + wave + (running.isEmpty() ? "" : ": " + String.join(" ", running)));
    }

    @Override
    public synchronized void updated(ClusterRecord cluster) {
        if (cluster.state() == ClusterRecord.State.RUNNING) {
            running.add(cluster.name());
        } else if (!cluster.needsRun()) {
            finished.add(cluster.name());
        }
        if (cluster.state() != ClusterRecord.State.RUNNING) {
            running.remove(cluster.name());
            logs.remove(cluster.name());
        }
        print(text.update(cluster));
    }

    @Override
    public synchronized void soaking(int wave, Duration time) {
        print(text.soak(wave, time));
        TimeSource.Stopwatch watch = TimeSource.SYSTEM.stopwatch();
        caption = Optional.of(() -> watch.elapsed().compareTo(time) < 0
                ? "wave " + wave + " soaks, " + OutputSanitizer.time(time.minus(watch.elapsed())) + " left"
                : "checking wave " + wave);
    }

    @Override
    public synchronized void waitingForFirstWave(List<ClusterRecord> clusters, Duration timeout) {
        print(text.waiting(clusters, timeout));
        caption = Optional.of(() -> "waiting for the first wave");
    }

    @Override
    public void ended(RecordedFleet fleet, List<ClusterRecord> clusters) {
        hideBar();
        print(text.summary(fleet, clusters));
    }

    @Override
    public void close() {
        ticker.ifPresent(Thread::interrupt);
        hideBar();
    }
}

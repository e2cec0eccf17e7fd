package dev.rappel.cli.session;

import dev.rappel.cli.metrics.CommandMetrics;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.DebugLog;
import dev.rappel.cli.terminal.LiveRunView;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.cli.terminal.TerminalPrompter;
import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.RunOrigin;
import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.report.AdHocResultView;
import dev.rappel.engine.report.EventText;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.PlainRunView;
import dev.rappel.engine.report.ResultText;
import dev.rappel.engine.report.RunText;
import dev.rappel.engine.run.PlanRunner;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.run.control.Prompter;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Executes a run, writing its journal and debug log and displaying its progress. */
public record RunExecution(
        CommandOutput output,
        boolean verbose,
        SignalHandling signals,
        Duration reconnect,
        boolean rollsBack,
        CommandMetrics metrics,
        Pace pace,
        RunOrigin origin) {
    public RunExecution(
            CommandOutput output, boolean verbose, SignalHandling signals, Duration reconnect, boolean rollsBack) {
        this(output, verbose, signals, reconnect, rollsBack, new CommandMetrics(), Pace.NONE, RunOrigin.UNKNOWN);
    }

    /**
     * Runs the plan and logs what it does.
     *
     * @param directory an empty directory for the journal and the debug log; its name is the name of the run
     */
    public Event.RunEnded run(PlanCreation.Result.Created made, Path directory) throws Failure {
        try (RunFiles files = RunFiles.in(directory, output.secrets())) {
            return run(made, files);
        }
    }

    public Event.RunEnded run(PlanCreation.Result.Created made, RunFiles files) {
        return run(made, files, style -> new EventText(style, verbose));
    }

    /** Runs a plan that changes nothing, and prints only its results. */
    public Event.RunEnded runForResults(PlanCreation.Result.Created made, RunFiles files) {
        return run(made, files, ResultText::new);
    }

    private Event.RunEnded run(
            PlanCreation.Result.Created made, RunFiles files, Function<OutputSanitizer, RunText> format) {
        KnownSecrets secrets = output.secrets();
        OutputSanitizer style = OutputCapabilities.out(secrets);
        RunText text = format.apply(style);
        EventListener plain = output.json() ? jsonListener() : new PlainRunView(style, text, output.out());
        // The view needs the runner for background status, but must be created first.
        List<PlanRunner> running = new CopyOnWriteArrayList<>();
        Optional<LiveRunView> live = output.json()
                ? Optional.empty()
                : LiveRunView.open(style, text, () -> backgroundStatus(running), plain);
        Optional<DebugLog> debugLog =
                files.directory().map(directory -> DebugLog.open(directory.resolve("debug.log"), secrets));
        try {
            PlanRunner runner = runner(made, files, live, plain);
            runner.recordOrigin(origin);
            running.add(runner);
            signals.trackUnfinished(runner::unfinishedChanges, made.session().secrets());
            return runner.run(made.plan(), made.session().loaded().playbooks(), signals::cause);
        } finally {
            debugLog.ifPresent(DebugLog::close);
            signals.trackUnfinished(List::of, made.session().secrets());
            live.ifPresent(LiveRunView::close);
        }
    }

    private static Map<String, String> backgroundStatus(List<PlanRunner> running) {
        return running.isEmpty() ? Map.of() : running.getFirst().backgroundStatus();
    }

    private PlanRunner runner(
            PlanCreation.Result.Created made, RunFiles files, Optional<LiveRunView> live, EventListener plain) {
        PlaybookSession session = made.session();

        Prompter prompter =
                output.json() || !TerminalQuestions.canAsk() ? Prompter.NON_INTERACTIVE : new TerminalPrompter(live);
        EventListener view = live.<EventListener>map(l -> l).orElse(plain);
        boolean printsResults = made.plan().request().task().isPresent() && !output.json();
        // The result of a read-only task, such as `stat`, is what the operator has asked for.
        boolean inFull = verbose || made.plan().isReadOnly();
        return session.engine()
                .runner(
                        files.journal(),
                        metrics.recording(
                                made.plan(),
                                printsResults ? new AdHocResultView(view, output.secrets(), inFull) : view),
                        settings(session, files.name(), prompter, reconnect, rollsBack)
                                .with(pace));
    }

    /** Returns the settings of a run of this name. */
    public static RunSettings settings(
            PlaybookSession session, String name, Prompter prompter, Duration reconnect, boolean rollsBack) {
        return new RunSettings(
                name,
                lockHolder(name),
                session.forks(),
                TimeSource.SYSTEM,
                prompter,
                session.secrets(),
                reconnect,
                rollsBack);
    }

    private EventListener jsonListener() {
        EventJson json = new EventJson(output.secrets());
        return new EventListener() {
            @Override
            public void on(Event event) {
                output.line(json.write(event));
            }

            @Override
            public boolean showsOutput() {
                return verbose;
            }
        };
    }

    /** Returns the user and this machine. */
    public static String operator() {
        return System.getProperty("user.name") + " on " + localHostName();
    }

    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "this machine";
        }
    }

    /** Returns the description of this run that other runs display when they find a host locked by it. */
    static String lockHolder(String run) {
        return operator()
                + ", run "
                + run
                + ", process "
                + ProcessHandle.current().pid();
    }
}

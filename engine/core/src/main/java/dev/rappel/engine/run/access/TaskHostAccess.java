package dev.rappel.engine.run.access;

import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The {@code HostAccess} implementation that modules use during a run. Each is opened for one use. */
public final class TaskHostAccess extends HostAccessWithPeers {
    @FunctionalInterface
    public interface Shell {
        ScriptResult run(Script script) throws Failure, InterruptedException;
    }

    /** Runs a script only if the host finds that it may still run. */
    @FunctionalInterface
    public interface Check {
        Check NONE = Shell::run;

        ScriptResult run(Shell shell, Script script) throws Failure, InterruptedException;
    }

    private final RunLog log;
    private final RunControl control;
    private final RunHosts hosts;
    private final Place place;
    private Map<Step, List<Script>> followUps = Map.of();
    private List<AffectedMember> interrupted = List.of();
    private UnaryOperator<Script> binding = UnaryOperator.identity();
    private Check check = Check.NONE;
    private boolean interruptsDownMember;
    private boolean showsOutput;

    TaskHostAccess(HostAccess host, Peers peers, RunLog log, RunControl control, RunHosts hosts, Place place) {
        super(host, peers);
        this.log = log;
        this.control = control;
        this.hosts = hosts;
        this.place = place;
    }

    /** Sets up this object for an act of a change. */
    public TaskHostAccess applying(ChangeId change) {
        binding = change::bind;
        return this;
    }

    /** @param anyDown whether the act would also take down a member that does not serve now */
    public TaskHostAccess interrupting(List<AffectedMember> members, boolean anyDown) {
        interrupted = members;
        interruptsDownMember = anyDown;
        return this;
    }

    public TaskHostAccess checkedBy(Check other) {
        check = other;
        return this;
    }

    TaskHostAccess showingOutput(boolean shown) {
        showsOutput = shown;
        return this;
    }

    @Override
    public boolean interruptsMembers() {
        return !interrupted.isEmpty() || interruptsDownMember;
    }

    @Override
    public void checkInterruptedMembers() throws Failure, InterruptedException {
        for (AffectedMember member : interrupted) {
            member.member().checkStartup(this);
        }
    }

    @Override
    public ScriptResult run(Script script) throws Failure, InterruptedException {
        return check.run(
                checked -> {
                    Script bound = binding.apply(checked);
                    super.prefetchAfter(new Step.Run(bound), followUps.getOrDefault(new Step.Run(script), List.of()));
                    return super.run(bound);
                },
                script);
    }

    @Override
    public void prefetchAfter(Step step, List<Script> scripts) {
        followUps = Map.of(step, scripts);
    }

    @Override
    public ScriptResult runShowingOutput(Script script) throws Failure, InterruptedException {
        return showsOutput && log.showsOutput()
                ? check.run(checked -> run(checked, (stderr, line) -> log.output(place, stderr, line)), script)
                : run(script);
    }

    @Override
    public ScriptResult pipe(String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        // Only a script can verify on the host that the guard's verdict is still valid.
        ScriptResult allowed = run(Script.of("true", deadline));
        return allowed.ok() ? super.pipe(commandLine, peer, deadline) : allowed;
    }

    @Override
    public boolean isPending(String host) {
        return hosts.isPending(place.play(), host);
    }

    @Override
    public void extendVerdict(Duration queryTime) {
        verdictExtensionMillis().addAndGet(queryTime.toMillis());
    }

    /** The sum of all extensions for this task iteration. */
    AtomicLong verdictExtensionMillis() {
        return runScoped(List.of(GuardVerdictExpiry.class, place), AtomicLong.class, AtomicLong::new);
    }

    @Override
    public void reportProgress(String what) {
        log.progress(place, what);
    }

    @Override
    public void reportOutcome(String what) {
        log.setOutcomeText(place, what);
    }

    @Override
    public void reportNote(Note note) {
        log.notices().show(place, note);
    }

    @Override
    public boolean proceedsDespite(Hazard hazard) throws Failure {
        return log.notices().isAccepted(place, hazard);
    }

    @Override
    public void startBackground(String name, Supplier<BackgroundTask> start) {
        hosts.startBackground(name, start);
    }

    @Override
    public <T> T runScoped(Object key, Class<T> type, Supplier<T> create) {
        return hosts.runScoped(key, type, create);
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        control.pause(time);
    }

    @Override
    public Duration monotonicTime() {
        return control.settings().time().monotonic();
    }

    @Override
    public Optional<String> ask(String question, Optional<Duration> deadline) throws Failure, InterruptedException {
        return control.ask(place, log.secrets().mask(question), deadline);
    }
}

package dev.rappel.engine.run.access;

import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The {@code HostAccess} implementation that modules use during a run. */
public final class TaskHostAccess extends HostAccessWithPeers {
    private final RunLog log;
    private final RunControl control;
    private final RunHosts runHosts;
    private final Place place;
    private final Optional<GuardVerdictExpiry> expiry;
    private final List<AffectedMember> interrupted;
    private boolean hidesOutput;
    private boolean fenced;
    private UnaryOperator<Script> binding = UnaryOperator.identity();

    @FunctionalInterface
    private interface Shell {
        ScriptResult run(Script script) throws Failure, InterruptedException;
    }

    TaskHostAccess(
            HostAccess host,
            Peers peers,
            RunLog log,
            RunControl control,
            RunHosts runHosts,
            Place place,
            Optional<GuardVerdictExpiry> expiry,
            List<AffectedMember> interrupted) {
        super(host, peers);
        this.hidesOutput = !(host instanceof TaskHostAccess task) || task.hidesOutput;
        this.interrupted = interrupted;
        this.log = log;
        this.control = control;
        this.runHosts = runHosts;
        this.place = place;
        this.expiry = expiry;
    }

    /** Returns a view that rejects the disruptive script once the guard's verdict has expired. */
    public TaskHostAccess allowed(GuardVerdictExpiry verdictExpiry) {
        return new TaskHostAccess(
                this, this::partitionHosts, log, control, runHosts, place, Optional.of(verdictExpiry), interrupted);
    }

    /** Returns a view for an act that interrupts these members. */
    public TaskHostAccess interrupting(List<AffectedMember> members) {
        return new TaskHostAccess(this, this::partitionHosts, log, control, runHosts, place, Optional.empty(), members);
    }

    @Override
    public boolean interruptsMembers() {
        return !interrupted.isEmpty();
    }

    @Override
    public void checkInterruptedMembers() throws Failure, InterruptedException {
        for (AffectedMember member : interrupted) {
            member.member().checkStartup(this);
        }
    }

    @Override
    public ScriptResult run(Script script) throws Failure, InterruptedException {
        Shell shell = checked -> super.run(binding.apply(checked));
        return runWhileAllowed(shell, script);
    }

    @Override
    public ScriptResult pipe(String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        // Only a script can verify on the host that the guard's verdict is still valid.
        ScriptResult check = run(Script.of("true", deadline));
        return check.ok() ? super.pipe(commandLine, peer, deadline) : check;
    }

    /** Keeps an act from starting after the guard's verdict or the reservation has expired. */
    private ScriptResult runWhileAllowed(Shell shell, Script script) throws Failure, InterruptedException {
        GuardVerdictExpiry.Shell fencing = (checked, onExpiry) -> shell.run(
                (fenced || expiry.isPresent()) && checked.impact() instanceof Script.Impact.Any
                        ? runHosts.fence(place, name(), checked, onExpiry)
                        : checked);
        return expiry.isEmpty()
                ? fencing.run(script, Optional.empty())
                : expiry.get().run(fencing, script);
    }

    /** Shows the scripts of a disruptive act to other runs although it needs no verdict, as when its member is down. */
    public TaskHostAccess fenced() {
        fenced = true;
        return this;
    }

    /** Passes the ID of a change to the scripts that ask for it. Derived views inherit this. */
    public TaskHostAccess applying(ChangeId change) {
        binding = change::bind;
        return this;
    }

    /** Sets whether the output of commands is hidden, as it is by default. Derived views inherit this. */
    public TaskHostAccess hidingOutput(boolean hidden) {
        hidesOutput = hidden;
        return this;
    }

    @Override
    public ScriptResult runShowingOutput(Script script) throws Failure, InterruptedException {
        if (hidesOutput || !log.events().showsOutput()) {
            return run(script);
        }
        Shell shell = checked -> run(
                checked,
                (stderr, line) -> log.events()
                        .emitOutput(log.now(), place, stderr, log.secrets().mask(line)));
        return runWhileAllowed(shell, script);
    }

    @Override
    public boolean isPending(String host) {
        boolean planned = log.state().plan().plays().get(place.play()).tasks().stream()
                .flatMap(task -> task.iterations(host).stream())
                .anyMatch(PlannedOutcome::mayChange);
        return planned
                && log.ledger().entries(host).stream()
                        .filter(change ->
                                change.isInEffect() && (change.has(Entry.Mark.COMMITTED) || change.disrupts()))
                        .noneMatch(change -> change.place().play() == place.play());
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
        log.progress(place, log.secrets().mask(what));
    }

    @Override
    public void reportOutcome(String what) {
        log.outcomes().put(place, log.secrets().mask(what));
    }

    @Override
    public void startBackground(String name, Supplier<BackgroundTask> start) {
        control.background().start(name, start);
    }

    @Override
    public <T> T runScoped(Object key, Class<T> type, Supplier<T> create) {
        return runHosts.runScoped(key, type, create);
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        control.time().pause(time);
    }

    @Override
    public Duration monotonicTime() {
        return control.time().monotonic();
    }

    @Override
    public Optional<String> ask(String question, Optional<Duration> deadline) throws Failure, InterruptedException {
        String masked = log.secrets().mask(question);
        return control.prompts().answer(place, masked, deadline);
    }
}

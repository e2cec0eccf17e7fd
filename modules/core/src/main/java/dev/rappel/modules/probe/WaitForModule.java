package dev.rappel.modules.probe;

import dev.rappel.engine.host.PathProbe;
import dev.rappel.engine.host.PortProbe;
import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Waits for a port to open or close, or for a file to appear or disappear. */
public final class WaitForModule implements ReadOnlyModule<WaitForArguments, WaitForModule.Waited> {
    /** The delay between polls. With the round trip to the host, this yields about 20 polls per second. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(40);

    /**
     * The state of the wait.
     *
     * @param satisfied whether the condition is met
     * @param outcome the result of this task's wait; empty before it has run
     */
    public record Waited(boolean satisfied, Optional<Value.MapValue> outcome) {}

    @Override
    public ModuleSpec<WaitForArguments> spec() {
        return ProbeSpecs.WAIT_FOR;
    }

    @Override
    public ObservationMethod<Waited> observe(ModuleCall<WaitForArguments> call) {
        WaitForArguments args = call.args();
        if (args.port().isPresent()) {
            Duration limit = Duration.ofSeconds(args.connectTimeout());
            return new ObservationMethod.Direct<>(host -> new Waited(
                    PortProbe.probe(host, args.condition(), limit, limit).satisfied(), call.done()));
        }
        return new ObservationMethod.Scripted<>(
                PathProbe.script(args.condition(), "", 1),
                reply -> new Waited(PathProbe.read(args.condition(), reply).satisfied(), call.done()));
    }

    @Override
    public boolean seesAnything(ModuleCall<WaitForArguments> call) {
        return true;
    }

    @Override
    public Change<Waited> diff(Waited state, ModuleCall<WaitForArguments> call) {
        boolean delayed = call.args().delay() == 0 || state.outcome().isPresent();
        if (state.satisfied() && delayed) {
            return new Change.None<>();
        }
        return new Change.Some<>(
                List.of(Act.quiet(Act.Kind.CHECK, subject(call.args()), describeCondition(call))),
                new Waited(true, Optional.of(outcome(call.args(), Duration.ZERO))),
                Set.of("elapsed"));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<WaitForArguments> call, Act act)
            throws Failure, InterruptedException {
        WaitForArguments args = call.args();
        String goal = subject(args) + " " + describeCondition(call);
        ConditionWait.Outcome waited = new ConditionWait(
                        goal, Duration.ofSeconds(args.delay()), Duration.ofSeconds(args.timeout()), POLL_INTERVAL)
                .await(host, (stamp, left) -> probe(host, args, stamp, left));
        if (!waited.last().satisfied()) {
            throw Failure.of(Failure.Kind.FAILED, "timed out after " + args.timeout() + "s waiting until " + goal)
                    .why(waited.last().seen())
                    .help("increase `timeout` to wait longer");
        }
        return outcome(args, waited.elapsed());
    }

    private static ProbeResult probe(HostAccess host, WaitForArguments args, String before, Duration left)
            throws Failure, InterruptedException {
        if (args.port().isPresent()) {
            Duration bounded = Duration.ofMillis(Math.clamp(left.toMillis(), 100, args.connectTimeout() * 1000L));
            return PortProbe.probe(host, args.condition(), bounded, bounded);
        }
        int polls = Math.clamp(left.dividedBy(Duration.ofMillis(50)), 1, PathProbe.MAX_POLLS);
        return PathProbe.read(args.condition(), host.run(PathProbe.script(args.condition(), before, polls)));
    }

    private static String subject(WaitForArguments args) {
        return args.path().orElseGet(() -> args.host() + " port " + args.port().orElseThrow());
    }

    private static String describeCondition(ModuleCall<WaitForArguments> call) {
        WaitForArguments args = call.args();
        boolean wanted = args.state().wanted();
        boolean port = args.port().isPresent();
        if (args.searchRegex().isPresent()) {
            String regex = call.secret().contains("search_regex")
                    ? "the secret pattern"
                    : "`" + args.searchRegex().get() + "`";
            return (port ? "sends " : wanted ? "matches " : "does not match ") + regex;
        }
        if (port) {
            return wanted ? "accepts connections" : "accepts no connections";
        }
        return wanted ? "exists" : "does not exist";
    }

    private static Value.MapValue outcome(WaitForArguments args, Duration took) {
        return new ResultBuilder()
                .seconds("elapsed", took)
                .put("state", args.state().name().toLowerCase(Locale.ROOT))
                .fields();
    }

    @Override
    public Value.MapValue result(Waited state, ModuleCall<WaitForArguments> call) {
        return state.outcome().orElseGet(() -> outcome(call.args(), Duration.ZERO));
    }
}

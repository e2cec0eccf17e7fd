package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.host.PathProbe;
import dev.rappel.engine.host.PortProbe;
import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.probe.ConditionWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Waits for a port, a file or a time, as Ansible does. A timeout is a result with {@code failed}. */
public final class AnsibleWaitForModule implements WaitingModule<AnsibleWaitForArguments> {
    public static final ModuleSpec<AnsibleWaitForArguments> SPEC =
            ModuleSpec.of("ansible.builtin.wait_for", AnsibleWaitForArguments.class, """
                Waits until a port opens, closes or drains, until a file exists, matches or is gone, or just for a time.\
                """, """
                - wait_for: {port: 8080, timeout: 30}
                """);

    @Override
    public ModuleSpec<AnsibleWaitForArguments> spec() {
        return SPEC;
    }

    @Override
    public Act describe(ModuleCall<AnsibleWaitForArguments> call) {
        AnsibleWaitForArguments args = call.args();
        if (args.onlySleeps()) {
            return Act.quiet(Act.Kind.CHECK, "sleep", ((long) args.delay() + args.timeout()) + "s");
        }
        return Act.quiet(Act.Kind.CHECK, subject(args), goal(args) + " within " + args.timeout() + "s");
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AnsibleWaitForArguments> call, Act act)
            throws Failure, InterruptedException {
        AnsibleWaitForArguments args = call.args();
        if (args.onlySleeps()) {
            Duration sleep = Duration.ofSeconds((long) args.delay() + args.timeout());
            host.reportProgress("waiting " + sleep.toSeconds() + "s");
            host.pause(sleep);
            return succeeded(call, Optional.empty(), sleep);
        }
        ConditionWait.Outcome waited = new ConditionWait(
                        subject(args) + " is " + goal(args),
                        Duration.ofSeconds(args.delay()),
                        Duration.ofSeconds(args.timeout()),
                        WaitingModule.interval(args.sleep()))
                .await(host, (_, left) -> probe(host, args, left));
        if (waited.last().satisfied()) {
            return succeeded(call, waited.last().match(), waited.elapsed());
        }
        String message = args.msg()
                .orElse("Timeout when waiting for %s to be %s: %s"
                        .formatted(subject(args), goal(args), waited.last().seen()));
        return new ResultBuilder()
                .put("failed", true)
                .put("msg", call.text("msg", message))
                .put("elapsed", waited.elapsed().toSeconds())
                .fields();
    }

    private static ProbeResult probe(HostAccess host, AnsibleWaitForArguments args, Duration remaining)
            throws Failure, InterruptedException {
        if (args.state() == AnsibleWaitForArguments.State.DRAINED) {
            return ActiveConnections.probe(host, args);
        }
        WaitCondition condition = args.condition();
        if (args.path().isPresent()) {
            return PathProbe.read(condition, host.run(PathProbe.script(condition, "", 1)));
        }
        long left = Math.max(1, remaining.toSeconds());
        // A shortened attempt could mistake a slow server for a stopped one.
        long connectTimeout = condition.wanted() ? Math.min(left, args.connectTimeout()) : args.connectTimeout();
        return PortProbe.probe(host, condition, Duration.ofSeconds(connectTimeout), Duration.ofSeconds(left));
    }

    private static Value.MapValue succeeded(
            ModuleCall<AnsibleWaitForArguments> call, Optional<MatchResult> match, Duration elapsed) {
        AnsibleWaitForArguments args = call.args();
        List<Value> groups = new ArrayList<>();
        ResultBuilder named = new ResultBuilder();
        match.ifPresent(found -> {
            IntStream.rangeClosed(1, found.groupCount())
                    .forEach(i -> groups.add(text(call, "search_regex", Optional.ofNullable(found.group(i)))));
            List<String> names = Pattern.compile("\\(\\?P<(\\w+)>")
                    .matcher(args.searchRegex().orElse(""))
                    .results()
                    .map(name -> name.group(1))
                    .toList();
            // The translated pattern may have other names, but has them in the same order.
            List<Integer> numbers =
                    found.namedGroups().values().stream().sorted().toList();
            IntStream.range(0, Math.min(names.size(), numbers.size()))
                    .forEach(i -> named.put(names.get(i), groups.get(numbers.get(i) - 1)));
        });
        return new ResultBuilder()
                .put("state", state(args))
                .put("port", args.port().<Value>map(Value.Int::new).orElse(new Value.Nothing()))
                .put("path", text(call, "path", args.path()))
                .put("search_regex", text(call, "search_regex", args.searchRegex()))
                .put("match_groups", new Value.ListValue(groups))
                .put("match_groupdict", named.fields())
                .put("elapsed", elapsed.toSeconds())
                .fields();
    }

    private static Value text(ModuleCall<?> call, String argument, Optional<String> text) {
        return text.map(present -> call.text(argument, present)).orElse(new Value.Nothing());
    }

    private static String subject(AnsibleWaitForArguments args) {
        return args.path().orElseGet(() -> args.host() + ":" + args.port().orElseThrow());
    }

    /** The state for display: a file is present, whatever the task calls it. */
    private static String goal(AnsibleWaitForArguments args) {
        return args.path().isPresent() && args.condition().wanted() ? "present" : state(args);
    }

    private static String state(AnsibleWaitForArguments args) {
        return args.state().name().toLowerCase(Locale.ROOT);
    }
}

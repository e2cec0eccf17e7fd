package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ResultBuilder;
import java.time.Duration;
import java.util.Optional;

/** Waits until the task's host runs scripts again, for example after a command has rebooted it. */
public final class WaitForConnectionModule implements WaitingModule<WaitForConnectionArguments> {
    public static final ModuleSpec<WaitForConnectionArguments> SPEC =
            ModuleSpec.of("ansible.builtin.wait_for_connection", WaitForConnectionArguments.class, """
                Waits until Rappel can log in to the host and run a script. The host must be reachable while planning.\
                """, """
                - wait_for_connection: {delay: 5, timeout: 300}
                """);

    @Override
    public ModuleSpec<WaitForConnectionArguments> spec() {
        return SPEC;
    }

    @Override
    public Act describe(ModuleCall<WaitForConnectionArguments> call) {
        return Act.quiet(
                Act.Kind.CHECK, "connection", "available within " + call.args().timeout() + "s");
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<WaitForConnectionArguments> call, Act act)
            throws Failure, InterruptedException {
        WaitForConnectionArguments args = call.args();
        Countdown total = Countdown.stopwatch(host);
        host.pause(Duration.ofSeconds(args.delay()));
        Countdown time = new Countdown(host, Duration.ofSeconds(args.timeout()));
        Optional<String> error = attempt(host, args);
        while (error.isPresent() && !time.isOver()) {
            host.reportProgress("waiting for the connection " + time + ": " + error.get());
            host.pause(time.cap(WaitingModule.interval(args.sleep())));
            error = attempt(host, args);
        }
        ResultBuilder result =
                new ResultBuilder().put("elapsed", total.elapsed().toSeconds());
        error.ifPresent(why -> result.put("failed", true).put("msg", "timed out waiting for the connection: " + why));
        return result.fields();
    }

    /** Returns why the host cannot run a script; empty if it can. */
    private static Optional<String> attempt(HostAccess host, WaitForConnectionArguments args)
            throws Failure, InterruptedException {
        try {
            ScriptResult reply = host.run(Script.of(":", Duration.ofSeconds(args.connectTimeout())));
            if (reply.ok() && args.newLogin()) {
                host.logInAgain();
            }
            return reply.ok() ? Optional.empty() : Optional.of("a script exited with status " + reply.status());
        } catch (Failure failure) {
            // A booting host may fail in any way, but waiting does not release the lock of another run.
            if (failure.kind() == Failure.Kind.LOCKED) {
                throw failure;
            }
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }
}

package dev.rappel.ansible.modules.command;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.command.BackgroundJob;
import dev.rappel.modules.command.CommandState.Ran;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ansible's {@code async_status}, for a {@link BackgroundJob}. Its state is its result. */
public final class AsyncStatusModule implements Module<AsyncStatusArguments, Value.MapValue> {
    public static final ModuleSpec<AsyncStatusArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.async_status",
            AsyncStatusArguments.class,
            "Reports a command that runs in the background.",
            """
            - async_status: {jid: "{{ job.ansible_job_id }}"}
              register: status
              until: status.finished
            """);

    private static final String STATUS = ScriptFactory.text(AsyncStatusModule.class, "job-status.sh");
    private static final Pattern REPLY = Pattern.compile(
            "(?s)([^\\n]*)\\n(missing|running|lost|(\\d{1,3}) (\\d{1,12}) (\\d{1,12}) (\\d{1,12}))\\n(.*)");
    private static final int KILLED = 137;
    private static final String DIRECTORY = "results_file";

    @Override
    public ModuleSpec<AsyncStatusArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<AsyncStatusArguments> call) {
        String jid = call.args().jid();
        if (call.done().isPresent() && isCleanup(call)) {
            return new ObservationMethod.Known<>(call.done().get());
        }
        return jid.equals(BackgroundJob.SKIPPED)
                ? new ObservationMethod.Known<>(
                        describe(AnsibleCommandResult.output("", "").put("rc", 0), jid, true))
                : new ObservationMethod.Scripted<>(ScriptFactory.reading(STATUS, jid), reply -> read(jid, reply));
    }

    static Value.MapValue read(String jid, ScriptResult reply) throws Failure {
        Matcher job = REPLY.matcher(reply.out());
        if (!reply.ok() || !job.matches()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the status of job " + jid)
                    .help("check its files in ~/.rappel-async on the host");
        }
        ResultBuilder empty = AnsibleCommandResult.output("", "");
        return switch (job.group(2)) {
            case "missing" -> describe(empty.put("failed", true).put("msg", "could not find job"), jid, true);
            case "running" -> describe(empty.put(DIRECTORY, job.group(1)), jid, false);
            case "lost" ->
                describe(
                        empty.put(DIRECTORY, job.group(1))
                                .put("failed", true)
                                .put(
                                        "msg",
                                        "the job has ended without a result: it was killed, or the host has rebooted;"
                                                + " `resume` does not start it again, but a new run does"),
                        jid,
                        true);
            default -> describe(finished(job, reply.err()).put(DIRECTORY, job.group(1)), jid, true);
        };
    }

    private static ResultBuilder finished(Matcher job, String stderr) {
        int status = Integer.parseInt(job.group(3));
        long start = Long.parseLong(job.group(4));
        long seconds = Long.parseLong(job.group(5)) - start;
        ResultBuilder result = AnsibleCommandResult.ofJob(new Ran(
                status, job.group(7), stderr, Instant.ofEpochSecond(start).toString(), (double) seconds));
        return status == KILLED && seconds >= Long.parseLong(job.group(6))
                ? result.put("msg", "Timeout exceeded")
                : result;
    }

    private static Value.MapValue describe(ResultBuilder result, String jid, boolean finished) {
        return result.put("ansible_job_id", jid)
                .put("started", true)
                .put("finished", finished)
                .fields();
    }

    private static boolean isCleanup(ModuleCall<AsyncStatusArguments> call) {
        return call.args().mode() == AsyncStatusArguments.Mode.CLEANUP;
    }

    @Override
    public boolean seesAnything(ModuleCall<AsyncStatusArguments> call) {
        return true;
    }

    @Override
    public boolean mayChangeHost(ModuleCall<AsyncStatusArguments> call) {
        return isCleanup(call);
    }

    @Override
    public Change<Value.MapValue> diff(Value.MapValue state, ModuleCall<AsyncStatusArguments> call) {
        if (!isCleanup(call) || !(state.fields().get(DIRECTORY) instanceof Value.Text(String directory))) {
            return new Change.None<>();
        }
        Step remove = ScriptFactory.step(
                "rm -rf -- \"$HOME/.rappel-async/$1\"", call.args().jid());
        return new Change.Some<>(
                List.of(Act.quiet(Act.Kind.CHANGE, directory, "remove the job's output", remove)),
                erased(directory, call),
                Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AsyncStatusArguments> call, Act act)
            throws Failure, InterruptedException {
        StepRunner.run(host, act.subject() + " was not removed", act.steps());
        return erased(act.subject(), call);
    }

    private static Value.MapValue erased(String directory, ModuleCall<AsyncStatusArguments> call) {
        return new ResultBuilder()
                .put("changed", false)
                .put("ansible_job_id", call.args().jid())
                .put("erased", directory)
                .fields();
    }

    @Override
    public Undo undo(Value.MapValue before, ModuleCall<AsyncStatusArguments> call, Change.Some<Value.MapValue> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(Value.MapValue state, ModuleCall<AsyncStatusArguments> call) {
        return state;
    }
}

package dev.rappel.cli.command;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.AcceptOption;
import dev.rappel.cli.session.AnsibleOptions;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.InventoryOptions;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.PlaybookRunOptions;
import dev.rappel.engine.plan.AdHocTask;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs one task without a playbook. */
@Command(
        name = "exec",
        mixinStandardHelpOptions = true,
        description = {
            "Runs one task in Ansible's language on the matching hosts, and prints each host's result.",
            "The task is planned, approved, guarded and journalled like a playbook. The exit codes are the same as for `rappel run`."
        })
@Examples("""
    rappel exec web -i hosts.yml -a uptime -y
    rappel exec etcd -i hosts.yml -b -m service -a 'name=etcd state=restarted'
    """)
public final class ExecCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "PATTERN", description = "Hosts to run the task on: host names, groups or all.")
    private String pattern = "";

    @Option(
            names = {"-m", "--module-name"},
            paramLabel = "MODULE",
            description = "A module listed by `rappel modules --ansible` (default: command).")
    private String module = "command";

    @Option(
            names = {"-a", "--args"},
            paramLabel = "ARGS",
            description = "The module's arguments: NAME=VALUE pairs, a command, or a JSON object.")
    private String arguments = "";

    @Mixin
    private InventoryOptions hosts = new InventoryOptions();

    @Mixin
    private AnsibleOptions ansible = new AnsibleOptions();

    @Mixin
    private ConnectingCommandOptions connectionOptions = new ConnectingCommandOptions();

    @Mixin
    private PlaybookRunOptions runOptions = new PlaybookRunOptions();

    @Mixin
    private AcceptOption accept = new AcceptOption();

    @Override
    public Integer call() throws Failure, InterruptedException {
        PlaybookOptions options = PlaybookOptions.of(new AdHocTask(pattern, module, arguments), hosts, ansible)
                .accepting(accept.acceptances());
        return new PlanAndRun(spec, connectionOptions, runOptions)
                .reportingFailures(run -> run.execute(List.of(), options, false, _ -> {}));
    }

    /**
     * Whether the plan is that of an {@code exec} whose results are all there is to print. One that interrupts a service
     * or continues a run is shown like a playbook.
     */
    static boolean isBrief(Plan plan, ConnectingCommandOptions options) {
        return plan.request().task().isPresent()
                && !(options.verbose() || options.diff() || options.json())
                && !(plan.isNoOp() || plan.blocked() || plan.resumed().isResumed())
                && plan.plays().stream()
                        .flatMap(play -> play.tasks().stream())
                        .flatMap(task -> task.hostPlans().stream())
                        .allMatch(host -> host.interruptions().isEmpty());
    }
}

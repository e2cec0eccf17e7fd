package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code rappel lab etcdctl}: runs the etcdctl that matches the cluster's version on a member's
 * host.
 */
@Command(
        name = "etcdctl",
        mixinStandardHelpOptions = true,
        description = "Runs etcdctl against the cluster, with endpoints and certificates preset.")
@Examples("rappel lab etcdctl endpoint status -w table")
final class EtcdctlCommand implements Callable<Integer>, PassThroughCommand {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private LabNameOption lab = new LabNameOption();

    @Parameters(arity = "1..*", paramLabel = "ARG", description = "Arguments and options for etcdctl.")
    private List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() throws Failure, InterruptedException {
        LocalCommand.Result result = lab.open().etcdctl(arguments.toArray(String[]::new));
        PrintWriter out = Streams.out(spec);
        out.print(result.out());
        out.flush();
        Streams.err(spec).print(result.err());
        Streams.err(spec).flush();
        return result.status();
    }
}

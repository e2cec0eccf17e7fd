package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code rappel lab}: the parent of the lab subcommands. */
@Command(
        name = "lab",
        mixinStandardHelpOptions = true,
        description = "Manages local hosts running real etcd, for rehearsing changes.",
        subcommands = {
            LabUpCommand.class,
            LabStatusCommand.class,
            SshCommand.class,
            EtcdctlCommand.class,
            LoadCommand.class,
            FaultCommand.class,
            ReleaseStoreCommand.class,
            LabDownCommand.class
        })
@Examples("""
    rappel lab up --tls
    rappel lab status
    rappel lab down
    """)
public final class LabCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "missing lab command");
    }
}

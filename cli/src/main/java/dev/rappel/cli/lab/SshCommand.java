package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.RunningLab;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rappel lab ssh}: runs the system's OpenSSH client with the lab's configuration. */
@Command(name = "ssh", mixinStandardHelpOptions = true, description = "Logs in to a lab host, or runs a command on it.")
@Examples("""
    rappel lab ssh etcd1
    rappel lab ssh etcd1 sudo journalctl -u etcd -n 20
    """)
final class SshCommand implements Callable<Integer>, PassThroughCommand {
    @Mixin
    private LabNameOption lab = new LabNameOption();

    @Parameters(index = "0", paramLabel = "HOST", description = "A host name, as shown by rappel lab status.")
    private String host = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "Command to run, with its options (default: a shell).")
    private List<String> command = new ArrayList<>();

    @Override
    public Integer call() throws Failure, InterruptedException {
        RunningLab runningLab = lab.open();
        List<String> arguments = new ArrayList<>(List.of(
                "ssh",
                "-F",
                runningLab.hosts().directory().sshConfig().toString(),
                runningLab.hosts().host(host).name()));
        arguments.addAll(command);
        try {
            return new ProcessBuilder(arguments).inheritIO().start().waitFor();
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot start ssh")
                    .why(String.valueOf(e.getMessage()))
                    .help("install the OpenSSH client (Debian: apt-get install openssh-client)")
                    .cause(e);
        }
    }
}

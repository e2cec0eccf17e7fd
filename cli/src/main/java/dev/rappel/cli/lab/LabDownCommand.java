package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.host.LabClientProcess;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rappel lab down}: removes a lab. */
@Command(
        name = "down",
        mixinStandardHelpOptions = true,
        description = "Removes a lab. Images and releases stay in the cache.")
@Examples("""
    rappel lab down
    rappel lab down --name staging
    """)
final class LabDownCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private LabNameOption lab = new LabNameOption();

    @Option(names = "--all", description = "Remove all labs.")
    private boolean all;

    @Override
    public Integer call() throws Failure, InterruptedException {
        LabLifecycle labs = LabLifecycle.ofThisUser();
        PrintWriter out = Streams.out(spec);
        List<String> names = all ? labs.names() : List.of(lab.name());
        for (String name : names) {
            LabLifecycle.Removed removed;
            try (CommandProgress view = CommandProgress.open(Streams.err(spec))) {
                removed = labs.down(name, view.progress());
            }
            out.println(
                    removed.hosts() == 0
                            ? "no lab named " + name
                            : "lab " + name + " removed (" + QuantityText.count(removed.hosts(), "host") + ")");
            removed.clients().forEach(client -> out.println(leftoverClientWarning(client)));
        }
        if (names.isEmpty()) {
            out.println("no lab is running");
        }
        out.flush();
        return 0;
    }

    private static String leftoverClientWarning(LabClientProcess client) {
        long process = client.process().pid();
        return "%s (process %d) was connected to this lab and is still running; the next lab may reuse the same addresses, so stop the process: kill %d"
                .formatted(client.executable(), process, process);
    }
}

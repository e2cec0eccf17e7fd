package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabFault;
import dev.rappel.lab.LabFaults;
import dev.rappel.lab.process.ProgressListener;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rappel lab fault}: injects a fault on a lab host, or undoes it. */
@Command(
        name = "fault",
        mixinStandardHelpOptions = true,
        description = "Injects a fault on a host, or undoes it.",
        footer = {
            "Faults:",
            "  Host     pause, kill, reboot, stop-sshd, refuse-ssh",
            "           power-cut (requires lab up --disks)",
            "  Network  cut, cut-peers, cut-clients, cut-ports PORT,…",
            "           slow-network DELAY, narrow-network BYTES",
            "  Disk     fill PATH (requires lab up --small-disk), slow-disk BYTES",
            "  etcd     broken-binary, kill-etcd, freeze-etcd"
        })
@Examples("""
    rappel lab fault etcd2 cut-peers
    rappel lab fault etcd3 slow-network 200ms
    # Undo all faults on etcd2
    rappel lab fault etcd2 --undo
    """)
final class FaultCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private LabNameOption lab = new LabNameOption();

    @Option(names = "--undo", description = "Undo the fault, or all faults on the host if none is named.")
    private boolean undo;

    @Parameters(index = "0", paramLabel = "HOST", description = "A host name, as shown by rappel lab status.")
    private String host = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FAULT", description = "One of the faults listed below.")
    private @Nullable String faultName;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "The fault's parameter, if it takes one.")
    private @Nullable String value;

    @Override
    public Integer call() throws Failure, InterruptedException {
        Optional<LabFault> fault =
                faultName == null ? Optional.empty() : Optional.of(LabFault.of(faultName, Optional.ofNullable(value)));
        if (fault.isEmpty() && !undo) {
            throw Failure.of(Failure.Kind.USAGE, "missing fault name")
                    .help("use one of: " + String.join(", ", LabFault.NAMES));
        }
        LabFaults faults = new LabFaults(lab.open());
        String what = host + ": " + fault.map(LabFault::shown).orElse("all faults") + (undo ? ", undone" : "");
        try (CommandProgress view = CommandProgress.open(Streams.err(spec));
                ProgressListener.Step step = view.progress().start(what)) {
            apply(faults, fault);
            step.done();
        }
        PrintWriter out = Streams.out(spec);
        out.println(what);
        out.flush();
        return 0;
    }

    private void apply(LabFaults faults, Optional<LabFault> fault) throws Failure, InterruptedException {
        if (fault.isEmpty()) {
            faults.undoAll(host);
        } else if (undo) {
            faults.undo(host, fault.get());
        } else {
            faults.inject(host, fault.get());
        }
    }
}

package dev.rappel.cli.lab;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.RunningLab;
import dev.rappel.rehearsal.Twin;
import picocli.CommandLine.Option;

/** The {@code --name} option shared by the lab commands. */
final class LabNameOption {
    @Option(
            names = "--name",
            paramLabel = "LAB",
            defaultValue = LabSpec.DEFAULT_NAME,
            description = "Name of the lab (default: '${DEFAULT-VALUE}').")
    private String name = LabSpec.DEFAULT_NAME;

    String name() {
        return name;
    }

    RunningLab open() throws Failure, InterruptedException {
        return open(name);
    }

    /** Opens a lab, with the twin of a rehearsal if it holds one. */
    static RunningLab open(String name) throws Failure, InterruptedException {
        RunningLab lab = LabLifecycle.ofThisUser().open(name);
        return Twin.open(lab.hosts()).map(lab::withTwin).orElse(lab);
    }
}

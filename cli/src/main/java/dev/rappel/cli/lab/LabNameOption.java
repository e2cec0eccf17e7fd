package dev.rappel.cli.lab;

import dev.rappel.lab.LabSpec;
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
}

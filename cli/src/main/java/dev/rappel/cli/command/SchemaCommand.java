package dev.rappel.cli.command;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.InstalledModules;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.playbook.read.PlaybookSchema;
import dev.rappel.engine.text.Failure;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the JSON Schema of playbooks. */
@Command(
        name = "schema",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the JSON Schema of playbooks, for completion and validation in editors.",
            "For the YAML language server, save it to a file and reference it in the playbook's first line: #"
                    + " yaml-language-server: $schema=FILE"
        })
@Examples("rappel schema > playbook.schema.json")
public final class SchemaCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws Failure {
        PrintWriter out = Streams.out(spec);
        out.print(PlaybookSchema.of(InstalledModules.get()).toPrettyString() + "\n");
        out.flush();
        return ExitCode.DONE.number();
    }
}

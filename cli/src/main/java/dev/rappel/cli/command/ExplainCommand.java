package dev.rappel.cli.command;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.text.CodeExplanations;
import dev.rappel.engine.text.Failure;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Explains a diagnostic code, such as the one in {@code error[R0301]}. */
@Command(
        name = "explain",
        mixinStandardHelpOptions = true,
        description = "Explains an error or warning code, with an example and a fix.")
@Examples("rappel explain R0301")
public final class ExplainCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "CODE", description = "R followed by four digits, as in error[R0301].")
    private String code = "";

    @Override
    public Integer call() throws Failure {
        Optional<String> text = CodeExplanations.of(code.strip());
        if (text.isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "unknown code \"" + code + "\"")
                    .help("a code is R followed by four digits, as in error[R0301]");
        }
        Streams.out(spec).print(text.get());
        Streams.out(spec).flush();
        return ExitCode.DONE.number();
    }
}

package dev.rappel.cli.terminal;

import dev.rappel.engine.secret.KnownSecrets;
import java.io.PrintWriter;
import java.io.Writer;
import org.jline.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Hands out the process's output, and only as a {@link SafeWriter}. */
public final class Streams {
    private Streams() {}

    /** Connects a parser and its commands to the process's streams. */
    public static CommandLine connect(CommandLine command, StandardOutput out) {
        return command.setOut(SafeWriter.of(out.writer())).setErr(standardError());
    }

    public static SafeWriter out(CommandSpec command) {
        SafeWriter out = SafeWriter.of(command.commandLine().getOut());
        command.commandLine().setOut(out);
        return out;
    }

    /** It also masks the secrets that the command has given it, which a crash's stack trace may quote. */
    public static SafeWriter err(CommandSpec command) {
        SafeWriter err = SafeWriter.of(command.commandLine().getErr());
        command.commandLine().setErr(err);
        return err;
    }

    /** For text that belongs to no command. */
    public static SafeWriter standardError() {
        return SafeWriter.of(new PrintWriter(System.err, true, System.err.charset()));
    }

    public static SafeWriter of(Terminal terminal, KnownSecrets secrets) {
        return SafeWriter.of(terminal.writer()).hiding(secrets);
    }

    static SafeWriter discarding() {
        return SafeWriter.of(new PrintWriter(Writer.nullWriter()));
    }
}

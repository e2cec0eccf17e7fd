package dev.rappel.cli.terminal;

import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.TerminalCapabilities;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;
import picocli.CommandLine.Help.Ansi;

/** The capabilities of standard output and standard error. */
public final class OutputCapabilities {
    private static final int WIDTH = 100;
    private static final String FORCE = "CLICOLOR_FORCE";

    private OutputCapabilities() {}

    public static OutputSanitizer out(KnownSecrets secrets) {
        TerminalCapabilities plain = detect("stdout.encoding");
        int columns = terminalColumns();
        return new OutputSanitizer(
                columns > 0 ? new TerminalCapabilities(plain.colour(), plain.charset(), columns, true) : plain,
                secrets);
    }

    public static OutputSanitizer err(KnownSecrets secrets) {
        return new OutputSanitizer(err(), secrets);
    }

    static TerminalCapabilities err() {
        return detect("stderr.encoding");
    }

    /**
     * Detects colour support by the usual conventions: NO_COLOR, CLICOLOR_FORCE and a terminal that
     * is not dumb.
     */
    private static TerminalCapabilities detect(String encoding) {
        Charset charset = Charset.forName(System.getProperty(encoding, "UTF-8"));
        boolean colour = Ansi.AUTO.enabled() && (!isDumb() || System.getenv(FORCE) != null);
        return new TerminalCapabilities(colour, charset, WIDTH);
    }

    /** Returns the width of the terminal on standard output; 0 or less if there is none or it has no size. */
    private static int terminalColumns() {
        if (!isTerminal()) {
            return 0;
        }
        try {
            return TerminalProvider.load("ffm").systemStreamWidth(SystemStream.Output);
        } catch (IOException | RuntimeException | LinkageError unsupported) {
            return 0;
        }
    }

    /** Whether both standard input and standard output are a terminal. */
    public static boolean isTerminal() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /** Whether the terminal lacks cursor control. */
    public static boolean isDumb() {
        return "dumb".equals(System.getenv("TERM"));
    }
}

package dev.rappel.engine.playbook.check;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes command lines that explicitly stop or restart a systemd unit, or shut down the host. */
final class DisruptingCommand {
    private static final String BLANK = "[ \\t]+";
    private static final String OPTIONS = "(?:" + BLANK + "-[\\w=-]+)*";
    private static final String DIRECTORY = "(?:/\\S*bin/)?";
    private static final String END = "[ \\t]*(?:$|[;&|)<>#`\"']|\\d>)";

    /**
     * Matches the text that can precede a command name: a separator, followed by any shell keywords and wrappers such
     * as {@code sudo}.
     */
    private static final String COMMAND_POSITION = "(?m)(?:^|[;&|({`]|sh -\\w*c[ \\t]+[\"']?)[ \\t]*"
            + "(?:(?:if|then|else|do|!|exec|nohup|env|sudo|timeout \\w+|\\w+=\\S*)"
            + OPTIONS
            + BLANK
            + ")*"
            + DIRECTORY;

    private static final Pattern SYSTEMCTL = Pattern.compile(COMMAND_POSITION
            + "systemctl"
            + OPTIONS
            + BLANK
            + "(?:stop|kill|condrestart|(?:try-)?(?:reload-or-)?restart)"
            + OPTIONS
            + BLANK
            + "(?<unit>[^\\s;&|)]+)[^\\n;&|]*");
    private static final Pattern SERVICE = Pattern.compile(
            COMMAND_POSITION + "service" + BLANK + "(?<unit>\\{\\{.*?}}|\\S+)" + BLANK + "(?:stop|restart)" + END);
    private static final Pattern SHUTDOWN = Pattern.compile(COMMAND_POSITION
            + "(?:(?:systemctl"
            + OPTIONS
            + BLANK
            + ")?(?:reboot|poweroff|halt)"
            + OPTIONS
            + "(?: now)?"
            + END
            + "|shutdown"
            + OPTIONS
            + "(?:"
            + BLANK
            + "(?:now|[+\\d][\\d:]*)|"
            + END
            + "))");

    /**
     * Matches options, such as {@code --dry-run}, with which {@code systemctl}, {@code reboot} and {@code shutdown}
     * do not stop any local system unit.
     */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?:systemctl|reboot|shutdown).*\\s(?:--user|--help|--dry-run|--show|--host=\\S+|--machine=\\S+|-[ckw])(?![\\w-])");

    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^|\\s)#.*");

    /** Matches a quoted argument. Group 1 is present if the argument is a script passed to {@code sh -c}. */
    private static final Pattern QUOTED = Pattern.compile("(sh -\\w*c[ \\t]+)?(?:'[^'\\n]*'|\"[^\"\\n]*\")");

    private DisruptingCommand() {}

    /**
     * Returns the {@code disrupts} value to suggest for a command line, or empty if the command disrupts nothing. The
     * value is {@code host}, a unit name, or the placeholder {@code UNIT} if the unit name is not a literal.
     */
    static Optional<String> target(String commandLine) {
        String text = COMMENT.matcher(withoutQuotedText(commandLine)).replaceAll("");
        if (find(SHUTDOWN, text).isPresent()) {
            return Optional.of("host");
        }
        return find(SYSTEMCTL, text)
                .or(() -> find(SERVICE, text))
                .map(match -> match.group("unit").replaceAll("[\"']", ""))
                .map(unit -> unit.matches("\\w[\\w:.@-]*") ? unit : "UNIT");
    }

    private static Optional<MatchResult> find(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .filter(match -> !HARMLESS.matcher(match.group()).find())
                .findFirst();
    }

    /** Masks shell separators inside quoted text, such as the {@code |} in a grep pattern. */
    private static String withoutQuotedText(String commandLine) {
        return QUOTED.matcher(commandLine)
                .replaceAll(quoted -> Matcher.quoteReplacement(
                        quoted.group(1) != null
                                ? quoted.group()
                                : quoted.group().replaceAll("[;&|(#]", "_")));
    }
}

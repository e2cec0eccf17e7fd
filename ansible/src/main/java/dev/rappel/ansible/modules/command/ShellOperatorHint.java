package dev.rappel.ansible.modules.command;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Explains the failure of a {@code command} whose author has expected a shell. */
final class ShellOperatorHint {
    /** Matches what is quoted or escaped too, so that an operator in it is skipped. */
    private static final Pattern TOKEN =
            Pattern.compile("'[^']*'|\"(?:[^\"\\\\]|\\\\.)*+\"|\\\\.|(?<operator>\\|\\|?|&&|>>?|[<;])", Pattern.DOTALL);

    private ShellOperatorHint() {}

    /** Returns empty if the command line has no unquoted operator. */
    static Optional<String> of(String commandLine) {
        return TOKEN.matcher(commandLine)
                .results()
                .filter(token -> token.group("operator") != null)
                .findFirst()
                .map(MatchResult::group)
                .map(operator -> "`command` runs no shell, so `" + operator
                        + "` was passed as an argument; use the module `shell` (in `rappel exec`: `-m shell`)");
    }
}

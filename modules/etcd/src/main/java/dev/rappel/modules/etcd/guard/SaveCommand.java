package dev.rappel.modules.etcd.guard;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Judges a user's command as evidence of a snapshot. In doubt it is none, which only costs a second snapshot. */
final class SaveCommand {
    private static final Pattern SAVE = Pattern.compile("([^;&|\\n]*)snapshot['\"]?\\s+['\"]?save\\b");
    private static final Pattern ONLY_TEXT = Pattern.compile("#|\\b(echo|printf|logger)\\b");
    private static final Pattern EXITS_ON_ERROR = Pattern.compile("\\bset -[a-z]*e");

    /** {@code ||}, a pipe, or a background job. */
    private static final Pattern HIDES_STATUS = Pattern.compile("\\||(?<![&>])&(?![&>])");

    private static final Pattern NEXT_COMMAND = Pattern.compile("(;|(?<!\\\\)\\n)\\s*\\S");

    private SaveCommand() {}

    static boolean succeedsOnlyWithSnapshot(String script) {
        Matcher save = SAVE.matcher(script);
        while (save.find()) {
            String rest = script.substring(save.end());
            boolean isRun = !ONLY_TEXT.matcher(save.group(1)).find();
            boolean decidesStatus = !NEXT_COMMAND.matcher(rest).find()
                    || EXITS_ON_ERROR.matcher(script.substring(0, save.start())).find();
            if (isRun && decidesStatus && !HIDES_STATUS.matcher(rest).find()) {
                return true;
            }
        }
        return false;
    }
}

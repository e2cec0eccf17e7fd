package dev.rappel.modules.etcd.format.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The environment file of a member that Rappel has created. It holds only what etcd reads at its very first start, so a
 * change to it needs no restart.
 *
 * @param isNew whether the member may still bootstrap. That ends once it has data, so that it can never do so again
 */
public record BootstrapFile(String token, boolean isNew) {
    public static final String NAME = "bootstrap.env";

    private static final String HEADING = "# Written by rappel. etcd ignores these options once the member has data.\n";
    private static final Pattern TEXT = Pattern.compile(Pattern.quote(HEADING)
            + "ETCD_INITIAL_CLUSTER_TOKEN=([\\w-]+)\nETCD_INITIAL_CLUSTER_STATE=(new|existing)\n");

    /** Returns empty for any other text, also if someone has added to the file. */
    public static Optional<BootstrapFile> parse(String text) {
        Matcher match = TEXT.matcher(text);
        return match.matches()
                ? Optional.of(new BootstrapFile(match.group(1), match.group(2).equals("new")))
                : Optional.empty();
    }

    public String text() {
        return HEADING + "ETCD_INITIAL_CLUSTER_TOKEN=" + token + "\nETCD_INITIAL_CLUSTER_STATE="
                + (isNew ? "new" : "existing") + "\n";
    }
}

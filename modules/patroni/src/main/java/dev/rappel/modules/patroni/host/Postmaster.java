package dev.rappel.modules.patroni.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The running PostgreSQL server of a Patroni member.
 *
 * @param oldBinary whether its binary has been replaced since it started
 * @param arguments the content of {@code postmaster.opts}
 * @param hasWalReceiver whether it has a process that streams from another server
 * @param settings the replication settings in its files that Patroni's API does not report
 */
public record Postmaster(boolean oldBinary, String arguments, boolean hasWalReceiver, Map<String, String> settings) {
    private static final Pattern SETTING = Pattern.compile("\\s*(\\w+)\\s*=?\\s*(?:'(.*?)'(?!')|([^\\s#]*)).*");
    private static final Pattern QUORUM = Pattern.compile("(?i)\\s*any\\s+(\\d{1,9})\\s*\\(.*");
    private static final String SCRIPT =
            SafetyQuery.withFunctions(ScriptFactory.text(Postmaster.class, "postmaster.sh"));

    /**
     * Queries the server; empty if it is not running.
     *
     * @throws Failure if that cannot be determined
     */
    public static Optional<Postmaster> of(HostAccess host, PatroniProcess patroni)
            throws Failure, InterruptedException {
        String directory = patroni.config().get("postgresql.data_dir").orElse("");
        ScriptResult reply = host.run(ScriptFactory.reading(SCRIPT, Long.toString(patroni.pid()), directory));
        if (!reply.ok() || directory.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot inspect PostgreSQL's data directory on " + host.name())
                    .why(reply.err().strip())
                    .help("set `become: true`");
        }
        return parse(reply.out());
    }

    private static Optional<Postmaster> parse(String output) {
        KeywordLines lines = KeywordLines.parse(output);
        Map<String, String> settings = new HashMap<>();
        lines.all("setting").stream()
                .map(SETTING::matcher)
                .filter(Matcher::matches)
                .forEach(setting -> settings.put(
                        setting.group(1).toLowerCase(Locale.ROOT),
                        Objects.requireNonNullElse(setting.group(2), setting.group(3))));
        return lines.first("binary")
                .map(binary -> new Postmaster(
                        binary.endsWith(" (deleted)"),
                        String.join(" ", lines.all("arguments")),
                        lines.first("receiver").isPresent(),
                        settings));
    }

    /** Whether it has a {@code recovery_min_apply_delay}. */
    public boolean delaysReplay() {
        return settings.getOrDefault("recovery_min_apply_delay", "").matches(".*[1-9].*");
    }

    /** Whether it streams WAL or restores it from an archive. */
    public boolean hasWalSource() {
        return hasWalReceiver || !settings.getOrDefault("restore_command", "").isEmpty();
    }

    /** Returns N if its {@code synchronous_standby_names} is {@code ANY N (…)}. */
    public Optional<Integer> quorumSize() {
        return Optional.of(QUORUM.matcher(settings.getOrDefault("synchronous_standby_names", "")))
                .filter(Matcher::matches)
                .map(quorum -> Integer.parseInt(quorum.group(1)));
    }

    /** Returns a numeric parameter that Patroni passed on the command line. */
    public Optional<Long> parameter(String name) {
        return Stream.of(arguments.split("[\"\\s]+", -1))
                .filter(argument -> argument.matches("--" + name + "=[0-9]{1,18}"))
                .map(argument -> Long.parseLong(argument.substring(argument.indexOf('=') + 1)))
                .findFirst();
    }
}

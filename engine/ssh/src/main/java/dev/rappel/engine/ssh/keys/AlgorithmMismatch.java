package dev.rappel.engine.ssh.keys;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A negotiation failure in which the client and the host have no algorithm of one category in common.
 *
 * @param option the sshd_config option for the category
 * @param ours the client's algorithms, in order of preference
 * @param theirs the host's algorithms
 */
public record AlgorithmMismatch(String option, List<String> ours, List<String> theirs) {
    /** The format of SSHJ's negotiation error, also used by {@link SshAlgorithms}. */
    static final String FORM = "Unable to reach a settlement of %s: %s and %s";

    private static final Pattern MESSAGE =
            Pattern.compile("settlement of (?<kind>\\w+): \\[(?<ours>.*)] and \\[(?<theirs>.*)]");

    public AlgorithmMismatch {
        ours = List.copyOf(ours);
        theirs = List.copyOf(theirs);
    }

    public static Optional<AlgorithmMismatch> of(String reason) {
        Matcher matcher = MESSAGE.matcher(reason);
        if (!matcher.find()) {
            return Optional.empty();
        }
        String kind = matcher.group("kind");
        String option = kind.startsWith("KeyExchange")
                ? "KexAlgorithms"
                : kind.startsWith("HostKey")
                        ? "HostKeyAlgorithms"
                        : kind.contains("Cipher") ? "Ciphers" : kind.contains("MAC") ? "MACs" : "Compression";
        return Optional.of(new AlgorithmMismatch(option, list(matcher.group("ours")), list(matcher.group("theirs"))));
    }

    private static List<String> list(String names) {
        return List.of(names.split(", *", -1));
    }

    public String why() {
        return "no common %s: the host's sshd offers only %s".formatted(option, String.join(", ", theirs));
    }

    public String help() {
        return "add one of these to %s in the host's sshd_config: %s"
                .formatted(option, String.join(", ", ours.subList(0, Math.min(3, ours.size()))));
    }
}

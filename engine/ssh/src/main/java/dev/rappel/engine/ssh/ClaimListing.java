package dev.rappel.engine.ssh;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.HostClaim.Cluster;
import dev.rappel.engine.host.HostClaim.Intent;
import dev.rappel.engine.host.HostClaim.Member;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.ShutdownState;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text in which {@code claims.sh} stores and prints claims. */
final class ClaimListing {
    static final String FUNCTIONS = ShellResource.compact(ClaimListing.class, "claims.sh");

    /** Prints the claims and systemd's jobs without changing anything. */
    static final Script SCRIPT = Script.of(
                    ShutdownState.FUNCTION + FUNCTIONS + "list_claims; list_jobs", Duration.ofSeconds(30))
            .withImpact(Script.Impact.NONE);

    private static final String LEASE = "lease";
    private static final String REPAIR = "repair";
    private static final Pattern MACHINE = Pattern.compile("rappel-machine (.*)");
    private static final Pattern JOB = Pattern.compile("rappel-job (START|STOP|REBOOT|UNKNOWN) (\\S+)");

    /** Any user of the host can write a claim, and its file name becomes part of a command. */
    private static final Pattern CLAIM = Pattern.compile("rappel-claim (?<service>\\S+)/(?<id>\\S*) (?<token>[\\w-]+)"
            + " (?<age>\\d{1,9}) (?<state>CONNECTED|DISCONNECTED|RUNNING)"
            + " (?<file>[a-z/]+/rappel-claim\\.\\w+) (?<user>\\S+) (?<intent>\\S+) ?(?<name>.*)");

    private ClaimListing() {}

    /**
     * Ignores lines that are malformed.
     *
     * @param commandPrefix returns what makes a command run on the host with the permissions of a user
     */
    static HostClaim.Listing parse(String output, String host, boolean locked, UnaryOperator<String> commandPrefix) {
        String machine =
                lines(output, MACHINE).map(line -> line.group(1)).findFirst().orElse(host);
        return new HostClaim.Listing(
                machine,
                locked,
                lines(output, CLAIM)
                        .map(line -> new HostClaim.Rival(
                                new Cluster(
                                        decode(line.group("service")),
                                        Optional.of(decode(line.group("id"))).filter(id -> !id.isEmpty())),
                                new HostClaim.Owner(line.group("token"), line.group("name")),
                                intent(line.group("intent")),
                                Duration.ofSeconds(Long.parseLong(line.group("age"))),
                                HostClaim.State.valueOf(line.group("state")),
                                line.group("file"),
                                commandPrefix.apply(line.group("user")) + "rm -f " + line.group("file")))
                        .toList(),
                lines(output, JOB)
                        .map(line -> new HostClaim.Job(line.group(2), HostClaim.Job.Type.valueOf(line.group(1))))
                        .toList());
    }

    private static Stream<Matcher> lines(String output, Pattern pattern) {
        return output.lines().map(ClaimListing::printable).map(pattern::matcher).filter(Matcher::matches);
    }

    private static Intent intent(String text) {
        List<String> words = List.of(text.split(",", -1));
        return new Intent(
                words.stream()
                        .map(word -> word.split("/", -1))
                        .filter(parts -> parts.length == 3)
                        .map(parts -> new Member(decode(parts[0]), decode(parts[1]), decode(parts[2])))
                        .toList(),
                words.contains(LEASE),
                words.contains(REPAIR));
    }

    /** Returns the intent as one word. */
    static String encode(Intent intent) {
        return (intent.hasLease() ? LEASE : "-")
                + (intent.repair() ? "," + REPAIR : "")
                + intent.members().stream()
                        .map(member -> "," + encode(member.machine(), member.host(), member.unit()))
                        .collect(Collectors.joining());
    }

    /** Returns the cluster as one word. */
    static String encode(Cluster cluster) {
        return encode(cluster.service(), cluster.id().orElse(""));
    }

    private static String encode(String... parts) {
        return Stream.of(parts)
                .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8))
                .collect(Collectors.joining("/"));
    }

    private static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    private static String decode(String word) {
        try {
            return printable(URLDecoder.decode(word, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException malformed) {
            return word;
        }
    }
}

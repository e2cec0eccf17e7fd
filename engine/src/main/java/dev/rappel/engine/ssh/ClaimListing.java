package dev.rappel.engine.ssh;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The claims on a host, as {@code claims.sh} prints them. */
record ClaimListing(List<Line> lines) {
    static final String FUNCTIONS = ShellResource.compact(ClaimListing.class, "claims.sh");

    /** Prints the claims without changing anything. */
    static final Script SCRIPT =
            Script.of(FUNCTIONS + "list_claims -", Duration.ofSeconds(30)).withImpact(Script.Impact.NONE);

    private static final Pattern LINE = Pattern.compile(
            "\\S+ claim ((\\S+)/(\\S*)) ([\\w-]+) (PEER|MEMBER|MEMBER_WITH_LEASE) (\\d{1,9}) (yes|no) ?(.*)");

    /** @param settled whether the claim may be removed once its run is known to be dead */
    record Line(HostClaim.Cluster cluster, HostClaim.Owner owner, HostClaim.Role role, Duration age, boolean settled) {}

    /** Ignores lines that are not claims. */
    static ClaimListing parse(String output) {
        return new ClaimListing(output.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Line(
                        new HostClaim.Cluster(
                                decode(line.group(2)),
                                Optional.of(decode(line.group(3))).filter(id -> !id.isEmpty())),
                        new HostClaim.Owner(line.group(4), line.group(8)),
                        HostClaim.Role.valueOf(line.group(5)),
                        Duration.ofSeconds(Long.parseLong(line.group(6))),
                        line.group(7).equals("yes")))
                .toList());
    }

    /** Returns the cluster as one word. */
    static String encode(HostClaim.Cluster cluster) {
        return URLEncoder.encode(cluster.service(), StandardCharsets.UTF_8) + "/"
                + URLEncoder.encode(cluster.id().orElse(""), StandardCharsets.UTF_8);
    }

    private static String decode(String word) {
        try {
            return URLDecoder.decode(word, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return word;
        }
    }

    /** Returns the claims that may be for the cluster. */
    Stream<Line> of(HostClaim.Cluster cluster) {
        return lines.stream().filter(line -> line.cluster().mayBe(cluster));
    }

    /**
     * @param locked whether this run holds the host's lock. A run that interrupts a member holds that lock too, so it
     *     has then ended, and what it left running has been killed.
     */
    List<HostClaim.Rival> unexpired(HostClaim.Cluster cluster, boolean locked) {
        return of(cluster)
                .filter(line -> line.age().compareTo(HostClaim.EXPIRY) <= 0)
                .map(line -> new HostClaim.Rival(line.owner(), line.role(), line.age(), locked && line.settled()))
                .toList();
    }
}

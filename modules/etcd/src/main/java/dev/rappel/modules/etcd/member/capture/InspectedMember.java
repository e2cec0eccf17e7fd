package dev.rappel.modules.etcd.member.capture;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A running member and the files on its host.
 *
 * @param revocationLists the CRLs that can be parsed, by their path in {@code keyMaterial}
 * @param blockers why it cannot be copied; if there is none, every path in {@code keyMaterial} exists
 * @param notes what a copy will lack, or the operator should know about it
 */
public record InspectedMember(
        String host,
        ListedMember listed,
        Member discovered,
        MemberConfig config,
        MemberRuntime runtime,
        HostPaths paths,
        List<HostEntry> files,
        KeyMaterial keyMaterial,
        Map<String, RevocationList> revocationLists,
        String dataDirectory,
        Optional<String> walDirectory,
        List<String> blockers,
        List<String> notes) {
    private static final Pattern URL_HOST = Pattern.compile("https?://(?:\\[([^]]+)]|([^:/,\\s]+))");

    public InspectedMember {
        files = List.copyOf(files);
        revocationLists = Map.copyOf(revocationLists);
        blockers = List.copyOf(blockers);
        notes = List.copyOf(notes);
    }

    /** Returns the names and addresses in comma-separated URLs. */
    public static List<String> hostsIn(Collection<String> urls) {
        return URL_HOST.matcher(String.join(",", urls))
                .results()
                .map(url -> Objects.requireNonNullElse(url.group(1), url.group(2)))
                .distinct()
                .toList();
    }

    /** Returns the names and addresses that belong to this member alone: those of its listeners and its peer URLs. */
    public List<String> ownHosts() {
        return hostsIn(Stream.concat(
                        listed.peerUrls().stream(),
                        Stream.of("peer", "client", "client-http", "metrics")
                                .flatMap(listener -> config.value("listen-" + listener + "-urls").stream()))
                .toList());
    }

    /** Returns the checksum of a file if discovery has computed it, as it does for etcd's binaries. */
    public Optional<String> sha256(HostEntry file) {
        return discovered.binaries().values().stream()
                .filter(binary -> paths.find(binary.path()).equals(Optional.of(file)))
                .map(Binary::sha256)
                .filter(sum -> !sum.isEmpty())
                .findFirst();
    }
}

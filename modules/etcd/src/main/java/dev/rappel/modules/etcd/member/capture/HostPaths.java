package dev.rappel.modules.etcd.member.capture;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** The output of {@code paths.sh}: the queried paths, and the links and directories that lead to them. */
public final class HostPaths {
    private final SequencedMap<String, HostEntry> entries = new LinkedHashMap<>();
    private final SequencedMap<String, String> links = new LinkedHashMap<>();
    private final Map<String, String> realPaths = new HashMap<>();
    private final Map<String, List<String>> certificates = new HashMap<>();
    private final Set<String> withPassword = new HashSet<>();

    HostPaths(String output) {
        output.lines().map(line -> line.split("\t", -1)).forEach(fields -> {
            switch (fields[0]) {
                case "link" -> links.put(fields[1], fields[2]);
                case "real" -> realPaths.put(fields[1], fields[2]);
                case "certificate" ->
                    certificates
                            .computeIfAbsent(fields[1], _ -> new ArrayList<>())
                            .add(fields[2]);
                case "password" -> withPassword.add(fields[1]);
                case "entry" ->
                    entries.put(
                            fields[1],
                            new HostEntry(
                                    fields[1],
                                    HostEntry.Kind.valueOf(fields[2]),
                                    Integer.parseInt(fields[3], 8),
                                    HostEntry.Owner.parse(fields, 4),
                                    Long.parseLong(fields[8])));
                default -> {}
            }
        });
    }

    /** Returns what a queried path leads to; empty if it does not exist. */
    public Optional<HostEntry> find(String path) {
        return Optional.ofNullable(realPaths.get(path)).map(entries::get);
    }

    /** Returns the targets of the symbolic links, by path, except for the operating system's own. */
    public SequencedMap<String, String> links() {
        SequencedMap<String, String> own = new LinkedHashMap<>(links);
        own.keySet().removeIf(SystemPaths::belongsToSystem);
        return own;
    }

    /** Returns the directories that {@code mkdir -p} as root would not reproduce. */
    public List<HostEntry> directories() {
        return entries.values().stream()
                .filter(entry -> entry.kind() == HostEntry.Kind.DIRECTORY && !SystemPaths.belongsToSystem(entry.path()))
                .filter(entry -> realPaths.containsValue(entry.path())
                        || entry.mode() != 0755
                        || entry.owner().uid() != 0
                        || entry.owner().gid() != 0)
                .toList();
    }

    /** Returns the first certificate in a queried file; empty if it has no valid one. */
    public Optional<X509Certificate> certificate(String path) {
        return encodedCertificates(path).stream().findFirst().flatMap(HostPaths::parse);
    }

    /** Returns the valid certificates in a queried file, in order. */
    public List<X509Certificate> certificates(String path) {
        return encodedCertificates(path).stream()
                .flatMap(encoded -> parse(encoded).stream())
                .toList();
    }

    private List<String> encodedCertificates(String path) {
        return find(path).map(entry -> certificates.get(entry.path())).orElse(List.of());
    }

    private static Optional<X509Certificate> parse(String encoded) {
        try {
            return Optional.of((X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getDecoder().decode(encoded))));
        } catch (CertificateException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    boolean holdsPassword(HostEntry file) {
        return withPassword.contains(file.path());
    }
}

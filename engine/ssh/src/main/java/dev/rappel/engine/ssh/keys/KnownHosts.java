package dev.rappel.engine.ssh.keys;

import dev.rappel.engine.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code known_hosts} files, interpreted as OpenSSH does. Immutable.
 *
 * <p>SSHJ's implementation is not used because it ignores {@code @revoked}, treats a negation as
 * "every other host", and is not thread-safe.
 */
public final class KnownHosts {
    /** The result of checking a host key. */
    public sealed interface Verdict {
        record Trusted(KnownHost by) implements Verdict {}

        record Revoked(KnownHost by) implements Verdict {}

        /**
         * The host is known, but with different keys.
         *
         * @param known the existing entries; never empty
         */
        record Changed(List<KnownHost> known) implements Verdict {}

        record Unknown() implements Verdict {}
    }

    private final List<KnownHost> lines;

    /** The indexes of the lines that list each name literally, and of those that have to be tested for any name. */
    private final Map<String, List<Integer>> byName = new HashMap<>();

    private final List<Integer> patterns = new ArrayList<>();

    private KnownHosts(List<KnownHost> lines) {
        this.lines = List.copyOf(lines);
        for (int i = 0; i < lines.size(); i++) {
            String hosts = lines.get(i).hosts().toLowerCase(Locale.ROOT);
            if (hosts.chars().anyMatch(c -> "|*?".indexOf(c) >= 0)) {
                patterns.add(i);
            } else {
                for (String name : hosts.split(",", -1)) {
                    byName.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(i);
                }
            }
        }
    }

    /** Returns the lines that may be for one of the names, in order. */
    private List<KnownHost> candidates(String... names) {
        return Stream.concat(
                        patterns.stream(),
                        Stream.of(names).flatMap(name -> byName.getOrDefault(name, List.of()).stream()))
                .distinct()
                .sorted()
                .map(lines::get)
                .toList();
    }

    /** Reads the files in order, skipping missing and unreadable ones. */
    public static KnownHosts read(List<Path> files) {
        List<KnownHost> lines = new ArrayList<>();
        for (Path file : files) {
            if (!Files.isRegularFile(file)) {
                continue;
            }
            try {
                lines.addAll(parse(
                        file, SavedText.withoutMark(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))));
            } catch (IOException e) {
                // Like ssh, skip the file; its hosts are then rejected as unknown.
            }
        }
        return new KnownHosts(lines);
    }

    public static KnownHosts of(Path file, String text) {
        return new KnownHosts(parse(file, text));
    }

    /** Returns these entries followed by the given ones. */
    public KnownHosts and(KnownHosts additional) {
        List<KnownHost> all = new ArrayList<>(lines);
        all.addAll(additional.lines);
        return new KnownHosts(all);
    }

    private static List<KnownHost> parse(Path file, String text) {
        List<KnownHost> lines = new ArrayList<>();
        int number = 0;
        for (String line : text.split("\n", -1)) {
            number++;
            KnownHost.parse(file, number, line).ifPresent(lines::add);
        }
        return lines;
    }

    /** Checks the key that a host presented. */
    public Verdict check(HostName host, PublicKeyBlob key) {
        for (KnownHost line : candidates(host.withPort(), host.name())) {
            if (line.marker() == KnownHost.Marker.REVOKED && line.key().equals(key) && host.anyName(line::isFor)) {
                return new Verdict.Revoked(line);
            }
        }
        List<KnownHost> known = keys(host.withPort());
        for (KnownHost line : known) {
            if (line.key().equals(key)) {
                return new Verdict.Trusted(line);
            }
        }
        if (known.isEmpty() && !host.withPort().equals(host.name())) {
            // An entry without a port can confirm a key on another port, but a mismatch there does
            // not count as a
            // changed key.
            for (KnownHost line : keys(host.name())) {
                if (line.key().equals(key)) {
                    return new Verdict.Trusted(line);
                }
            }
        }
        return known.isEmpty() ? new Verdict.Unknown() : new Verdict.Changed(known);
    }

    /** Returns the {@code @cert-authority} entry that trusts this CA for the host. */
    public Optional<KnownHost> findCa(HostName host, PublicKeyBlob signer) {
        return candidates(host.withPort(), host.name()).stream()
                .filter(l -> l.marker() == KnownHost.Marker.CERT_AUTHORITY)
                .filter(l -> l.key().equals(signer) && host.anyName(l::isFor))
                .findFirst();
    }

    /**
     * Returns the types of host key to request. A host has several keys, and negotiating
     * one that is not in {@code known_hosts} would be reported as a changed host key.
     */
    public List<String> algorithms(HostName host) {
        Set<String> names = new LinkedHashSet<>();
        boolean signed = candidates(host.withPort(), host.name()).stream()
                .anyMatch(l -> l.marker() == KnownHost.Marker.CERT_AUTHORITY && host.anyName(l::isFor));
        if (signed) {
            names.addAll(SshAlgorithms.certificates());
        }
        List<KnownHost> known = keys(host.withPort());
        for (KnownHost line : known.isEmpty() ? keys(host.name()) : known) {
            names.add(line.type());
        }
        return List.copyOf(names);
    }

    private List<KnownHost> keys(String name) {
        return candidates(name).stream()
                .filter(l -> l.marker() == KnownHost.Marker.HOST_KEY && l.isFor(name))
                .toList();
    }

    /**
     * The names under which a host appears in {@code known_hosts}.
     *
     * @param name the host name in lower case
     * @param withPort the plain name if the port is 22, otherwise {@code [name]:port}
     */
    public record HostName(String name, String withPort) {
        public static HostName of(String address, int port) {
            String name = address.toLowerCase(Locale.ROOT);
            return new HostName(name, port == 22 ? name : "[" + name + "]:" + port);
        }

        /** The name for {@code HostKeyAlias}, which never has a port. */
        public static HostName alias(String alias) {
            String name = alias.toLowerCase(Locale.ROOT);
            return new HostName(name, name);
        }

        boolean anyName(java.util.function.Predicate<String> test) {
            return test.test(withPort) || test.test(name);
        }
    }
}

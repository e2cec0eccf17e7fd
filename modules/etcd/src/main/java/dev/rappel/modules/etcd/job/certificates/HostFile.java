package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A TLS file on a member's host.
 *
 * @param path the path, with symbolic links resolved
 * @param mode permission bits in octal
 * @param owner {@code uid:gid}
 * @param text the content; empty for private keys, which are not read
 * @param changed the time of its last status change, in seconds since the epoch
 */
record HostFile(String path, String sha256, String mode, String owner, String text, long changed) {
    /** Reads the files that exist, keeping the order of {@code paths}. Keys stay on the host. */
    static SequencedMap<String, HostFile> readAll(HostAccess host, Map<String, String> paths)
            throws Failure, InterruptedException {
        List<String> options = paths.keySet().stream()
                .sorted(Comparator.comparing(HostFile::isKey))
                .toList();
        List<String> arguments =
                new ArrayList<>(options.stream().map(paths::get).toList());
        arguments.add((int) options.stream().filter(option -> !isKey(option)).count(), "--");
        ScriptResult reply = host.run(ScriptFactory.reading(
                SafetyQuery.withFunctions(ScriptFactory.text(HostFile.class, "files.sh")),
                arguments.toArray(String[]::new)));
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "the member's certificates cannot be read")
                    .why(String.join(" ", reply.lastLines()))
                    .help("run the task with `become: true`");
        }
        List<String> lines = reply.out().lines().toList();
        SequencedMap<String, HostFile> files = new LinkedHashMap<>();
        for (String option : paths.keySet()) {
            String line = lines.get(options.indexOf(option));
            if (!line.isEmpty()) {
                files.put(option, parse(line));
            }
        }
        return files;
    }

    static boolean isKey(String option) {
        return option.endsWith("key-file");
    }

    /** Parses a line of the output of {@code files.sh}. */
    static HostFile parse(String line) {
        String[] part = line.split(" ", 6);
        byte[] text = part[4].equals("-") ? new byte[0] : Base64.getDecoder().decode(part[4]);
        return new HostFile(part[5], part[0], part[1], part[2], new TlsFile("", text).text(), Long.parseLong(part[3]));
    }

    /** Returns false for a file with a private key, which is left out of the text. */
    boolean isReadWhole() {
        return Sha256.of(text.getBytes(StandardCharsets.ISO_8859_1)).equals(sha256);
    }

    TlsFile parsed() {
        return new TlsFile(path, text);
    }

    /** Returns its first certificate; empty if the file is damaged. */
    Optional<X509Certificate> leaf() {
        try {
            return Optional.of(parsed().chain().getFirst());
        } catch (Failure damaged) {
            return Optional.empty();
        }
    }

    /** Returns it as a client's CA file, which etcd does not load. */
    List<X509Certificate> clientCas() throws Failure {
        return new PemReader(path, text).certificates();
    }
}

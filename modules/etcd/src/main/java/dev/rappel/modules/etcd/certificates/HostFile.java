package dev.rappel.modules.etcd.certificates;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.tls.PemReader;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/**
 * A TLS file on a member's host.
 *
 * @param path the path, with symbolic links resolved
 * @param mode permission bits in octal
 * @param owner {@code uid:gid}
 * @param text the content; empty for private keys, which are not read
 */
record HostFile(String path, String sha256, String mode, String owner, String text) {
    /** Parses a line of the output of {@code files.sh}. */
    static HostFile parse(String line) {
        String[] part = line.split(" ", 5);
        byte[] text = part[3].equals("-") ? new byte[0] : Base64.getDecoder().decode(part[3]);
        return new HostFile(part[4], part[0], part[1], part[2], new PemReader("", text).text());
    }

    List<X509Certificate> certificates() throws Failure {
        return new PemReader(path, text).certificates();
    }
}

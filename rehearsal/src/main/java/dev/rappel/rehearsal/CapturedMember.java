package dev.rappel.rehearsal;

import java.util.List;

/**
 * A member of the captured cluster.
 *
 * @param id the member ID in hexadecimal
 * @param peerUrls the advertised peer URLs
 * @param clientUrls the advertised client URLs
 * @param files what to install: binaries, the unit and its drop-ins, environment and configuration files, start
 *     scripts, symbolic links and directories. Missing parent directories are created for root with mode 0755.
 */
public record CapturedMember(
        String name,
        String id,
        boolean learner,
        List<String> peerUrls,
        List<String> clientUrls,
        CapturedHost host,
        CapturedService service,
        List<CapturedFile> files,
        CapturedTls tls) {
    public CapturedMember {
        BundleSyntax.require(name.matches("[^\\p{Cntrl},=]+"), "member name", name);
        BundleSyntax.require(id.matches("[0-9a-f]{1,16}"), "member ID", id);
        peerUrls = BundleSyntax.urls("peer URL", peerUrls);
        clientUrls = BundleSyntax.urls("client URL", clientUrls);
        files = List.copyOf(files);
    }
}

package dev.rappel.rehearsal;

import java.util.Optional;

/**
 * How a member runs.
 *
 * @param unit the systemd unit, such as {@code etcd.service}; empty for a static pod
 * @param account the user and group of the process
 * @param binary the path of the etcd binary, which must be among the member's files
 * @param version the version of that binary
 * @param memoryBytes the resident memory of the process; 0 if unknown
 * @param pendingRestart whether the binary or the configuration has changed since the process started
 */
public record CapturedService(
        Optional<String> unit,
        Account account,
        String binary,
        String version,
        FileAttributes dataDirectory,
        Optional<FileAttributes> walDirectory,
        long memoryBytes,
        boolean pendingRestart) {
    public CapturedService {
        unit.ifPresent(name -> BundleSyntax.name("unit", name));
        BundleSyntax.path("binary", binary);
        BundleSyntax.name("version", version);
        BundleSyntax.require(memoryBytes >= 0, "memory size", memoryBytes);
    }
}

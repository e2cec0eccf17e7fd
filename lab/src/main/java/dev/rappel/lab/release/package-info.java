/**
 * The store of verified etcd release archives, and their sources.
 *
 * <p>Archives use the official layout, {@code etcd-vX.Y.Z-linux-ARCH.tar.gz} next to {@code
 * SHA256SUMS}, and are verified on every access; each extracted copy is tied to its archive's
 * checksum. Sources are tried in order: the store, the directory or mirror in {@code
 * RAPPEL_RELEASES}, the official downloads, a build from etcd's Go modules (pinned versions from
 * 3.5 on), and Debian's packages for 3.4.23. A source that lacks the release or is unreachable is
 * skipped. One that serves an invalid archive stops the search, so that tampering is never hidden.
 *
 * <p>A second release that is built from source reuses the Go caches of the first.
 *
 * <p>Must not depend on hosts, Docker or clusters.
 */
@NullMarked
package dev.rappel.lab.release;

import org.jspecify.annotations.NullMarked;

package dev.rappel.modules.etcd.access.rpc;

/**
 * A hash of a member's data up to a revision. Hashes of two members at the same revision are
 * comparable only if their {@code compactRevision} is equal.
 *
 * @param revision the member's latest revision when it responded
 */
public record DataHash(long member, int hash, long compactRevision, long revision) {}

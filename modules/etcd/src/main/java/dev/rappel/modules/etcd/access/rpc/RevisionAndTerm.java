package dev.rappel.modules.etcd.access.rpc;

/**
 * The header values of a read response.
 *
 * @param revision the current revision
 * @param term the member's Raft term, which increases with every election
 */
public record RevisionAndTerm(long revision, long term) {}

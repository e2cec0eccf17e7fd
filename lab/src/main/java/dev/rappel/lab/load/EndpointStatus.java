package dev.rappel.lab.load;

/**
 * The status reported by a member.
 *
 * @param member the member ID
 * @param leader the ID of the member's current leader, or 0 if there is none
 * @param term the raft term of the member's last applied entry. This term always had a leader, because etcd 3.4 to
 *     3.7 update the field when applying an entry
 * @param version the server version, such as {@code 3.7.1}
 * @param revision the current revision of the member's store
 */
public record EndpointStatus(long member, long leader, long term, String version, long revision) {
    /** Formats an ID as etcdctl does. */
    static String hex(long id) {
        return Long.toHexString(id);
    }
}

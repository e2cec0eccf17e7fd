package dev.rappel.lab.load;

/**
 * The status reported by a member.
 *
 * @param member the member ID
 * @param leader the ID of its current leader; 0 if there is none
 * @param term the raft term of its last applied entry, and thus a term that had a leader (etcd 3.4
 *     to 3.7 set it when applying an entry)
 * @param version the server version, such as {@code 3.7.1}
 */
public record EndpointStatus(long member, long leader, long term, String version) {
    /** Formats an ID as etcdctl does. */
    static String hex(long id) {
        return Long.toHexString(id);
    }
}

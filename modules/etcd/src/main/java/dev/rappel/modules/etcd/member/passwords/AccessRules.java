package dev.rappel.modules.etcd.member.passwords;

import java.util.List;
import java.util.SortedMap;

/**
 * Who may do what in a cluster.
 *
 * @param enabled whether authentication is on
 * @param users the roles of each user
 */
public record AccessRules(
        boolean enabled, SortedMap<String, List<String>> users, SortedMap<String, List<Grant>> roles) {
    /** The name of the user that etcd requires, and of the role that allows everything even if it was never created. */
    public static final String ROOT = "root";

    public List<String> rolesOf(String user) {
        return users.getOrDefault(user, List.of());
    }

    public boolean isRoot(String user) {
        return rolesOf(user).contains(ROOT);
    }

    public List<Grant> grantsOf(String user) {
        return rolesOf(user).stream()
                .flatMap(role -> roles.getOrDefault(role, List.of()).stream())
                .toList();
    }

    /** Whether a user is known to have a permission. Unlike etcd, this does not combine several grants. */
    public boolean allows(String user, Grant wanted) {
        return isRoot(user) || grantsOf(user).stream().anyMatch(grant -> grant.includes(wanted));
    }
}

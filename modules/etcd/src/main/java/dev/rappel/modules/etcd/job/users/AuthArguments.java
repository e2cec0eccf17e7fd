package dev.rappel.modules.etcd.job.users;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Arguments of {@code etcd.auth}. */
public record AuthArguments(
        @Doc("Each role with all of its permissions.")
        @DefaultFromVariable("etcd_roles")
        @ExampleValue("{app: [{prefix: /app/, access: readwrite}]}")
        Optional<Map<String, List<DeclaredPermission>>> roles,

        @Doc("Each user with its `roles`, and its `password` or `no_password: true`. What is omitted stays.")
        @DefaultFromVariable("etcd_users")
        @ExampleValue("{app: {roles: [app], no_password: true}}")
        Optional<Map<String, DeclaredUser>> users,

        @Doc("Whether authentication is on. If omitted, it stays as it is.")
        @DefaultFromVariable("etcd_auth_enabled")
        @ExampleValue("true")
        Optional<Boolean> enabled,

        @Doc("Whether to delete the other users if `users` is given, and the other roles if `roles` is.")
        @DefaultFromVariable("etcd_auth_prune")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean prune,

        @Doc("Whether the API servers and Patronis on the members' hosts use another cluster.")
        @DefaultFromVariable("etcd_auth_ignore_clients")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean ignoreClients,

        @Doc("Only report what would change.") @DefaultValue("false") @ExampleValue("true")
        boolean readOnly,

        @Doc("How long a member may take to write a change to its database.")
        @DefaultFromVariable("etcd_quorum_timeout")
        @DefaultValue("20s")
        @ExampleValue("1m")
        Duration timeout,

        @FlattenedRecord ClientSettings clients,
        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    public AuthArguments {
        if (roles.orElse(Map.of()).containsKey("") || users.orElse(Map.of()).containsKey("")) {
            throw new IllegalArgumentException("the name of a user or a role is empty");
        }
        roles.orElse(Map.of()).forEach((name, permissions) -> {
            if (permissions.stream()
                            .map(DeclaredPermission::toGrant)
                            .map(grant -> List.of(grant.key(), grant.end()))
                            .distinct()
                            .count()
                    < permissions.size()) {
                throw new IllegalArgumentException(
                        "the role " + name + " has two permissions for the same keys; use `access: readwrite`");
            }
        });
    }

    Map<String, DeclaredUser> declaredUsers() {
        return users.orElse(Map.of());
    }

    Optional<String> passwordOf(String user) {
        return Optional.ofNullable(declaredUsers().get(user))
                .flatMap(DeclaredUser::password)
                .map(EtcdCredentials::reveal);
    }
}

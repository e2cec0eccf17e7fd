package dev.rappel.modules.etcd.job.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import dev.rappel.modules.etcd.member.passwords.AccessRules;
import dev.rappel.modules.etcd.member.passwords.Grant;
import dev.rappel.modules.etcd.member.passwords.StoredAuth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Applies the steps for random declarations to a model of etcd's auth store. */
final class AuthDifferenceTest {
    private static final List<String> ROLES = List.of("a", "b", "root");

    private final SortedMap<String, List<String>> users = new TreeMap<>();
    private final SortedMap<String, List<Grant>> roles = new TreeMap<>();

    @Test
    void the_steps_reach_the_declaration_and_keep_the_rest() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            AuthArguments args = declaration(random);
            Set<String> expected = new TreeSet<>(args.declaredUsers().keySet());
            if (!args.prune()) {
                expected.addAll(users.keySet());
            }

            steps(args).forEach(step -> apply(AuthStep.of(step.toAct(args))));

            assertThat(users.keySet()).isEqualTo(expected);
            args.declaredUsers()
                    .forEach((name, user) -> assertThat(users.get(name))
                            .containsExactlyInAnyOrderElementsOf(user.roles().orElseThrow()));
            args.roles()
                    .orElseThrow()
                    .forEach((name, permissions) -> assertThat(roles.get(name))
                            .containsExactlyInAnyOrderElementsOf(permissions.stream()
                                    .map(DeclaredPermission::toGrant)
                                    .toList()));
            assertThat(steps(args)).isEmpty();
        }
    }

    private List<AuthStep> steps(AuthArguments args) {
        return new AuthDifference(
                        List.of(new StoredAuth(1, new AccessRules(false, users, roles), new TreeMap<>())), args)
                .steps();
    }

    private static AuthArguments declaration(Random random) {
        Map<String, List<DeclaredPermission>> declaredRoles = new TreeMap<>();
        for (String role : some(random, ROLES)) {
            declaredRoles.put(
                    role,
                    some(random, List.of("", "l", "m")).stream()
                            .map(end -> new DeclaredPermission(
                                    List.of(Grant.Access.values()).get(random.nextInt(3)),
                                    Optional.empty(),
                                    Optional.of("k"),
                                    Optional.of(end).filter(text -> !text.isEmpty())))
                            .toList());
        }
        Map<String, DeclaredUser> declaredUsers = new TreeMap<>();
        for (String user : some(random, List.of("x", "y", "z"))) {
            declaredUsers.put(
                    user, new DeclaredUser(Optional.of(some(random, declaredRoles.keySet())), Optional.empty(), true));
        }
        return new AuthArguments(
                Optional.of(declaredRoles),
                Optional.of(declaredUsers),
                Optional.empty(),
                random.nextBoolean(),
                false,
                false,
                Duration.ZERO,
                ClientSettings.DEFAULTS,
                MemberAccess.DEFAULTS);
    }

    private static List<String> some(Random random, Collection<String> all) {
        return all.stream().filter(_ -> random.nextBoolean()).toList();
    }

    /** Fails where etcd rejects the request. All permissions have one key, so only the first is updated in place. */
    private void apply(AuthStep step) {
        List<Grant> grants = roles.getOrDefault(step.name(), List.of());
        List<String> held = users.getOrDefault(step.name(), List.of());
        switch (step.operation()) {
            case ADD_ROLE ->
                assertThat(roles.put(step.name(), new ArrayList<>())).isNull();
            case ADD_USER ->
                assertThat(users.put(step.name(), new ArrayList<>())).isNull();
            case GRANT_PERMISSION, REPLACE_PERMISSION -> {
                Grant grant = step.grant().orElseThrow();
                if (!grants.isEmpty() && grants.getFirst().hasRangeOf(grant)) {
                    grants.set(0, grant);
                } else {
                    grants.add(grant);
                }
            }
            case REVOKE_PERMISSION ->
                assertThat(grants.removeIf(step.grant().orElseThrow()::hasRangeOf))
                        .isTrue();
            case GRANT_ROLE -> {
                assertThat(roles).containsKey(step.role());
                held.add(step.role());
            }
            case REVOKE_ROLE -> assertThat(held.remove(step.role())).isTrue();
            case DELETE_USER -> assertThat(users.remove(step.name())).isNotNull();
            case DELETE_ROLE -> {
                assertThat(roles.remove(step.name())).isNotNull();
                users.values().forEach(each -> each.remove(step.name()));
            }
            case DISABLE, ENABLE, SET_PASSWORD -> throw new AssertionError("not declared: " + step);
        }
    }
}

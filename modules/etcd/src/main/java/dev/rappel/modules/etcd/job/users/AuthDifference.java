package dev.rappel.modules.etcd.job.users;

import com.google.protobuf.ByteString;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.job.users.AuthStep.Operation;
import dev.rappel.modules.etcd.member.passwords.AccessRules;
import dev.rappel.modules.etcd.member.passwords.Grant;
import dev.rappel.modules.etcd.member.passwords.StoredAuth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the declared users and roles with the stored ones. Has no side effects.
 *
 * @param members what each member stores; only the passwords may differ
 * @param comparedPasswords the results of {@link #accepts} so far, because bcrypt is slow
 */
record AuthDifference(List<StoredAuth> members, AuthArguments args, Map<List<String>, Boolean> comparedPasswords) {
    AuthDifference(List<StoredAuth> members, AuthArguments args) {
        this(members, args, new ConcurrentHashMap<>());
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return members.toString();
    }

    AccessRules before() {
        return members.getFirst().rules();
    }

    AccessRules after() {
        SortedMap<String, List<Grant>> roles = new TreeMap<>(before().roles());
        args.roles().ifPresent(declared -> {
            // Deleting the role root would take it from its users.
            roles.keySet().removeIf(name -> args.prune() && !name.equals(AccessRules.ROOT));
            declared.forEach((name, permissions) -> roles.put(
                    name, permissions.stream().map(DeclaredPermission::toGrant).toList()));
        });
        SortedMap<String, List<String>> users = new TreeMap<>(before().users());
        users.keySet()
                .removeIf(name -> args.prune()
                        && args.users().isPresent()
                        && !args.declaredUsers().containsKey(name));
        users.replaceAll((_, held) -> held.stream()
                .filter(role -> roles.containsKey(role) || role.equals(AccessRules.ROOT))
                .toList());
        args.declaredUsers()
                .forEach((name, user) -> users.put(
                        name,
                        user.roles().orElseGet(() -> users.getOrDefault(name, List.of())).stream()
                                .distinct()
                                .sorted()
                                .toList()));
        return new AccessRules(args.enabled().orElse(before().enabled()), users, roles);
    }

    /** Whether every member accepts a password now. */
    boolean accepts(String user, String password) {
        return comparedPasswords.computeIfAbsent(
                List.of(user, password),
                _ -> members.stream()
                        .map(member -> member.hash(user))
                        .distinct()
                        .allMatch(hash -> StoredAuth.matches(hash, password)));
    }

    boolean willAccept(String user, String password) {
        return args.passwordOf(user).map(password::equals).orElseGet(() -> accepts(user, password));
    }

    /** Returns why etcd cannot be brought into the declared state. */
    List<ClusterProblem> problems() {
        AccessRules after = after();
        List<ClusterProblem> problems = new ArrayList<>();
        new TreeMap<>(args.declaredUsers()).forEach((name, user) -> {
            String who = "the user " + name;
            boolean exists = before().users().containsKey(name);
            boolean hasPassword = !members.getFirst().hash(name).isEmpty();
            if (!exists && user.password().isEmpty() && !user.noPassword()) {
                problems.add(new ClusterProblem(
                        who,
                        "it is new and has no password",
                        "give it a `password`, or `no_password: true` if it has a certificate"));
            } else if (exists
                    && (hasPassword ? user.noPassword() : user.password().isPresent())) {
                problems.add(new ClusterProblem(
                        who,
                        "etcd cannot change whether a user has a password",
                        "delete it first: etcdctl user delete " + ShellWords.quote(name)));
            }
            after.rolesOf(name).stream()
                    .filter(role ->
                            !role.equals(AccessRules.ROOT) && !after.roles().containsKey(role))
                    .forEach(role -> problems.add(new ClusterProblem(
                            who, "its role " + role + " would not exist", "declare the role in etcd_roles")));
        });
        if (after.enabled() && !after.isRoot(AccessRules.ROOT)) {
            problems.add(new ClusterProblem(
                    "the user root",
                    "authentication needs it, with the role root",
                    "declare it in etcd_users, with `roles: [root]`"));
        }
        if (after.enabled() && !before().enabled()) {
            after.users().keySet().stream()
                    .filter(user -> args.passwordOf(user).isEmpty()
                            && members.stream()
                                    .map(member -> member.hash(user))
                                    .distinct()
                                    .anyMatch(hash -> StoredAuth.matches(hash, "")))
                    .forEach(user -> problems.add(new ClusterProblem(
                            "the user " + user,
                            "a member would accept an empty password for it",
                            "declare its `password` in etcd_users")));
        }
        return problems;
    }

    List<AuthStep> steps() {
        AccessRules before = before();
        AccessRules after = after();
        List<AuthStep> steps = new ArrayList<>();
        if (before.enabled() != after.enabled()) {
            steps.add(new AuthStep(after.enabled() ? Operation.ENABLE : Operation.DISABLE, ""));
        }
        only(after.roles().keySet(), before.roles().keySet())
                .forEach(role -> steps.add(new AuthStep(Operation.ADD_ROLE, role)));
        only(before.roles().keySet(), after.roles().keySet())
                .forEach(role -> steps.add(new AuthStep(Operation.DELETE_ROLE, role)));
        only(before.users().keySet(), after.users().keySet())
                .forEach(user -> steps.add(new AuthStep(Operation.DELETE_USER, user)));
        after.roles()
                .forEach((role, wanted) ->
                        steps.addAll(permissions(role, before.roles().getOrDefault(role, List.of()), wanted)));
        after.users().forEach((user, wanted) -> {
            if (!before.users().containsKey(user)) {
                steps.add(new AuthStep(Operation.ADD_USER, user));
            } else if (args.passwordOf(user)
                    .filter(password -> !accepts(user, password))
                    .isPresent()) {
                steps.add(new AuthStep(Operation.SET_PASSWORD, user));
            }
            only(wanted, before.rolesOf(user))
                    .forEach(role -> steps.add(new AuthStep(Operation.GRANT_ROLE, user, role)));
            only(before.rolesOf(user), wanted)
                    .forEach(role -> steps.add(new AuthStep(Operation.REVOKE_ROLE, user, role)));
        });
        return steps.stream()
                .sorted(Comparator.comparing(AuthStep::operation))
                .flatMap(step -> withPrecedingRevocation(step, after))
                .toList();
    }

    private static List<AuthStep> permissions(String role, List<Grant> held, List<Grant> wanted) {
        List<AuthStep> steps = new ArrayList<>();
        Map<List<ByteString>, Set<Grant>> present = byRange(held);
        byRange(wanted).forEach((range, grants) -> {
            Set<Grant> old = present.remove(range);
            if (!grants.equals(old)) {
                steps.add(new AuthStep(
                        old == null ? Operation.GRANT_PERMISSION : Operation.REPLACE_PERMISSION,
                        role,
                        grants.iterator().next()));
            }
        });
        present.values()
                .forEach(grants -> steps.add(new AuthStep(
                        Operation.REVOKE_PERMISSION, role, grants.iterator().next())));
        return steps;
    }

    private static Map<List<ByteString>, Set<Grant>> byRange(List<Grant> grants) {
        return grants.stream()
                .collect(Collectors.groupingBy(
                        grant -> List.of(grant.key(), grant.end()),
                        LinkedHashMap::new,
                        Collectors.toCollection(LinkedHashSet::new)));
    }

    /** etcd updates a permission in place only if it is the first with its key, and otherwise keeps both (auth/store.go). */
    private Stream<AuthStep> withPrecedingRevocation(AuthStep step, AccessRules after) {
        if (step.operation() != Operation.REPLACE_PERMISSION) {
            return Stream.of(step);
        }
        Grant wanted = step.grant().orElseThrow();
        List<Grant> sameKey = Stream.of(before(), after)
                .flatMap(rules -> rules.roles().getOrDefault(step.name(), List.of()).stream())
                .filter(grant -> grant.key().equals(wanted.key()))
                .toList();
        return sameKey.size() == 2
                ? Stream.of(step)
                : Stream.of(
                        new AuthStep(
                                Operation.REVOKE_PERMISSION,
                                step.name(),
                                sameKey.stream()
                                        .filter(wanted::hasRangeOf)
                                        .findFirst()
                                        .orElseThrow()),
                        new AuthStep(Operation.GRANT_PERMISSION, step.name(), wanted));
    }

    private static Stream<String> only(Collection<String> in, Collection<String> notIn) {
        return in.stream().filter(name -> !notIn.contains(name));
    }
}

package dev.rappel.modules.etcd.auth;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/**
 * The members that accept an empty password for a user. Neither the hash of the keys nor the auth revision shows that.
 *
 * @param unchecked why a member could not be examined, by host
 */
public record EmptyPasswords(List<ClusterProblem> problems, Map<String, Failure> unchecked) {
    public static final EmptyPasswords NONE = new EmptyPasswords(List.of(), Map.of());

    /** Whether there is a reason to look: a member runs 3.4, or rejects Rappel's own login. */
    public static boolean arePossible(ClusterState cluster) {
        return PasswordLog.isAppliedBy34(cluster)
                || cluster.unresponsive().stream().anyMatch(member -> member.reason() == MemberReason.LOGIN_NEEDED);
    }

    /** @param hosts those with a running member */
    public static EmptyPasswords find(List<HostAccess> hosts, MemberAccessByHost connections)
            throws InterruptedException {
        Map<String, StoredUsers> users = new ConcurrentSkipListMap<>();
        Map<String, Failure> unchecked = new ConcurrentSkipListMap<>();
        var _ = new Parallel(hosts.size()).each(hosts, host -> {
            try {
                users.put(host.name(), StoredUsers.on(host, connections));
            } catch (Failure failure) {
                unchecked.put(host.name(), failure);
            }
            return host;
        });
        return new EmptyPasswords(problems(users), unchecked);
    }

    /** With authentication off, an empty password counts only if the members disagree about it. */
    static List<ClusterProblem> problems(Map<String, StoredUsers> byHost) {
        Set<String> empty = byHost.values().stream()
                .flatMap(users -> users.hashes().values().stream())
                .distinct()
                .filter(EmptyPasswords::isOfEmptyPassword)
                .collect(Collectors.toSet());
        List<ClusterProblem> problems = new ArrayList<>();
        byHost.forEach((host, users) -> {
            List<String> names = users.hashes().keySet().stream()
                    .filter(name -> empty.contains(users.hashes().get(name)))
                    .filter(name -> users.enabled()
                            || !byHost.values().stream()
                                    .allMatch(other ->
                                            empty.contains(other.hashes().getOrDefault(name, ""))))
                    .toList();
            if (!names.isEmpty()) {
                problems.add(new ClusterProblem(
                        host, "it accepts an empty password for " + String.join(", ", names), repair(names)));
            }
        });
        return problems;
    }

    private static boolean isOfEmptyPassword(String hash) {
        // etcd accepts no password for a hash that it cannot parse.
        return hash.matches("\\$2[aby]\\$\\d\\d\\$[./A-Za-z0-9]{53}") && OpenBSDBCrypt.checkPassword(hash, new byte[0]);
    }

    private static String repair(List<String> users) {
        return users.stream()
                .map(user -> "etcdctl user passwd " + ShellWords.quote(user))
                .collect(Collectors.joining(
                        "; ", "set each password again as root, through a member on 3.4 if there is one: ", ""));
    }

    /** @throws Failure unless a member is known to accept no empty password that its peers reject */
    public static void requireLikePeers(HostAccess member, List<HostAccess> peers, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        Map<String, StoredUsers> users = new TreeMap<>();
        for (HostAccess host : Stream.concat(Stream.of(member), peers.stream()).toList()) {
            users.put(
                    host.name(),
                    new StoredUsers(false, StoredUsers.on(host, connections).hashes()));
        }
        List<ClusterProblem> own = problems(users).stream()
                .filter(problem -> problem.who().equals(member.name()))
                .toList();
        if (!own.isEmpty()) {
            throw ClusterProblem.failure(Failure.Kind.FAILED, member.name() + " was not promoted", own);
        }
    }
}

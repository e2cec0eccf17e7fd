package dev.rappel.modules.etcd.member.passwords;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that accept an empty password for a user. Neither the hash of the keys nor the auth revision shows that.
 *
 * @param stored the users of each member that could be examined, by host
 * @param accepted those among them with an empty password, by host
 * @param unchecked why a member could not be examined, by host
 */
public record EmptyPasswords(
        SortedMap<String, StoredAuth> stored,
        SortedMap<String, List<String>> accepted,
        Map<String, Failure> unchecked) {
    public static final EmptyPasswords NONE = of(new TreeMap<>(), Map.of(), new Verdicts());

    /** Remembers which hashes are those of the empty password, because bcrypt takes a tenth of a second for each. */
    static final class Verdicts {
        private final Map<String, Boolean> byHash = new ConcurrentHashMap<>();

        boolean isEmptyPassword(String hash) {
            return byHash.computeIfAbsent(hash, _ -> StoredAuth.matches(hash, ""));
        }
    }

    /** Whether there is a reason to look: a member runs 3.4, or rejects Rappel's own login. */
    public static boolean arePossible(ClusterState cluster) {
        return PasswordLog.isAppliedBy34(cluster)
                || cluster.unresponsive().stream().anyMatch(member -> member.reason() == MemberReason.LOGIN_NEEDED);
    }

    public static EmptyPasswords find(List<HostAccess> hosts, MemberAccessByHost connections)
            throws InterruptedException {
        SortedMap<String, StoredAuth> stored = new ConcurrentSkipListMap<>();
        Map<String, Failure> unchecked = new ConcurrentSkipListMap<>();
        var _ = new Parallel(Math.max(1, hosts.size())).each(hosts, host -> {
            try {
                stored.put(host.name(), StoredAuth.on(new Etcd(host, connections)));
            } catch (Failure failure) {
                unchecked.put(host.name(), failure);
            }
            return host;
        });
        return hosts.isEmpty()
                ? NONE
                : of(stored, unchecked, hosts.getFirst().runScoped(Verdicts.class, Verdicts.class, Verdicts::new));
    }

    static EmptyPasswords of(SortedMap<String, StoredAuth> stored, Map<String, Failure> unchecked, Verdicts verdicts) {
        Set<String> empty = stored.values().stream()
                .flatMap(auth -> auth.hashes().values().stream())
                .distinct()
                .filter(verdicts::isEmptyPassword)
                .collect(Collectors.toSet());
        SortedMap<String, List<String>> accepted = new TreeMap<>();
        stored.forEach((host, auth) -> accepted.put(
                host,
                auth.hashes().keySet().stream()
                        .filter(user -> empty.contains(auth.hash(user)))
                        .toList()));
        return new EmptyPasswords(stored, accepted, unchecked);
    }

    public boolean isEnabled() {
        return stored.values().stream().anyMatch(auth -> auth.rules().enabled());
    }

    /** Returns all hosts, whether or not their members could be examined. */
    public List<String> hosts() {
        return Stream.concat(stored.keySet().stream(), unchecked.keySet().stream())
                .sorted()
                .toList();
    }

    /** Whether a host's member lets anybody log in as a user whom its peers protect. */
    public boolean exposes(String host) {
        return isEnabled() && !disputed().accepted.getOrDefault(host, List.of()).isEmpty();
    }

    /** Omits the users whose password is empty on every member, which may be on purpose. */
    public EmptyPasswords disputed() {
        SortedMap<String, List<String>> disputed = new TreeMap<>(accepted);
        disputed.replaceAll((_, users) -> users.stream()
                .filter(user -> !accepted.values().stream().allMatch(other -> other.contains(user)))
                .toList());
        return new EmptyPasswords(stored, disputed, unchecked);
    }

    /** With authentication off, an empty password counts only if the members disagree about it. */
    public List<ClusterProblem> problems() {
        return (isEnabled() ? this : disputed())
                .accepted.entrySet().stream()
                        .filter(host -> !host.getValue().isEmpty())
                        .map(host -> new ClusterProblem(
                                host.getKey(),
                                "it accepts an empty password for " + String.join(", ", host.getValue()),
                                repair(host.getValue())))
                        .toList();
    }

    private String repair(List<String> users) {
        // etcdctl cannot log in with an empty password.
        String login = isEnabled() && users.contains(AccessRules.ROOT)
                ? " (if root cannot log in to any such member, disable authentication meanwhile through another)"
                : "";
        return users.stream()
                .map(user -> "etcdctl user passwd " + ShellWords.quote(user))
                .collect(Collectors.joining(
                        "; ", "set each password again as root, through a member on 3.4 if there is one: ", login));
    }

    /** @throws Failure unless a member is known to accept no empty password that its peers reject */
    public static void requireLikePeers(HostAccess member, List<HostAccess> peers, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        EmptyPasswords found =
                find(Stream.concat(Stream.of(member), peers.stream()).toList(), connections);
        if (!found.unchecked.isEmpty()) {
            throw found.unchecked.values().iterator().next();
        }
        List<ClusterProblem> own = found.disputed().problems().stream()
                .filter(problem -> problem.who().equals(member.name()))
                .toList();
        if (!own.isEmpty()) {
            throw ClusterProblem.failure(Failure.Kind.FAILED, member.name() + " was not promoted", own);
        }
    }

    /** @throws Failure if a member rejects Rappel's login because it has an empty password for that user */
    public static void requireNoneForLogin(HostAccess member, MemberAccess access)
            throws Failure, InterruptedException {
        EmptyPasswords found = find(List.of(member), access);
        if (access.user()
                .filter(found.accepted.getOrDefault(member.name(), List.of())::contains)
                .isPresent()) {
            throw ClusterProblem.failure(
                    Failure.Kind.FAILED,
                    member.name() + " has lost a password, which no rollback restores",
                    found.problems());
        }
    }
}

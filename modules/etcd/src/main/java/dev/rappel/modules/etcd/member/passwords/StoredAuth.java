package dev.rappel.modules.etcd.member.passwords;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.BoltTree;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/**
 * The users and roles in a member's database. Reading them needs no login, leaves no failed one in an audit log, and
 * also works while authentication is off.
 *
 * @param revision rises with every change to a user or a role
 * @param hashes the bcrypt hash of each user that has a password
 */
public record StoredAuth(long revision, AccessRules rules, SortedMap<String, String> hashes) {

    /** @throws Failure if the member is not running, or its database cannot be read */
    public static StoredAuth on(Etcd etcd) throws Failure, InterruptedException {
        String path = MemberConnector.dataDir(etcd) + "/member/snap/db";
        return HostDatabase.read(etcd.host(), path, StoredAuth::read)
                .orElseThrow(() -> Failure.of(
                                Failure.Kind.FAILED,
                                "cannot read the users in " + path + " on "
                                        + etcd.host().name())
                        .help("run the task with `become: true`"));
    }

    public static StoredAuth read(BackendSummary.Source source, long length) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        SortedMap<String, List<String>> users = new TreeMap<>();
        SortedMap<String, List<Grant>> roles = new TreeMap<>();
        try {
            BoltTree tree = BoltTree.open(source, length);
            tree.require("auth", "authUsers", "authRoles");
            tree.forEach("authUsers", (_, stored) -> {
                User user = User.parseFrom(stored);
                users.put(user.getName().toStringUtf8(), List.copyOf(user.getRolesList()));
                if (!user.getPassword().isEmpty()) {
                    hashes.put(user.getName().toStringUtf8(), user.getPassword().toStringUtf8());
                }
            });
            tree.forEach("authRoles", (_, stored) -> {
                Role role = Role.parseFrom(stored);
                roles.put(
                        role.getName().toStringUtf8(),
                        role.getKeyPermissionList().stream().map(Grant::of).toList());
            });
            long revision = tree.value("auth", "authRevision")
                    .map(bytes -> ByteBuffer.wrap(bytes).getLong())
                    .orElse(0L);
            return new StoredAuth(revision, new AccessRules(BackendSummary.isAuthEnabled(tree), users, roles), hashes);
        } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
            throw new IOException("a page is corrupt", e);
        }
    }

    /** Whether etcd accepts a password for a hash. It accepts none for one that it cannot parse. */
    public static boolean matches(String hash, String password) {
        return hash.matches("\\$2[aby]\\$\\d\\d\\$[./A-Za-z0-9]{53}")
                && OpenBSDBCrypt.checkPassword(hash, password.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a user's hash; an empty string if it has none. */
    public String hash(String user) {
        return hashes.getOrDefault(user, "");
    }

    /** Omits the hashes, from which a password could be guessed. */
    @Override
    public String toString() {
        return rules.toString();
    }
}

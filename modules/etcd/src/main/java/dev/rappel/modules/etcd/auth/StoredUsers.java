package dev.rappel.modules.etcd.auth;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.database.BackendSummary;
import dev.rappel.modules.etcd.database.BoltTree;
import dev.rappel.modules.etcd.database.HostDatabase;
import io.etcd.jetcd.api.User;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The users in a member's database. Reading them needs no login, leaves no failed one in an audit log, and also works
 * while authentication is off.
 *
 * @param hashes the bcrypt hash of each user that has a password
 */
record StoredUsers(boolean enabled, SortedMap<String, String> hashes) {

    /** @throws Failure if the database cannot be read */
    static StoredUsers on(HostAccess host, MemberAccessByHost connections) throws Failure, InterruptedException {
        String path = MemberConnector.dataDir(host, connections) + "/member/snap/db";
        return HostDatabase.read(host, path, StoredUsers::read)
                .orElseThrow(
                        () -> Failure.of(Failure.Kind.FAILED, "cannot read the users in " + path + " on " + host.name())
                                .help("run the task with `become: true`"));
    }

    private static StoredUsers read(BackendSummary.Source source, long length) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        try {
            BoltTree tree = BoltTree.open(source, length);
            tree.forEach("authUsers", (_, stored) -> {
                User user = User.parseFrom(stored);
                if (!user.getPassword().isEmpty()) {
                    hashes.put(user.getName().toStringUtf8(), user.getPassword().toStringUtf8());
                }
            });
            return new StoredUsers(BackendSummary.isAuthEnabled(tree), hashes);
        } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
            throw new IOException("a page is corrupt", e);
        }
    }

    /** Omits the hashes, from which a password could be guessed. */
    @Override
    public String toString() {
        return hashes.keySet().toString();
    }
}

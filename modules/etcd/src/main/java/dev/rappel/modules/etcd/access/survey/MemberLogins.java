package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.Login;
import dev.rappel.modules.etcd.access.rpc.TokenCache;
import java.util.List;
import java.util.Optional;

/** Gives all connections of a command to one member the same token. */
public final class MemberLogins {
    private MemberLogins() {}

    /** @param process identifies the member's process, whose successor needs a new token; empty if it is unknown */
    static Optional<Login> onHost(Etcd etcd, String process) throws Failure, InterruptedException {
        return login(etcd, "", process);
    }

    /** Returns the login to a member that is reached through another one's host; empty without a user. */
    public static Optional<Login> atUrl(HostAccess via, MemberAccess access, Endpoint.Url url)
            throws Failure, InterruptedException {
        return login(new Etcd(via, access), url.written(), "");
    }

    private static Optional<Login> login(Etcd etcd, String url, String process) throws Failure, InterruptedException {
        MemberAccess access = etcd.access();
        if (access.credentials().isEmpty()) {
            return Optional.empty();
        }
        EtcdCredentials user = access.credentials().get();
        TokenCache tokens = etcd.host()
                .connectionCache()
                .get(List.of(TokenCache.class, access, url), url, TokenCache.class, _ -> true, TokenCache::new);
        tokens.useWith(process);
        return Optional.of(new Login(
                user,
                access.loginTimeout(),
                tokens,
                Optional.of(() -> newTokenOfVoter(etcd.host(), etcd.connections(), user))));
    }

    /** A voter's cached token will not do: a learner knows only those that were issued since its start. */
    private static Optional<Value.Secret> newTokenOfVoter(
            HostAccess learner, MemberAccessByHost connections, EtcdCredentials user)
            throws Failure, InterruptedException {
        for (HostAccess other : learner.partitionHosts()) {
            MemberAccess access = connections.of(other);
            try (EtcdClient rpc = MemberConnector.connect(
                    other, access, new Login(user, access.loginTimeout(), new TokenCache(), Optional.empty()))) {
                return rpc.token();
            } catch (Failure ignored) {
                // Try the next member.
            }
        }
        throw Failure.of(
                        Failure.Kind.FAILED,
                        "a learner cannot authenticate the user " + user.user() + ", and no voter did")
                .reason(EtcdError.NOT_SUPPORTED_FOR_LEARNER);
    }
}

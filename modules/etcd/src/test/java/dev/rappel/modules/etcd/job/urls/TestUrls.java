package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.change.TestMember;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;

/** Members for the rules that need no host. */
final class TestUrls {
    static final String OLD = "10.0.0.1";
    static final String NEW = "10.0.0.2";

    private TestUrls() {}

    /** @param flags added to, or replacing, those of a plain member at the address */
    static MemberUrls member(String listedUrl, String address, String... flags) {
        String unit = """
    [Service]
    ExecStart=/bin/etcd --name=a --listen-peer-urls=http://%1$s:2380 --initial-advertise-peer-urls=http://%1$s:2380 \
    --listen-client-urls=http://%1$s:2379,http://127.0.0.1:2379 --advertise-client-urls=http://%1$s:2379 %2$s
    """.formatted(address, String.join(" ", flags));
        HostAccess host = (HostAccess) Proxy.newProxyInstance(
                HostAccess.class.getClassLoader(),
                new Class<?>[] {HostAccess.class},
                (_, method, _) -> switch (method.getName()) {
                    case "name" -> "a";
                    case "hashCode" -> 0;
                    case "read" -> Optional.empty();
                    default -> throw new AssertionError(method);
                });
        return new MemberUrls(
                host,
                TestMember.of(TestMember.unit(unit), "binary etcd 00 3.6.14 - /bin/etcd"),
                Optional.of(new ListedMember(1, "a", List.of(listedUrl), List.of(), false)));
    }

    static MemberUrls plain(String... flags) {
        return member(peerUrl(OLD), OLD, flags);
    }

    static String peerUrl(String address) {
        return "http://" + address + ":2380";
    }
}

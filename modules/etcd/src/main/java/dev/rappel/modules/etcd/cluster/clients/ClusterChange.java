package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.util.ArrayList;
import java.util.List;

/** What a change does to the members, as their clients see it. */
public record ClusterChange(List<MemberChange> members) {

    /** One member before and after. */
    public record MemberChange(MemberListeners listeners, MemberService before, MemberService after) {}

    /** Returns the check of a client on a host. An endpoint that leads to no member, such as a proxy's, is not judged. */
    public ClientCheck check(DependentClient client, HostAccess from) throws Failure, InterruptedException {
        List<ClientCheck.Route> routes = new ArrayList<>();
        for (Endpoint.Url endpoint : client.endpoints()) {
            for (MemberChange member : members) {
                if (member.listeners().isReachedAt(endpoint, from)) {
                    routes.add(new ClientCheck.Route(endpoint, member.before(), member.after()));
                }
            }
        }
        return new ClientCheck(client, routes);
    }
}

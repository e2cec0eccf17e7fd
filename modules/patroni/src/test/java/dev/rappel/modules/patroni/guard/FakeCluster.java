package dev.rappel.modules.patroni.guard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.patroni.host.HostInstances;
import dev.rappel.testkit.VirtualTimeHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The REST APIs and the hosts of a healthy cluster, with the primary a and the replicas b and c. */
final class FakeCluster implements AutoCloseable {

    final ObjectNode config = JsonMapper.shared().createObjectNode();
    final Member a = new Member("a", "leader", "primary");
    final Member b = new Member("b", "replica", "replica");
    final Member c = new Member("c", "replica", "replica");
    final List<HostAccess> play = new ArrayList<>(List.of(a, b, c));

    /** The bodies of the POST requests. */
    final List<String> posts = new CopyOnWriteArrayList<>();

    volatile int postStatus = 400;

    private final HttpServer server;

    /** A member and its host. */
    final class Member extends VirtualTimeHost {
        final ObjectNode listing = JsonMapper.shared().createObjectNode();
        final ObjectNode status = JsonMapper.shared().createObjectNode();

        /** What postmaster.sh prints. */
        String postmaster = "binary /usr/bin/postgres\n";

        private final String name;
        private String discovered = "";
        private String unitState = "active";

        private Member(String name, String listedRole, String role) {
            this.name = name;
            listing.put("name", name).put("role", listedRole);
            status.put("state", "running").put("role", role).put("database_system_identifier", "7001");
            status.putObject("patroni").put("version", "4.1.4");
            status.putObject("xlog").put(role.equals("primary") ? "location" : "replayed_location", 5000);
        }

        /** Stops Patroni; discover.sh then prints these lines. */
        void stop(String state, String leftovers) {
            unitState = state;
            discovered = "enabled patroni.service inactive\n" + leftovers;
        }

        void start() {
            String address = "127.0.0.1:" + server.getAddress().getPort() + "/" + name;
            String yaml = "{scope: pg, name: %s, restapi: {connect_address: '%s'}, postgresql: {data_dir: /data}}"
                    .formatted(name, address);
            listing.put("api_url", "http://" + address + "/patroni");
            unitState = "active";
            discovered = "process 7 patroni.service\nfile %s\nserver patroni.service pg\naffected patroni.service\n"
                    .formatted(Base64.getEncoder().encodeToString(yaml.getBytes(StandardCharsets.UTF_8)));
        }

        /** Gives Patroni this {@code etcd3} section, and lets the interrupted unit be the host's etcd. */
        void useEtcd(String section) {
            String yaml = "etcd3: " + section;
            discovered = discovered.replace(
                            "affected patroni.service",
                            "file " + Base64.getEncoder().encodeToString(yaml.getBytes(StandardCharsets.UTF_8)))
                    + "etcd etcd.service\nnames " + name + " 10.0.0." + (name.charAt(0) - 'a' + 1)
                    + " \naffected etcd.service\n";
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public ScriptResult run(Script script) {
            if (script.text().equals(HostInstances.script(List.of()).text())) {
                return new ScriptResult(0, discovered, "");
            }
            return new ScriptResult(
                    0, script.text().startsWith("systemctl") ? "ActiveState=" + unitState : postmaster, "");
        }

        @Override
        public List<HostAccess> partitionHosts() {
            return play;
        }
    }

    FakeCluster() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        for (Member member : List.of(a, b, c)) {
            server.createContext("/" + member.name, exchange -> answer(member, exchange));
            member.start();
        }
        standbys("b async", "c async");
        server.start();
    }

    /** Sets the standbys that a lists, each as a name and a {@code sync_state}. */
    void standbys(String... standbys) {
        var senders = a.status.putArray("replication");
        for (String standby : standbys) {
            String[] fields = standby.split(" ", 2);
            senders.addObject()
                    .put("application_name", fields[0])
                    .put("state", "streaming")
                    .put("sync_state", fields[1]);
        }
    }

    private void answer(Member member, HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("POST")) {
                posts.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(postStatus, -1);
                return;
            }
            ObjectNode cluster = JsonMapper.shared().createObjectNode();
            cluster.putArray("members").add(a.listing).add(b.listing).add(c.listing);
            byte[] body = JsonMapper.shared()
                    .writeValueAsBytes(
                            switch (exchange.getRequestURI().getPath().substring(2)) {
                                case "/cluster" -> cluster;
                                case "/config" -> config;
                                default -> member.status;
                            });
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.rpc.Endpoint;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a running member accepts peer connections.
 *
 * @param name the member's name
 * @param urls the addresses at which its own host reaches it
 */
public record PeerListener(String name, List<Endpoint.Url> urls) {
    private static final String DEFAULT_URL = "http://localhost:2380";

    public PeerListener {
        urls = List.copyOf(urls);
    }

    /** Reads the options of the unit's process. */
    public static PeerListener of(HostAccess host, String unit) throws Failure, InterruptedException {
        RunningMemberOptions options = RunningMemberOptions.of(host, unit);
        // etcd checks the caller's address against its certificate, which may not name the loopback address.
        String advertised =
                urls(options, "initial-advertise-peer-urls").getFirst().host();
        List<Endpoint.Url> urls = new ArrayList<>();
        for (Endpoint.Url url : urls(options, "listen-peer-urls")) {
            if (url.host().equals("0.0.0.0") || url.host().equals("::")) {
                urls.add(new Endpoint.Url(url.tls(), "127.0.0.1", url.port()));
                urls.add(new Endpoint.Url(url.tls(), advertised, url.port()));
            } else {
                urls.add(url);
            }
        }
        return new PeerListener(options.option("name").orElse("default"), urls);
    }

    private static List<Endpoint.Url> urls(RunningMemberOptions options, String option) throws Failure {
        List<Endpoint.Url> urls = new ArrayList<>();
        for (String url : options.option(option).orElse(DEFAULT_URL).split(",", -1)) {
            urls.add(Endpoint.Url.parse(url));
        }
        return urls;
    }
}

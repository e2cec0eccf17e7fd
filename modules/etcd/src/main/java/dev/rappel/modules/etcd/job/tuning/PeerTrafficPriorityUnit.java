package dev.rappel.modules.etcd.job.tuning;

import java.util.List;
import java.util.SortedSet;

/**
 * The systemd unit that prioritizes peer traffic. It takes effect on installation and at every boot.
 *
 * @param interfaces the interfaces that lead to the peers
 * @param peers the peer ports
 * @param clients the client ports
 */
record PeerTrafficPriorityUnit(List<String> interfaces, SortedSet<Integer> peers, SortedSet<Integer> clients) {
    static final String NAME = "etcd-traffic.service";

    /** The handle that identifies our qdiscs. */
    static final String HANDLE = "2380:";

    private static final String START = """
        # Written by Rappel's etcd.traffic: packets for etcd's peers go before those for its clients.
        [Unit]
        Description=Send to etcd's peers before its clients
        Wants=network-online.target
        After=network-online.target

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        """;

    /**
     * Sets up the qdisc of one interface. The {@code prio} qdisc has three bands, and unmarked traffic goes to the
     * second. Kernels that lack {@code prio} use {@code htb} with a rate above any link speed, which prioritizes in
     * the same way and never throttles.
     */
    private static final String QUEUES = """
        ExecStart=/bin/sh -c "TC qdisc add dev IF root handle 2380: prio || { \\
          TC qdisc add dev IF root handle 2380: htb default 2 && \\
          TC class add dev IF parent 2380: classid 2380:1 htb rate 100gbit burst 1m cburst 1m quantum 60000 prio 0 && \\
          TC class add dev IF parent 2380: classid 2380:2 htb rate 100gbit burst 1m cburst 1m quantum 60000 prio 1; }"
        """;

    private static final String END = """
        ExecStopPost=-TC qdisc del dev IF root handle 2380:
        """;

    /** The template for a traffic filter. IPv4 and IPv6 need separate filters with different {@code prio} values. */
    private static final String FILTER = """
        ExecStart=TC filter add dev IF parent 2380: protocol ip prio %1$d u32 match ip %2$s %3$d 0xffff flowid 2380:%4$d
        ExecStart=TC filter add dev IF parent 2380: protocol ipv6 prio %5$d u32 match ip6 %2$s %3$d 0xffff flowid 2380:%4$d
        """;

    /**
     * Returns the content of the unit file.
     *
     * @param tc the path of {@code tc} on the host
     */
    String text(String tc) {
        StringBuilder text = new StringBuilder(START);
        for (String name : interfaces) {
            StringBuilder lines = new StringBuilder(QUEUES);
            peers.forEach(port -> lines.append(filters(port, 1)));
            clients.stream().filter(port -> !peers.contains(port)).forEach(port -> lines.append(filters(port, 2)));
            text.append(lines.append(END).toString().replace("TC", tc).replace("IF", name));
        }
        return text.append("\n[Install]\nWantedBy=multi-user.target\n").toString();
    }

    /**
     * Returns the filter commands for a port. Filters are evaluated in {@code prio} order, so peer filters come
     * first.
     */
    private static String filters(int port, int band) {
        int first = 2 * band - 1;
        return FILTER.formatted(first, "sport", port, band, first + 1)
                + FILTER.formatted(first, "dport", port, band, first + 1);
    }

    /** The number of filters that the unit adds to each interface. */
    long filters() {
        return 4L
                * (peers.size()
                        + clients.stream().filter(p -> !peers.contains(p)).count());
    }
}

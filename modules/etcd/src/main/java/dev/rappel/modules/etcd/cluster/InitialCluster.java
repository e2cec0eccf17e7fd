package dev.rappel.modules.etcd.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Parses the {@code initial-cluster} option: {@code NAME=URL} pairs, in which a name may repeat. */
public final class InitialCluster {
    private InitialCluster() {}

    /**
     * Returns the peer URLs by member name, ignoring entries without a name. Stray quotes are dropped: a member
     * with data never parses the option, so a template's mistake can go unnoticed for years.
     */
    public static SequencedMap<String, List<String>> peerUrls(String option) {
        SequencedMap<String, List<String>> urls = new LinkedHashMap<>();
        for (String entry : option.replaceAll("\\\\*[\"']", "").split(",", -1)) {
            String[] parts = entry.strip().split("=", 2);
            if (parts.length == 2) {
                urls.computeIfAbsent(parts[0].strip(), _ -> new ArrayList<>()).add(parts[1].strip());
            }
        }
        return urls;
    }
}

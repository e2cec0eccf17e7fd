package dev.rappel.modules.file.find;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.HostPath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the result of one {@code find} task from the listings of its paths. */
final class FindSearch {
    private final FindArguments args;
    private final FindFilter filter;
    private final List<Match> matches = new ArrayList<>();
    private final Map<Match, String> checksums = new HashMap<>();
    private final ResultBuilder skipped = new ResultBuilder();
    private long examined;
    private boolean complete = true;

    /** @param path as reported */
    record Match(String path, FoundEntry entry) {}

    private record Listing(String root, double now, Map<String, List<FoundEntry>> children) {
        /** Returns an entry's path, which is relative if the searched path is. */
        String path(FoundEntry entry) {
            String joined = root + "/" + entry.path();
            String normal = new HostPath("/").leadsTo(joined).text();
            return root.startsWith("/") ? normal : root.contains("..") ? joined : normal.substring(1);
        }
    }

    FindSearch(FindArguments args) {
        this.args = args;
        this.filter = new FindFilter(args);
    }

    /** Adds the output of {@code find.sh} for one path. */
    void add(String path, String output) throws Failure {
        if (output.isEmpty()) {
            skipped.put(path, "'" + path + "' is not a directory");
            complete = false;
            return;
        }
        String[] fields = new String(Base64.getMimeDecoder().decode(output), StandardCharsets.UTF_8).split("\0", -1);
        List<FoundEntry> entries = new ArrayList<>();
        for (int i = 1; i + 4 < fields.length; i += 4) {
            entries.add(new FoundEntry(List.of(fields[i].split(" ")), fields[i + 1], fields[i + 2], fields[i + 3]));
        }
        Map<String, List<FoundEntry>> children =
                entries.stream().skip(1).collect(Collectors.groupingBy(FoundEntry::parent));
        walk(new Listing(path, Double.parseDouble(fields[0]), children), entries.getFirst(), 1);
    }

    /** Visits entries in Ansible's order: the files of a directory, its subdirectories, and then their contents. */
    private void walk(Listing listing, FoundEntry directory, int depth) throws Failure {
        if (directory.isDenied()) {
            String path = depth == 1 ? listing.root() : listing.path(directory);
            skipped.put(path, "[Errno 13] Permission denied: '" + path + "'");
            return;
        }
        List<FoundEntry> entries = new ArrayList<>(listing.children().getOrDefault(directory.path(), List.of()));
        examined += entries.size();
        if (args.depth() > 0 && depth > args.depth()) {
            return;
        }
        entries.sort((a, b) -> Boolean.compare(a.leadsToDirectory(), b.leadsToDirectory()));
        for (FoundEntry entry : entries) {
            if (filter.accepts(entry, listing.now())) {
                if (entry.path().indexOf(0xFFFD) >= 0) {
                    throw Failure.of(Failure.Kind.FAILED, "a file name is not UTF-8: " + listing.path(entry))
                            .help("rename the file, or skip it with `excludes`");
                }
                matches.add(new Match(listing.path(entry), entry));
            }
        }
        for (FoundEntry entry : entries) {
            if (args.recurse() && entry.is("d")) {
                walk(listing, entry, depth + 1);
            }
        }
    }

    List<Match> filesWithoutChecksum() {
        return matches.stream()
                .filter(match -> match.entry().is("f") && !checksums.containsKey(match))
                .toList();
    }

    void setChecksum(Match match, String checksum) {
        checksums.put(match, checksum);
    }

    Value.MapValue result() {
        List<Value> files = matches.stream()
                .<Value>map(match -> match.entry().describe(match.path(), Optional.ofNullable(checksums.get(match))))
                .toList();
        return new ResultBuilder()
                .put("files", new Value.ListValue(files))
                .put("matched", files.size())
                .put("examined", examined)
                .put("skipped_paths", skipped.fields())
                .put("msg", complete ? "All paths examined" : "Not all paths examined, check warnings for details")
                .fields();
    }
}

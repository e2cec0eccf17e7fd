package dev.rappel.ansible.modules.file;

import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.Checksums;
import dev.rappel.modules.file.ansible.CopyDestination;
import dev.rappel.modules.file.ansible.LocalFile;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.PathSnapshot;
import dev.rappel.modules.file.ansible.Permissions;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.PathQuery;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Copies a local directory to the host. Entries are keyed by their path relative to {@code dest}. */
final class TreeUploadOperation implements CopyOperation {
    private static final byte[] VAULT_HEADER = "$ANSIBLE_VAULT;".getBytes(StandardCharsets.US_ASCII);

    private final AnsibleCopyArguments copy;
    private final CopyDestination args;
    private final ExpandedPath dest;
    private final Map<String, LocalFile> files = new LinkedHashMap<>();
    private final List<String> directories = new ArrayList<>();
    private final Map<String, String> links = new LinkedHashMap<>();

    private TreeUploadOperation(AnsibleCopyArguments copy, ExpandedPath dest) {
        this.copy = copy;
        this.args = copy.destination();
        this.dest = dest;
    }

    static CopyOperation read(String source, ExpandedPath dest, AnsibleCopyArguments copy) throws IOException {
        TreeUploadOperation tree = new TreeUploadOperation(copy, dest);
        Path root = Path.of(source);
        tree.walk(root, source.endsWith("/") ? "" : root.getFileName() + "/", List.of());
        if (tree.files.size() != 1 || !tree.directories.isEmpty() || !tree.links.isEmpty()) {
            return tree;
        }
        // Ansible reports a directory with a single file like that file.
        Map.Entry<String, LocalFile> only = tree.files.entrySet().iterator().next();
        LocalFile file = only.getValue();
        return new FileUploadOperation(
                file,
                Checksums.of(file.content()),
                new FileTarget(tree.args, dest.child(""), Optional.of(only.getKey()), file.wanted()));
    }

    /** @param ancestors the real paths of the directories being walked, to which a link must not lead back */
    private void walk(Path directory, String prefix, List<Path> ancestors) throws IOException {
        List<Path> visited = Stream.concat(ancestors.stream(), Stream.of(directory.toRealPath()))
                .toList();
        List<Path> entries;
        try (Stream<Path> listing = Files.list(directory)) {
            entries = listing.sorted().toList();
        }
        for (Path entry : entries) {
            String name = prefix + entry.getFileName();
            if (Files.isSymbolicLink(entry) && !isFollowed(entry, visited)) {
                links.put(name, Files.readSymbolicLink(entry).toString());
            } else if (Files.isDirectory(entry)) {
                directories.add(name);
                walk(entry, name + "/", visited);
            } else {
                files.put(name, LocalFile.read(entry));
                requireUnencrypted(entry);
            }
        }
    }

    private boolean isFollowed(Path link, List<Path> visited) throws IOException {
        if (!copy.localFollow().orElse(true) || !Files.exists(link)) {
            return false;
        }
        Path target = link.toRealPath();
        return visited.stream().noneMatch(directory -> directory.startsWith(target));
    }

    private void requireUnencrypted(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            if (copy.decrypt() && Arrays.equals(in.readNBytes(VAULT_HEADER.length), VAULT_HEADER)) {
                throw new IOException(file + " is encrypted and must be copied by a task of its own");
            }
        }
    }

    private PathQuery fileQuery(String name, LocalFile file) {
        return args.query(dest.child(name).location(), args.follow() && directories.isEmpty(), file.wanted());
    }

    private PathQuery query(String name, boolean follow) {
        return args.attributes().query(dest.child(name).location(), follow, Optional.empty());
    }

    @Override
    public PathSnapshot.Request request() {
        List<PathQuery> queries = new ArrayList<>(List.of(query("", true)));
        files.forEach((name, file) -> queries.add(fileQuery(name, file)));
        directories.forEach(name -> queries.add(query(name, true)));
        links.keySet().forEach(name -> queries.add(query(name, false)));
        return new PathSnapshot.Request(queries, args.options().backup());
    }

    @Override
    public void plan(PathPlan plan) throws BlockedException {
        for (Map.Entry<String, LocalFile> file : files.entrySet()) {
            PathQuery query = fileQuery(file.getKey(), file.getValue());
            plan.createParents(query, args.directoryPermissions());
            var _ = file.getValue().copyTo(plan, query, args);
        }
        for (String name : directories) {
            plan.ensureDirectory(query(name, true), args.directoryPermissions());
        }
        for (Map.Entry<String, String> link : links.entrySet()) {
            // Without subdirectories, Ansible sets the owner of the link's target instead of the link's.
            plan.link(
                    query(link.getKey(), false),
                    link.getValue(),
                    directories.isEmpty() ? Permissions.DEFAULT : Permissions.OWNER);
        }
        plan.result().put("dest", dest.child("").text()).put("src", copy.src().orElseThrow());
    }
}

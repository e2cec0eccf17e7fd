package dev.rappel.engine.secret;

import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.text.Failure;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The private file beside a plan, journal or fleet log, with the values that were masked in that document and are
 * needed to continue from it. It has one JSON line for each value, which is sealed with the {@link DigestKey}. It
 * exists only if there are any, and never holds a value that is marked as secret.
 */
public final class SecretsFile {

    private static final String SEALED = "sealed";

    private final Path document;
    private final Path file;
    private final KnownSecrets secrets;
    private final Set<String> written = new HashSet<>();
    private boolean hasOtherKey;

    public SecretsFile(Path document, KnownSecrets secrets) {
        this.document = document;
        this.file = beside(document);
        this.secrets = secrets;
    }

    /** For a document that is a symbolic link, the file beside its target takes precedence. */
    private static Path beside(Path document) {
        Path file = document.resolveSibling(document.getFileName() + ".secrets");
        try {
            Path ofTarget = Files.isSymbolicLink(document) ? beside(document.toRealPath()) : file;
            return Files.exists(ofTarget) ? ofTarget : file;
        } catch (IOException dangling) {
            return file;
        }
    }

    /** Whether a part of a document refers to values that belong in such a file. */
    public static boolean isNeededFor(String sealedText) {
        return Seal.allIn(sealedText).stream().anyMatch(Seal::kept);
    }

    /** Follows a document that has been moved. Any file of the document that it replaces is removed. */
    public static void move(Path from, Path to) throws IOException {
        if (Files.exists(beside(from))) {
            DurableFiles.replace(beside(from), beside(to));
        } else {
            delete(to);
        }
    }

    /** Deletes the file of a document that is being deleted. */
    public static void delete(Path document) throws IOException {
        Files.deleteIfExists(beside(document));
    }

    /** Returns the refusal to continue from the document without values that {@link #load} has not found. */
    public Failure missing() {
        String state = hasOtherKey
                ? " was sealed with another digest.key"
                : Files.exists(file) ? " is incomplete" : " is missing";
        return Failure.of(Failure.Kind.REFUSED, file + state)
                .why("it holds the secrets that " + document.getFileName() + " needs; nothing was touched");
    }

    /** Returns what makes the values available again, as the start of a remedy. */
    public String remedy() {
        return hasOtherKey ? "copy digest.key from the state directory that it was written with" : "restore it";
    }

    /** Adds the secrets that are sealed in a part of the document, and syncs them to disk. */
    public void keep(String sealedText) throws IOException {
        keep(Seal.allIn(sealedText));
    }

    /** Like {@link #keep(String)}, without serializing a tree that may repeat long texts. */
    public void keep(JsonNode sealedTree) throws IOException {
        Set<Seal> seals = new LinkedHashSet<>();
        collectSeals(sealedTree, seals);
        keep(seals);
    }

    private static void collectSeals(JsonNode node, Set<Seal> seals) {
        if (node.isString()) {
            seals.addAll(Seal.allIn(node.stringValue()));
        }
        node.propertyNames().forEach(name -> seals.addAll(Seal.allIn(name)));
        node.forEach(child -> collectSeals(child, seals));
    }

    private synchronized void keep(Collection<Seal> seals) throws IOException {
        List<KnownSecrets.Kept> added = seals.stream()
                .distinct()
                .filter(seal -> !written.contains(seal.digest()))
                .flatMap(seal -> secrets.kept(seal).stream())
                .toList();
        if (added.isEmpty()) {
            return;
        }
        // The line feed ends the incomplete line of a writer that was killed.
        String lines = added.stream().map(this::line).collect(Collectors.joining("", create() ? "" : "\n", ""));
        // Not a FileChannel, which an interrupt would close.
        try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write(lines.getBytes(StandardCharsets.UTF_8));
            out.getFD().sync();
        }
        added.forEach(kept -> written.add(kept.digest()));
    }

    /** Creates the file, and returns false if it exists. */
    private boolean create() throws IOException {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            DurableFiles.flushName(file);
            return true;
        } catch (FileAlreadyExistsException exists) {
            return false;
        }
    }

    private String line(KnownSecrets.Kept kept) {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("digest", kept.digest())
                .put("value", kept.value());
        kept.names().stream().sorted().forEach(node.putArray("names")::add);
        return JsonNodeFactory.instance
                        .objectNode()
                        .put(SEALED, secrets.key().sealer().seal(node.toString())) + "\n";
    }

    /** Registers the secrets in the file, if it exists. Those that are missing stay sealed in the document. */
    public void load() throws Failure {
        try {
            new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().forEach(this::restore);
        } catch (NoSuchFileException absent) {
            // Most documents have no secrets.
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + file)
                    .because(e)
                    .help("run the command as the owner of that file");
        }
    }

    private void restore(String line) {
        try {
            JsonNode node = JsonMapper.shared().readTree(line);
            if (node.has(SEALED)) {
                secrets.key()
                        .sealer()
                        .open(node.get(SEALED).asString(""))
                        .ifPresentOrElse(this::restore, () -> hasOtherKey = true);
            } else if (node.path("value").isString()) {
                secrets.restore(new KnownSecrets.Kept(
                        node.path("digest").asString(""),
                        node.path("value").asString(""),
                        node.path("names")
                                .valueStream()
                                .map(each -> each.asString(""))
                                .collect(Collectors.toSet())));
            }
        } catch (JacksonException incomplete) {
            // The value is reported as missing where it is needed.
        }
    }
}

package dev.rappel.engine.plan.saved;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.SecretNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Recognizes the files that hold secrets, and computes and compares their {@link Plan.SecretDigest}s. */
public final class SecretDigests {
    /** The content of a larger file cannot be guessed from its hash. */
    private static final long MAX_BYTES = 1 << 20;

    private static final Pattern SECRET_TAG = Pattern.compile("(?:^|[\\s\\[{,:])!secret(?:\\s|$)");

    /** Ciphertext and private keys cannot be guessed either, so the hash of the rest may cover them. */
    private static final Pattern UNGUESSABLE = Pattern.compile("\\$ANSIBLE_VAULT;|PRIVATE KEY-----");

    private SecretDigests() {}

    /**
     * Returns the digest of a file; empty if it holds no secret.
     *
     * @param hidden whether a task treats the whole content as a secret
     * @param others secrets that only the run will come across
     */
    public static Optional<Plan.SecretDigest> of(
            Path file, String sha256, boolean hidden, KnownSecrets secrets, KnownSecrets others) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            return Optional.empty();
        }
        String text = read(file);
        boolean isOneValue = text.strip().indexOf('\n') < 0
                && SecretNames.matches(String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\.\\w+$", ""));
        Optional<List<Integer>> lines =
                hidden || isOneValue ? Optional.empty() : secretLines(text, others.mask(secrets.maskContent(text)));
        if (lines.equals(Optional.of(List.of())) && !UNGUESSABLE.matcher(text).find()) {
            return Optional.empty();
        }
        return Optional.of(new Plan.SecretDigest(
                secrets.key().id(),
                keyed(sha256, secrets.key()),
                lines.orElse(List.of()),
                lines.map(known -> hashWithout(known, text))));
    }

    /** Returns empty if the secrets cannot be told from the rest, because one spans several lines. */
    private static Optional<List<Integer>> secretLines(String text, String masked) {
        List<String> lines = List.of(text.split("\n", -1));
        List<String> maskedLines = List.of(masked.split("\n", -1));
        if (lines.size() != maskedLines.size()) {
            return Optional.empty();
        }
        List<Integer> found = new ArrayList<>();
        int tagIndent = Integer.MAX_VALUE;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            int indent = line.length() - line.stripLeading().length();
            // A tagged value continues on the lines that are indented more.
            if (!line.isBlank() && indent <= tagIndent) {
                tagIndent = SECRET_TAG.matcher(line).find() ? indent : Integer.MAX_VALUE;
            }
            if (tagIndent != Integer.MAX_VALUE || !line.equals(maskedLines.get(i))) {
                found.add(i + 1);
            }
        }
        return Optional.of(found);
    }

    /** Whether a file that has just been hashed has the saved content. With another key, its secrets are not compared. */
    static boolean matches(Plan.SecretDigest saved, Plan.FileHash now, DigestKey key) {
        if (saved.key().equals(key.id())) {
            return now.secret()
                    .map(Plan.SecretDigest::digest)
                    .orElseGet(() -> keyed(now.sha256(), key))
                    .equals(saved.digest());
        }
        try {
            return saved.rest().isEmpty()
                    || saved.rest().get().equals(hashWithout(saved.lines(), read(Path.of(now.path()))));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns the files of a saved plan whose secrets cannot be compared, because it was created with another key. */
    public static List<String> uncomparable(Plan saved, KnownSecrets secrets) {
        DigestKey key = secrets.key();
        Stream<String> onHosts = saved.outcomes()
                .flatMap(outcome -> outcome.changingActs().stream())
                .filter(HiddenContent::hidesFile)
                .filter(act -> HiddenContent.of(act)
                        .flatMap(HiddenContent::saved)
                        .filter(content -> secrets.hasForeignSeal(content.digest()))
                        .isPresent())
                .map(Act::subject);
        Stream<String> local = saved.files().stream()
                .filter(file -> file.secret()
                        .filter(digest -> !digest.key().equals(key.id()))
                        .isPresent())
                .map(Plan.FileHash::path);
        return Stream.concat(local, onHosts).distinct().toList();
    }

    /** Removes the SHA-256 of each file of secrets from the acts of a plan. Its digest shows a change all the same. */
    static void hideHashes(List<Plan.FileHash> files, JsonNode plan) {
        Set<String> hashes = files.stream()
                .filter(file -> file.secret().isPresent() && !file.sha256().isEmpty())
                .map(Plan.FileHash::sha256)
                .collect(Collectors.toSet());
        if (!hashes.isEmpty()) {
            var _ = without(hashes, plan.path("plays"));
        }
    }

    private static JsonNode without(Set<String> hashes, JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(without(hashes, field.getValue())));
        } else if (node instanceof ArrayNode array) {
            IntStream.range(0, array.size()).forEach(i -> array.set(i, without(hashes, array.get(i))));
        }
        return node.isString() && hashes.contains(node.asString("")) ? StringNode.valueOf("") : node;
    }

    private static String keyed(String sha256, DigestKey key) {
        return key.digest("file " + sha256);
    }

    private static String hashWithout(List<Integer> secretLines, String text) {
        Set<Integer> omitted = Set.copyOf(secretLines);
        String[] lines = text.split("\n", -1);
        return Sha256.of(IntStream.range(0, lines.length)
                .mapToObj(i -> omitted.contains(i + 1) ? "-\n" : "+" + lines[i] + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}

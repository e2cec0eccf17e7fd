package dev.rappel.modules.etcd.format.tls;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The blocks that Go's encoding/pem finds in a file. It passes over a malformed block without an error, so what etcd
 * loads may be less than the file seems to hold.
 *
 * @param skipped the blocks that it passes over, apart from those that are commented out
 */
record PemBlocks(List<Block> blocks, List<Skipped> skipped) {
    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";
    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";
    private static final String RESAVE = "restore the file, or save it again as plain ASCII text";

    /** @param isEncrypted whether a header says so, as in OpenSSL's traditional key formats */
    record Block(String type, ByteString der, int line, boolean isEncrypted) {}

    /** @param why quotes nothing of the file, which may hold a key */
    record Skipped(String why, String help) {}

    /** @param text the file's bytes, one character each */
    static PemBlocks of(String text) {
        List<String> lines = List.of(text.split("\r?\n", -1));
        PemBlocks found = new PemBlocks(new ArrayList<>(), new ArrayList<>());
        int begin = -1;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (begin >= 0 && line.startsWith(END)) {
                found.decode(lines.subList(begin, i + 1), begin + 1);
                begin = -1;
            } else if (line.contains(BEGIN)) {
                found.skipUnfinished(begin);
                begin = line.lastIndexOf(BEGIN) == 0 ? i : -1;
                if (begin < 0 && !line.startsWith("#")) {
                    found.skipped.add(misplacedBegin(line, i + 1));
                }
            }
        }
        found.skipUnfinished(begin);
        return found;
    }

    private void skipUnfinished(int begin) {
        if (begin >= 0) {
            skip(begin + 1, "has no END marker on a line of its own");
        }
    }

    private static Skipped misplacedBegin(String line, int number) {
        if (line.startsWith(BYTE_ORDER_MARK)) {
            return new Skipped(
                    "etcd skips the block at line %d, which begins with a byte order mark".formatted(number),
                    "save the file without a byte order mark");
        } else if (line.stripLeading().lastIndexOf(BEGIN) == 0) {
            return new Skipped(
                    "etcd skips the block at line %d, which is indented".formatted(number), "remove the indentation");
        }
        return new Skipped(
                "etcd skips the block at line %d, whose BEGIN marker does not start the line".formatted(number),
                "put each BEGIN and END marker on a line of its own");
    }

    private void decode(List<String> lines, int number) {
        String first = withoutTrailingBlanks(lines.getFirst());
        String label = first.substring(BEGIN.length());
        if (!label.endsWith(DASHES) || !withoutTrailingBlanks(lines.getLast()).equals(END + label)) {
            skip(number, "has no matching BEGIN and END markers on lines of their own");
            return;
        }
        List<String> body = lines.subList(1, lines.size() - 1);
        List<String> headers =
                body.stream().takeWhile(line -> line.contains(":")).toList();
        String base64 =
                String.join("", body.subList(headers.size(), body.size())).replaceAll("[ \t\r]", "");
        Optional<byte[]> der = decodePadded(base64);
        if (der.isEmpty()) {
            skip(number, "is not valid Base64");
            return;
        }
        blocks.add(new Block(
                label.substring(0, label.length() - DASHES.length()),
                ByteString.copyFrom(der.get()),
                number,
                headers.stream().anyMatch(header -> header.contains("ENCRYPTED"))));
    }

    /** Unlike Java, Go requires the padding. */
    private static Optional<byte[]> decodePadded(String base64) {
        try {
            return base64.length() % 4 == 0 ? Optional.of(Base64.getDecoder().decode(base64)) : Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static String withoutTrailingBlanks(String line) {
        int end = line.length();
        while (end > 0 && (line.charAt(end - 1) == ' ' || line.charAt(end - 1) == '\t')) {
            end--;
        }
        return line.substring(0, end);
    }

    private void skip(int line, String flaw) {
        skipped.add(new Skipped("etcd skips the block at line %d, which %s".formatted(line, flaw), RESAVE));
    }
}

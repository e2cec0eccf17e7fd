package dev.rappel.engine.ssh.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LineFollowerTest {
    private static List<String> follow(String output, int chunkSize) {
        List<String> lines = new ArrayList<>();
        ScriptOutputParser parser = new ScriptOutputParser(bytes("\nN begin\n"), bytes("\nN end"), 1000);
        parser.follow((_, line) -> lines.add(line));
        PendingBytes out = new PendingBytes();
        PendingBytes err = new PendingBytes();
        byte[] all = bytes("\nN begin\n" + output + "\nN end 0\n");
        for (int at = 0; at < all.length; at += chunkSize) {
            byte[] chunk = Arrays.copyOfRange(all, at, Math.min(all.length, at + chunkSize));
            out.add(chunk, chunk.length);
            assertThat(parser.at(out, err)).isNull();
        }
        return lines;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void reports_whole_lines_however_the_reads_are_split() {
        for (String output : List.of("", "\n", "sécret", "a\n", "a\n\n", "a\n\nN\nb")) {
            for (int chunkSize = 1; chunkSize < 30; chunkSize++) {
                assertThat(follow(output, chunkSize)).isEqualTo(output.lines().toList());
            }
        }
    }
}

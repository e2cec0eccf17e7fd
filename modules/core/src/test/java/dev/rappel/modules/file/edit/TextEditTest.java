package dev.rappel.modules.file.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.modules.Arguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts that {@code lineinfile} and {@code blockinfile} make, by Ansible's rules. */
class TextEditTest {
    private static String line(String yaml, String text) {
        return Arguments.of(LineinfileArguments.class, "{path: /f, " + yaml + "}")
                .edit(text);
    }

    private static String block(String yaml, String text) {
        return Arguments.of(BlockinfileArguments.class, "{path: /f, marker: '# {mark}', " + yaml + "}")
                .edit(text);
    }

    /** A slash stands for the end of a line. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                // A line that is there stays; one that is not comes last.
                "line: b                                       | a/b/c/     | a/b/c/",
                "line: x                                       | a/b/       | a/b/x/",
                "line: x                                       | a/b        | a/b/x/",
                "line: b                                       | a/b        | a/b",
                "line: x                                       | \"\"       | x/",
                // The last line that matches is replaced, or the first one.
                "line: k=2, regexp: ^k=                        | k=0/k=1/z/ | k=0/k=2/z/",
                "line: k=2, regexp: ^k=, firstmatch: true      | k=0/k=1/z/ | k=2/k=1/z/",
                "line: k=2, search_string: 'k='                | k=0/z/     | k=2/z/",
                "line: k=2, search_string: 'k.'                | k=0/z/     | k=0/z/k=2/",
                "line: k=2, regexp: ^j=                        | k=2/z/     | k=2/z/",
                // Only where nothing matches does the place matter.
                "line: x, insertafter: ^a                      | a/b/a/c/   | a/b/a/x/c/",
                "line: x, insertafter: ^a, firstmatch: true    | a/b/a/c/   | a/x/b/a/c/",
                "line: x, insertafter: ^q                      | a/b/       | a/b/x/",
                "line: x, insertbefore: ^b                     | a/b/c/     | a/x/b/c/",
                "line: x, insertbefore: BOF                    | a/b/       | x/a/b/",
                "line: x, insertafter: ^a, regexp: ^b          | a/c/b/     | a/c/x/",
                "line: x, insertafter: '^.b', firstmatch: true | [b/y/[c/x/ | [b/x/y/[c/x/",
                // Groups of the expression; without a match nothing is known of them.
                "line: '\\2=\\g<1>', regexp: '(\\w+) (\\w+)', backrefs: true | a b/ | b=a/",
                "line: '\\1', regexp: '(q)', backrefs: true    | a b/       | a b/",
                "line: '\\g<k_1>!', regexp: '(?P<k_1>a) b', backrefs: true | a b/ | a!/",
                // All lines that match go.
                "state: absent, regexp: ^k                     | k/a/k/     | a/",
                "state: absent, line: k                        | k/ka/k     | ka/",
                // Python's sets of characters.
                "line: x, regexp: '^[[]a[]&]$'                 | [a&/b/     | x/b/",
                // Braces that count nothing stand for themselves.
                "line: x, insertafter: 'http {'                | http {/}/  | http {/x/}/",
                "line: x, regexp: '^a{2}b{,1}{$'               | aab{/c/    | x/c/",
            })
    void a_line_is_where_ansible_puts_it(String yaml, String before, String after) {
        assertThat(line(yaml, before.replace('/', '\n'))).isEqualTo(after.replace('/', '\n'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "block: x                       | a/b/                | a/b/# BEGIN/x/# END/",
                "block: x                       | a/b                 | a/b/# BEGIN/x/# END/",
                "block: 'x'                     | \"\"                | # BEGIN/x/# END/",
                "block: \"x\\ny\\n\"                | a/# BEGIN/z/# END/b/ | a/# BEGIN/x/y/# END/b/",
                "block: x, insertafter: ^a      | a/b/a/c/            | a/b/a/# BEGIN/x/# END/c/",
                "block: x, insertbefore: ^b     | a/b/                | a/# BEGIN/x/# END/b/",
                "block: x, insertbefore: BOF    | a/b/                | # BEGIN/x/# END/a/b/",
                "block: x, insertbefore: ^q     | a/b/                | a/b/# BEGIN/x/# END/",
                "block: ''                      | a/# BEGIN/z/# END/b/ | a/b/",
                "state: absent                  | a/# BEGIN/z/# END/b/ | a/b/",
                "state: absent                  | a/b                 | a/b",
                "block: x, prepend_newline: true | a/                | a//# BEGIN/x/# END/",
                "block: x, prepend_newline: true | a//# BEGIN/x/# END/ | a//# BEGIN/x/# END/",
                "block: x, prepend_newline: true | \"\"              | # BEGIN/x/# END/",
                "block: x, append_newline: true, insertbefore: b | a/b/ | a/# BEGIN/x/# END//b/",
                "block: x, append_newline: true | a                  | a/# BEGIN/x/# END/",
                "block: x, marker_end: FIN      | a/# BEGIN/z/# FIN/  | a/# BEGIN/x/# FIN/",
            })
    void a_block_is_where_ansible_puts_it(String yaml, String before, String after) {
        assertThat(block(yaml, before.replace('/', '\n'))).isEqualTo(after.replace('/', '\n'));
    }

    @Test
    void a_file_of_windows_keeps_its_line_ends() {
        assertThat(line("line: x", "a\r\nb\r\n")).isEqualTo("a\r\nb\r\nx\r\n");
        assertThat(line("line: x, regexp: a$", "a\r\nb\r\n")).isEqualTo("x\r\nb\r\n");
        assertThat(line("line: b", "a\r\nb\r\n")).isEqualTo("a\r\nb\r\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "regexp: a                      | needs `line`",
                "line: a, regexp: '(a'          | `regexp` is not a valid regular expression: unclosed group",
                "line: '\\2', regexp: (a), backrefs: true | the group `2`, which is not defined in the pattern",
                "line: '\\g<n>', regexp: (a), backrefs: true | the group `n`, which",
                "line: a, backrefs: true        | `backrefs` needs `regexp`",
                "line: \"a\\nb\"                   | use `blockinfile`",
                "line: a, regexp: ''            | matches every line",
                "state: absent                  | needs `line`, `regexp` or `search_string`",
                "line: a, insertafter: a, insertbefore: b | insertbefore",
            })
    void what_cannot_be_meant_is_refused(String yaml, String why) {
        assertThatThrownBy(() -> line(yaml, "")).hasMessageContaining(why);
    }

    @Test
    void a_marker_without_its_other_half_is_not_guessed_about() {
        BlockinfileArguments args =
                Arguments.of(BlockinfileArguments.class, "{path: /f, block: x, marker: '# {mark}'}");
        assertThat(args.obstacle("a\n# BEGIN\nb\n")).isPresent();
        assertThat(args.obstacle("# END\n# BEGIN\n")).isPresent();
        assertThat(args.obstacle("a\n# BEGIN\nb\n# END\n")).isEmpty();
        assertThat(args.obstacle("a\n")).isEmpty();
    }
}

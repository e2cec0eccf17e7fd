package dev.rappel.engine.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;

final class YamlReaderTest {
    private final DiagnosticCollector problems = new DiagnosticCollector();

    private YamlNode read(String text) {
        return YamlReader.read(new SourceText("f.yml", text), problems).orElseThrow();
    }

    private YamlNode variables(String text) {
        return YamlReader.read(new SourceText("f.yml", text), YamlReader.Dialect.VARIABLES, problems)
                .orElseThrow();
    }

    private static YamlNode at(YamlNode node, String key) {
        return ((YamlNode.Mapping) node).entry(key).orElseThrow().value();
    }

    private List<String> codes() {
        return problems.sorted().stream().map(d -> d.code().id()).toList();
    }

    @Test
    void nodes_have_their_source_positions() {
        YamlNode node = read("- name: \uD83D\uDE80 'x'\n  hosts: &h \"a\\tb\"  # why\n  vars:\n    n: 3.10\n\n");
        YamlNode play = ((YamlNode.Sequence) node).items().getFirst();
        assertThat(at(play, "name").span().text()).isEqualTo("\uD83D\uDE80 'x'");
        assertThat(at(play, "hosts").span().text()).isEqualTo("\"a\\tb\"");
        assertThat(((YamlNode.Scalar) at(play, "hosts")).text()).isEqualTo("a\tb");
        assertThat(at(play, "vars").span().text()).isEqualTo("n: 3.10");
        assertThat(play.span().text()).startsWith("name:").endsWith("3.10");
        assertThat(problems.isEmpty()).isTrue();
    }

    @Test
    void resolves_aliases_and_lets_own_keys_override_merged_ones() {
        YamlNode node = variables("a: &x {p: 1, q: 2}\nb:\n  q: 3\n  <<: *x\nc: *x\n");
        assertThat(UntypedDecoder.fromNode(at(at(node, "b"), "q"))).isEqualTo(new Value.Int(3));
        assertThat(UntypedDecoder.fromNode(at(at(node, "b"), "p"))).isEqualTo(new Value.Int(1));
        assertThat(at(node, "c")).isEqualTo(at(node, "a"));
        assertThat(problems.isEmpty()).isTrue();
    }

    /** As libyaml reads it; a tab that indents is wrong there, too. */
    @Test
    void accepts_tabs_between_key_value_and_comment() {
        YamlNode node =
                variables("a:\t1\nb:\t\"x\ty\"\t# c\nc:\t\n  d: {e: 1}\t\nf: |\n  g:\th\ni: &n\t2\nj: *n\t# c\n");
        assertThat(problems.isEmpty()).isTrue();
        assertThat(UntypedDecoder.fromNode(at(node, "a"))).isEqualTo(new Value.Int(1));
        assertThat(UntypedDecoder.fromNode(at(node, "b"))).isEqualTo(new Value.Text("x\ty"));
        assertThat(at(node, "b").span().text()).isEqualTo("\"x\ty\"");
        assertThat(UntypedDecoder.fromNode(at(node, "f"))).isEqualTo(new Value.Text("g:\th\n"));
        assertThat(UntypedDecoder.fromNode(at(node, "j"))).isEqualTo(new Value.Int(2));
        YamlReader.read(new SourceText("f.yml", "a:\n\tb: 1\n"), YamlReader.Dialect.VARIABLES, problems);
        assertThat(codes()).containsExactly("R0111");
    }

    @Test
    void a_secret_is_hidden_in_its_file_and_in_its_value() {
        YamlNode node = read("p: !secret hunter2\nq: x\n");
        YamlNode.Scalar secret = (YamlNode.Scalar) at(node, "p");
        assertThat(secret.secret()).isTrue();
        assertThat(UntypedDecoder.fromNode(secret).toString()).isEqualTo(Value.Secret.MASK);
        assertThat(secret.toString()).isEqualTo(Value.Secret.MASK);
        assertThat(secret.span().source().isHidden(secret.span().start())).isTrue();
        assertThat(secret.span().source().isHidden(0)).isFalse();
    }

    @Test
    void reports_all_recoverable_errors_at_once() {
        read("a: 1\na: 2\nb: !foo x\nc: {{ v }}\n? [k]\n: 1\nd: *none\ne: &e\n<<: {}\n");
        assertThat(codes()).containsExactly("R0120", "R0125", "R0112", "R0122", "R0124", "R0132", "R0121");
    }

    @Test
    void reports_an_unquoted_template_once() {
        read("a: {{ b.c }}\nb: 1\n");
        assertThat(problems.sorted())
                .singleElement()
                .extracting(Diagnostic::helps)
                .asString()
                .contains("\"{{ b.c }}\"");
    }

    @Test
    void a_line_that_the_scanner_would_take_minutes_for_is_refused_before_it_is_read() {
        for (String head : List.of("a: ", "# ", "a: |\n  ", "- '", "[")) {
            DiagnosticCollector found = new DiagnosticCollector();
            String text = head + "x".repeat(15_000_000);

            assertThat(YamlReader.read(new SourceText("f.yml", text), found)).isEmpty();
            assertThat(found.sorted())
                    .singleElement()
                    .satisfies(d -> assertThat(d.code().id()).isEqualTo("R0151"));
        }
    }

    @Test
    void accepts_single_line_json_and_files_with_many_lines() {
        String json = "[" + "\"abcdefghij\",".repeat(200_000) + "\"end\"]";
        assertThat(((YamlNode.Sequence) variables(json)).items()).hasSize(200_001);

        assertThat(((YamlNode.Sequence) variables("- abcdefghij\n".repeat(200_000))).items())
                .hasSize(200_000);
        assertThat(problems.isEmpty()).isTrue();
    }
}

package dev.rappel.modules.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.text.CodeExplanations;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class YamlGuardFormatTest {

    private static List<Diagnostic> problems(String text) {
        DiagnosticCollector problems = new DiagnosticCollector();
        assertThat(new YamlGuardFormat().read(new SourceText("ledger.yml", text), problems))
                .isEmpty();
        return problems.sorted();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            m.lag < 100          | m.leg < 100                | 10 | leg
            self.role != 'busy'  | rest.all(p, p.rol == '')   | 13 | rol
            m.role == 'leader'   | out.role == 'leader'       | 11 | role
            m.role == 'leader'   | m.healthy                  | 11 | healthy
            leader: m            | leeder: m                  | 11 | leeder
            lag: int             | lag: float                 |  9 | float
            lag: int             | lag: int, size: int        |  9 | fixed meaning
            lag: int             | lag: int, a-b: int         |  9 | invalid key
            service: ledger      | service: My Ledger         |  1 | service name
            ledger_port          | PATH                       |  5 | variable name
            [ledgerd.service]    | ['ledger*']                |  3 | unit name
            ^ledgerd$            | ledgerd\\d                 |  2 | pattern
            ^ledgerd$            | (ledgerd                   |  2 | pattern
            ^ledgerd$            | .*                         |  2 | pattern
            leader: m            | handover: m                | 11 | needs `leader`
            probe: query         | probe: ''                  |  7 | empty
            """)
    void a_mistake_is_reported_with_its_line(String right, String wrong, int line, String message) {
        assertThat(FakeCluster.FILE).contains(right);
        Diagnostic first = problems(FakeCluster.FILE.replace(right, wrong)).getFirst();
        assertThat(first.title()).contains(message);
        assertThat(first.span().orElseThrow().line()).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# nothing\n", "---\n", "- a\n", "text", "service: [", "service: x\n"})
    void other_files_are_errors(String text) {
        assertThat(problems(text)).isNotEmpty();
    }

    @Test
    void each_document_is_a_guard() {
        String text = FakeCluster.FILE + "---\n" + FakeCluster.FILE.replace("service: ledger", "service: witness");
        assertThat(new YamlGuardFormat().read(new SourceText("ledger.yml", text), new DiagnosticCollector()))
                .extracting(DeclaredGuard::service)
                .containsExactly("ledger", "witness");
    }

    @Test
    void a_service_whose_files_are_rewritten_needs_a_handover_only_if_it_has_a_leader() {
        String text = FakeCluster.FILE + "handover_rewrites_config: true\n";
        assertThat(problems(text).getFirst().title()).contains("needs `handover`");

        SourceText leaderless = new SourceText("ledger.yml", text.replace("leader: m.role == 'leader'\n", ""));
        assertThat(new YamlGuardFormat().read(leaderless, new DiagnosticCollector()))
                .extracting(DeclaredGuard::mayRewriteConfig)
                .containsExactly(true);
    }

    @Test
    void the_bundled_files_are_valid() {
        YamlGuardFormat files = new YamlGuardFormat();
        for (String name : files.bundledNames()) {
            DiagnosticCollector problems = new DiagnosticCollector();
            List<DeclaredGuard> guards = files.read(files.bundled(name).orElseThrow(), problems);
            assertThat(problems.sorted()).isEmpty();
            assertThat(guards.getFirst().service()).isEqualTo(name);
        }
    }

    @Test
    void every_code_is_explained() {
        assertThat(GuardFileErrorCode.values())
                .allMatch(code -> CodeExplanations.of(code.id()).isPresent());
    }
}

package dev.rappel.engine.report;

import com.github.mustachejava.DefaultMustacheFactory;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Renders the Mustache templates of this package, which escape all text and refer to record components by name. */
final class HtmlTemplate {
    private HtmlTemplate() {}

    /**
     * The top of a page.
     *
     * @param asked the arguments of the command
     * @param tone the CSS class of the result
     */
    record Header(
            String title, String run, String asked, String began, String took, String by, String result, String tone) {}

    /** A failure, with each part as a list that is empty if the part is. */
    record FailurePanel(String what, List<String> why, List<String> help, List<String> evidence) {
        static FailurePanel of(Failure failure) {
            return new FailurePanel(
                    failure.what(),
                    text(failure.why()),
                    text(failure.help()),
                    text(String.join("\n", failure.evidence())));
        }

        private static List<String> text(String text) {
            return text.isEmpty() ? List.of() : List.of(text);
        }
    }

    static String render(String template, Object... scopes) {
        DefaultMustacheFactory factory = new DefaultMustacheFactory(name -> new InputStreamReader(
                Objects.requireNonNull(HtmlTemplate.class.getResourceAsStream(name), name), StandardCharsets.UTF_8));
        StringWriter out = new StringWriter();
        factory.compile(template).execute(out, scopes);
        // Reduces the journal's seals to plain masks: a report is passed on, and needs no digests.
        return new KnownSecrets().mask(out.toString());
    }

    static String timestamp(Instant at, ZoneId zone) {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx", Locale.ROOT)
                .format(at.atZone(zone));
    }

    /** Returns the playbook names without their paths, which appear in the command below the title. */
    static String title(PlanRequest request) {
        return request.playbooks().stream()
                .map(file -> file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.ya?ml$", ""))
                .collect(Collectors.joining(", "));
    }
}

package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.filter.EncodingFilters;
import dev.rappel.ansible.jinja.filter.ScalarFilters;
import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Syntax;
import dev.rappel.ansible.jinja.runtime.TemplateLoader;
import dev.rappel.ansible.jinja.runtime.TemplateRules;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders template files with the variables and include paths of the {@code template} module and lookup. */
public final class TemplateFiles {
    private static final List<String> LOOKUP_OPTIONS = List.of(
            "variable_start_string",
            "variable_end_string",
            "comment_start_string",
            "comment_end_string",
            "trim_blocks");

    /** Dates, and the variables that only some uses of a template have. */
    private static final List<String> UNSUPPORTED_VARIABLES =
            List.of("template_mtime", "template_run_date", "template_path", "template_destpath");

    private TemplateFiles() {}

    public static Object renderForModule(Path file, Map<String, Value> options, Evaluation evaluation) {
        Object src = evaluation.read(options.getOrDefault("src", new Value.Text(file.toString())));
        Map<String, Object> variables = variables(new TemplateOrigin(file, Py.string(src)), evaluation);
        Map<String, Object> overrides = new LinkedHashMap<>();
        options.forEach((name, option) -> {
            Object value = evaluation.read(option);
            switch (name) {
                case "src" -> variables.put("template_path", value);
                case "dest" -> variables.put("template_destpath", value);
                case "trim_blocks", "lstrip_blocks" -> overrides.put(name, ScalarFilters.isYes(value));
                case "newline_sequence" -> overrides.put(name, Syntax.unescapeNewlines(Py.string(value)));
                case "output_encoding" -> EncodingFilters.requireUtf8(value);
                default -> overrides.put(name, value);
            }
        });
        TemplateLoader.Template template =
                evaluation.context().files().compile(file, Syntax.DEFAULT.with(overrides), false);
        List<Path> includePath = withTemplateDirectories(
                        Stream.concat(evaluation.searchPath().stream(), directoryOf(file)))
                .toList();
        return evaluation.inFile(variables, includePath, () -> template.text(evaluation));
    }

    static List<Object> lookup(List<Object> terms, Arguments options) {
        Evaluation evaluation = options.evaluation();
        Map<String, Object> extra = new HashMap<>();
        Py.dict(options.keyword("template_vars", Map.of())).forEach((name, value) -> extra.put(Py.string(name), value));
        boolean converts = Py.isTrue(options.keyword("convert_data", true));
        options.keyword("jinja2_native");
        Map<String, Object> overrides = new LinkedHashMap<>();
        LOOKUP_OPTIONS.forEach(
                name -> options.keyword(name).ifPresent(value -> overrides.put(name, options.read(value))));
        Syntax syntax = Syntax.DEFAULT.with(overrides);
        return Py.list(terms.stream().map(term -> {
            Path file = FileLookups.require("templates", term, evaluation);
            Map<String, Object> variables = variables(new TemplateOrigin(file, Py.string(term)), evaluation);
            variables.put("template_path", term);
            variables.put("template_destpath", Py.Constant.NONE);
            variables.putAll(extra);
            TemplateLoader.Template template = evaluation.context().files().compile(file, syntax, false);
            List<Path> includePath = Stream.concat(
                            directoryOf(file), withTemplateDirectories(evaluation.searchPath().stream()))
                    .toList();
            Object output = evaluation.overriding(
                    extra, () -> evaluation.inFile(variables, includePath, () -> template.value(evaluation)));
            TemplateRules rules = evaluation.context().rules();
            return converts ? rules.ofString(output, Optional.empty(), evaluation) : rules.ofFilter("string", output);
        }));
    }

    private static Map<String, Object> variables(TemplateOrigin origin, Evaluation evaluation) {
        Map<String, Object> variables = new HashMap<>();
        UNSUPPORTED_VARIABLES.forEach(name -> variables.put(name, new Evaluation.Pending(() -> {
            throw JinjaException.unsupported("the variable `" + name + "`");
        })));
        variables.put("template_fullpath", origin.file().toAbsolutePath().toString());
        variables.put("template_host", new Evaluation.Pending(() -> new Binding.Known(new Value.Text(origin.host()))));
        variables.put("template_uid", new Evaluation.Pending(() -> new Binding.Known(new Value.Text(origin.owner()))));
        variables.put("ansible_managed", new Evaluation.Pending(() -> {
            Binding given = evaluation.context().variables().apply("ansible_managed");
            return given instanceof Binding.Undefined
                    ? new Binding.Known(new Value.Text(
                            origin.managedText(evaluation.context().files().managedText())))
                    : given;
        }));
        return variables;
    }

    private static Stream<Path> directoryOf(Path file) {
        return Stream.ofNullable(file.toAbsolutePath().getParent());
    }

    private static Stream<Path> withTemplateDirectories(Stream<Path> directories) {
        return directories.flatMap(directory -> Stream.of(directory.resolve("templates"), directory));
    }
}

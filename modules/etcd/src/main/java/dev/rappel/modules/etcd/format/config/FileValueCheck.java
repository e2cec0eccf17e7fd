package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.io.StringReader;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Detects values of the wrong type in a configuration file, which make etcd exit with "cannot unmarshal string into
 * Go struct field". This check is needed because {@code etcd --version} validates flags but does not read the file.
 */
public final class FileValueCheck {
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(0x[0-9a-fA-F]+|[0-9][0-9_]*(\\.[0-9]*)?([eE][-+]?[0-9]+)?)");
    private static final Pattern BOOLEAN = Pattern.compile("(?i)true|false|yes|no|on|off|y|n");

    private FileValueCheck() {}

    /**
     * Describes the first wrong value, with its location and the expected type; empty if there is
     * none.
     */
    public static Optional<String> firstError(MemberConfig config, MinorVersion minor) {
        KnownOptions table = KnownOptions.of(minor);
        return config.settings().stream()
                .flatMap(setting -> firstError(setting, table).stream())
                .findFirst()
                .or(() -> config.configFile()
                        .filter(_ -> config.parseError().isPresent())
                        .flatMap(path -> config.text(path).flatMap(text -> syntaxError(path, text))));
    }

    private static Optional<String> syntaxError(String path, String text) {
        try {
            // etcd reads only the first document, and accepts tabs in more places than this parser.
            Iterator<Node> documents = new Yaml()
                    .composeAll(new StringReader(text.replace('\t', ' ')))
                    .iterator();
            if (documents.hasNext()) {
                documents.next();
            }
            return Optional.empty();
        } catch (MarkedYAMLException e) {
            return Optional.of(
                    "%s:%d: invalid YAML: %s".formatted(path, e.getProblemMark().getLine() + 1, e.getProblem()));
        } catch (YAMLException _) {
            return Optional.empty(); // a limit of this parser
        }
    }

    private static Optional<String> firstError(ConfigSetting setting, KnownOptions table) {
        KnownOptions.Option option = table.flags().get(setting.name());
        return option != null
                        && !option.type().equals("map")
                        && setting.location() instanceof SettingLocation.FileKey key
                        && table.keyOf(setting.name()).filter(key.key()::equals).isPresent()
                ? expectedType(
                                table.option(setting.name(), Optional.empty()),
                                key.entry().rest().replaceFirst("^\\s*:\\s*", ""),
                                setting.value())
                        .map(expected -> "%s: etcd expects %s".formatted(key.at(), expected))
                : Optional.empty();
    }

    /**
     * Returns the expected type; empty if the value is valid or uses a YAML alias or tag.
     *
     * @param written the raw text in the file, including what follows the value
     */
    private static Optional<String> expectedType(ReplacementOption option, String written, String value) {
        if (written.matches("(?s)(~|(?i:null))?\\s*(#.*)?|[&*!|>{].*")) {
            return Optional.empty();
        }
        boolean list = written.matches("(?s)(\\[|-\\s).*");
        boolean plain = !list && !written.matches("(?s)[\"'].*");
        boolean number = plain && NUMBER.matcher(value).matches();
        boolean bool = plain && BOOLEAN.matcher(value).matches();
        String expected = switch (option.kind()) {
            case NUMBER -> number ? "" : "a number, without quotes or a unit";
            case NANOSECONDS -> number ? "" : "a number of nanoseconds, without quotes";
            case TRUTH -> bool ? "" : "true or false, without quotes";
            case LIST -> list ? "" : "a list, in brackets";
            case TEXT -> list ? "a string" : number || bool ? "quotes around it" : "";
        };
        return Optional.of(expected).filter(w -> !w.isEmpty());
    }
}

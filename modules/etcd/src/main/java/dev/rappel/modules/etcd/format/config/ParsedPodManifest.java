package dev.rappel.modules.etcd.format.config;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An etcd static pod manifest, with the positions of its image and flags.
 *
 * @param image the image of the etcd container
 * @param command the container's command line, starting with the binary
 * @param parseError why the manifest could not be parsed, if so
 */
public record ParsedPodManifest(
        String path,
        String text,
        Optional<YamlNode.Scalar> image,
        List<YamlNode.Scalar> command,
        Optional<String> parseError) {
    public ParsedPodManifest {
        command = List.copyOf(command);
    }

    public static ParsedPodManifest of(String path, String text) {
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<YamlNode> root = YamlReader.read(new SourceText(path, text), YamlReader.Dialect.VARIABLES, problems);
        if (root.isEmpty() || problems.hasErrors()) {
            return unreadable(path, text, ParsedConfigFile.firstError(problems));
        }
        return etcdContainer(root)
                .map(container -> of(path, text, container))
                .orElseGet(() -> unreadable(path, text, "none of its containers runs etcd"));
    }

    private static ParsedPodManifest of(String path, String text, YamlNode container) {
        List<YamlNode.Scalar> words = command(container);
        Optional<YamlNode.Scalar> image = child(Optional.of(container), "image")
                .filter(YamlNode.Scalar.class::isInstance)
                .map(YamlNode.Scalar.class::cast);
        Optional<String> problem = words.stream()
                .filter(word -> !before(word.span()).matches("\\s*- +"))
                .findFirst()
                .map(word -> "line "
                        + word.span().line()
                        + " has an unsupported layout: write each argument of the command on a line of its"
                        + " own, as `- --name=m1`");
        return new ParsedPodManifest(path, text, image, words, problem);
    }

    private static Optional<YamlNode> etcdContainer(Optional<YamlNode> root) {
        return items(child(child(root, "spec"), "containers"))
                .filter(container -> isEtcd(command(container)))
                .findFirst();
    }

    private static ParsedPodManifest unreadable(String path, String text, String why) {
        return new ParsedPodManifest(path, text, Optional.empty(), List.of(), Optional.of(why));
    }

    private static Optional<YamlNode> child(Optional<YamlNode> node, String key) {
        return node.filter(YamlNode.Mapping.class::isInstance)
                .flatMap(mapping -> ((YamlNode.Mapping) mapping).entry(key))
                .map(YamlNode.Entry::value);
    }

    private static Stream<YamlNode> items(Optional<YamlNode> node) {
        return node.filter(YamlNode.Sequence.class::isInstance).stream()
                .flatMap(list -> ((YamlNode.Sequence) list).items().stream());
    }

    private static List<YamlNode.Scalar> command(YamlNode container) {
        return Stream.of("command", "args")
                .flatMap(key -> items(child(Optional.of(container), key)))
                .filter(YamlNode.Scalar.class::isInstance)
                .map(YamlNode.Scalar.class::cast)
                .toList();
    }

    private static boolean isEtcd(List<YamlNode.Scalar> command) {
        return !command.isEmpty() && command.getFirst().text().matches("(.*/)?etcd");
    }

    /** Returns the text that precedes the span on its line. */
    private static String before(SourceSpan span) {
        return span.source().text().substring(span.source().lineStart(span.line()), span.start());
    }

    /**
     * Returns the name of a probe that fails during a NOSPACE alarm, so that the kubelet would kill the member.
     * {@code /health} fails under every alarm that it is not told to exclude.
     */
    public Optional<String> probeFailingUnderNoSpace() {
        Optional<YamlNode> root =
                YamlReader.read(new SourceText(path, text), YamlReader.Dialect.VARIABLES, new DiagnosticCollector());
        Optional<YamlNode> container = etcdContainer(root);
        return Stream.of("startupProbe", "livenessProbe")
                .filter(probe ->
                        child(child(child(container, probe), "httpGet"), "path").orElse(null)
                                        instanceof YamlNode.Scalar url
                                && url.text().matches("/health(\\?.*)?")
                                && !url.text().contains("exclude=NOSPACE"))
                .findFirst();
    }

    /** Returns the port of each probe by which the kubelet decides to kill the member, if no other container may answer it. */
    public Map<String, String> probePorts() {
        Optional<YamlNode> root =
                YamlReader.read(new SourceText(path, text), YamlReader.Dialect.VARIABLES, new DiagnosticCollector());
        Optional<YamlNode> container = etcdContainer(root);
        Map<String, String> ports = new TreeMap<>();
        if (items(child(child(root, "spec"), "containers")).count() != 1) {
            return ports;
        }
        for (String probe : List.of("startupProbe", "livenessProbe")) {
            scalar(child(child(container, probe), "httpGet"), "port")
                    .ifPresent(port -> ports.put(
                            probe,
                            items(child(container, "ports"))
                                    .map(Optional::of)
                                    .filter(named -> scalar(named, "name").equals(Optional.of(port)))
                                    .findFirst()
                                    .flatMap(named -> scalar(named, "containerPort"))
                                    .orElse(port)));
        }
        return ports;
    }

    /** Returns where a path in the etcd container is on the host; empty unless it is on a {@code hostPath} volume. */
    public Optional<String> hostPath(String path) {
        Optional<YamlNode> root = YamlReader.read(
                new SourceText(this.path, text), YamlReader.Dialect.VARIABLES, new DiagnosticCollector());
        Optional<YamlNode> mount = items(child(etcdContainer(root), "volumeMounts"))
                .filter(each -> (path + "/").startsWith(mountPath(each) + "/"))
                .max(Comparator.comparingInt(each -> mountPath(each).length()));
        if (mount.isEmpty() || child(mount, "subPathExpr").isPresent()) {
            return Optional.empty();
        }
        String below = path.substring(mountPath(mount.get()).length());
        return items(child(child(root, "spec"), "volumes"))
                .map(Optional::of)
                .filter(volume -> scalar(volume, "name").equals(scalar(mount, "name")))
                .findFirst()
                .flatMap(volume -> scalar(child(volume, "hostPath"), "path"))
                .map(base -> base + "/" + scalar(mount, "subPath").orElse("") + below)
                .map(joined -> joined.replaceAll("/+", "/").replaceFirst("/$", ""));
    }

    private static String mountPath(YamlNode mount) {
        return scalar(Optional.of(mount), "mountPath").orElse("").replaceFirst("/+$", "");
    }

    private static Optional<String> scalar(Optional<YamlNode> node, String key) {
        return child(node, key)
                .filter(YamlNode.Scalar.class::isInstance)
                .map(value -> ((YamlNode.Scalar) value).text());
    }

    public Optional<String> imageName() {
        return image.map(YamlNode.Scalar::text);
    }

    /** Returns the manifest with only the image replaced. */
    public String withImage(String name) {
        return image.map(YamlNode.Scalar::span)
                .map(span -> text.substring(0, span.start()) + name + text.substring(span.end()))
                .orElse(text);
    }

    /** Parses the flags of the container's command. */
    List<ConfigSetting> flags() {
        List<ConfigSetting> found = new ArrayList<>();
        for (int i = 1; i < command.size(); i++) {
            YamlNode.Scalar first = command.get(i);
            boolean two = FlagParser.wantsValue(first.text()) && i + 1 < command.size();
            YamlNode.Scalar last = two ? command.get(++i) : first;
            String flag = first.text().replaceFirst("^--?", "");
            int equals = flag.indexOf('=');
            String value = equals < 0 ? "true" : flag.substring(equals + 1);
            found.add(new ConfigSetting(
                    equals < 0 ? flag : flag.substring(0, equals),
                    two ? last.text() : value,
                    ConfigSetting.Form.FLAG,
                    new SettingLocation.ManifestFlag(path, lineStart(first), lineEnd(last), before(first.span()))));
        }
        return found;
    }

    /** Returns the edits that append flags to the command. */
    List<TextEdit> add(List<ReplacementOption> options) {
        if (options.isEmpty() || command.isEmpty()) {
            return List.of();
        }
        YamlNode.Scalar last = command.getLast();
        int end = lineEnd(last);
        return new SettingLocation.ManifestFlag(path, end, end, before(last.span())).rewrite("", options);
    }

    private int lineStart(YamlNode.Scalar word) {
        return word.span().source().lineStart(word.span().line());
    }

    private int lineEnd(YamlNode.Scalar word) {
        int end = text.indexOf('\n', word.span().end());
        return end < 0 ? text.length() : end + 1;
    }
}

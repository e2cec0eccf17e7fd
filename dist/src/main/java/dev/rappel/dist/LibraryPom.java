package dev.rappel.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The coordinates of a library, and the names of the licences that its POM declares or inherits. */
record LibraryPom(String group, String artifact, String version, List<String> licences) {
    /** Reads the POM of a jar in a Maven repository. */
    static LibraryPom beside(Path jar) throws IOException {
        String version = jar.getName(jar.getNameCount() - 2).toString();
        String artifact = jar.getName(jar.getNameCount() - 3).toString();
        Node project = parse(jar.resolveSibling(artifact + "-" + version + ".pom"));
        String group = Stream.concat(texts(project, "groupId"), texts(project, "parent", "groupId"))
                .findFirst()
                .orElseThrow();
        Path repository =
                jar.resolve("../".repeat(group.split("\\.", -1).length + 3)).normalize();
        return new LibraryPom(group, artifact, version, licences(project, repository));
    }

    private static List<String> licences(Node project, Path repository) throws IOException {
        List<String> declared = texts(project, "licenses", "license", "name").toList();
        List<String> parent = Stream.of("groupId", "artifactId", "version")
                .flatMap(field -> texts(project, "parent", field))
                .toList();
        if (!declared.isEmpty() || parent.isEmpty()) {
            return declared;
        }
        String pom = "%s/%s/%s/%2$s-%3$s.pom".formatted(parent.get(0).replace('.', '/'), parent.get(1), parent.get(2));
        return licences(parse(repository.resolve(pom)), repository);
    }

    private static Stream<String> texts(Node root, String... path) {
        Stream<Node> nodes = Stream.of(root);
        for (String name : path) {
            nodes = nodes.flatMap(node -> {
                NodeList children = node.getChildNodes();
                return IntStream.range(0, children.getLength())
                        .mapToObj(children::item)
                        .filter(child -> child.getNodeName().equals(name));
            });
        }
        return nodes.map(node -> node.getTextContent().strip());
    }

    private static Node parse(Path pom) throws IOException {
        try {
            return DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(pom.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot parse " + pom, e);
        }
    }
}

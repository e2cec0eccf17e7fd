package dev.rappel.engine.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The Java and shell sources of the product, for tests that search them. */
final class ProductSources {
    private ProductSources() {}

    static List<Path> all() throws IOException {
        List<Path> modules = new ArrayList<>(List.of(Path.of("../../ansible"), Path.of("../../cli")));
        for (String parent : List.of("..", "../../modules")) {
            try (Stream<Path> more = Files.list(Path.of(parent))) {
                more.filter(module -> Files.isDirectory(module.resolve("src/main")))
                        .forEach(modules::add);
            }
        }
        List<Path> sources = new ArrayList<>();
        for (Path module : modules) {
            try (Stream<Path> files = Files.walk(module.resolve("src/main"))) {
                files.filter(file -> file.toString().matches(".*\\.(sh|java)")).forEach(sources::add);
            }
        }
        return sources;
    }
}

package dev.rappel.engine.fleet;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.saved.PlanFile;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.plan.saved.SecretDigests;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SavedText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The plans of a fleet's clusters, kept in a file so that memory does not grow with the fleet. Thread-safe.
 *
 * <p>A saved fleet plan has the {@link FleetRequest} in its first line, and one plan in each further line.
 */
public final class ClusterPlans implements AutoCloseable {
    private static final String KIND = "rappel-fleet-plan";
    private static final String PREFIX = "{\"kind\":\"" + KIND + "\"";

    private record Position(long start, int length) {}

    /** @param uncomparable see {@link SecretDigests#uncomparable} */
    public record Saved(Path file, FleetRequest request, ClusterPlans plans, SortedSet<String> uncomparable) {}

    private final Map<String, Position> positions = new HashMap<>();
    private final RandomAccessFile file;
    private final KnownSecrets secrets;

    private ClusterPlans(RandomAccessFile file, KnownSecrets secrets) {
        this.file = file;
        this.secrets = secrets.sealing();
    }

    /** Returns an empty store, whose file has no name and so ends with the process. */
    public static ClusterPlans temporary(KnownSecrets secrets) throws Failure {
        try {
            Path path = Files.createTempFile("rappel-plans", null);
            try {
                return new ClusterPlans(new RandomAccessFile(path.toFile(), "rw"), secrets);
            } finally {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Reads a saved fleet plan; empty if the file contains something else. */
    public static Optional<Saved> read(Path path, KnownSecrets secrets) throws Failure {
        if (!isFleetPlan(path)) {
            return Optional.empty();
        }
        ClusterPlans plans = temporary(secrets);
        int number = 1;
        try (BufferedReader lines = Files.newBufferedReader(path)) {
            FleetRequest request =
                    FleetJson.readRequest(JsonMapper.shared().readTree(SavedText.withoutMark(lines.readLine())));
            SortedSet<String> uncomparable = new TreeSet<>();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                if (!line.isBlank()) {
                    Plan plan = PlanJson.read(JsonMapper.shared().readTree(line));
                    plans.put(plan);
                    uncomparable.addAll(SecretDigests.uncomparable(plan, secrets));
                }
            }
            return Optional.of(new Saved(path, request, plans, uncomparable));
        } catch (IOException | JacksonException | IllegalArgumentException e) {
            plans.close();
            throw Failure.of(Failure.Kind.INVALID, path + ":" + number + " is not a valid plan")
                    .why(
                            e instanceof CharacterCodingException
                                    ? SavedText.NOT_UTF_8
                                    : String.valueOf(e.getMessage())
                                            .lines()
                                            .findFirst()
                                            .orElse(""))
                    .help("regenerate the plan with `rappel plan`")
                    .cause(e);
        }
    }

    public static boolean isFleetPlan(Path path) {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try {
            return SavedText.head(path).startsWith(PREFIX);
        } catch (IOException reportedWhenReadAsPlaybook) {
            return false;
        }
    }

    /** Stores the plan of the cluster that its request selects. */
    public synchronized void put(Plan plan) throws Failure {
        String cluster = plan.request()
                .cluster()
                .orElseThrow(() -> new IllegalArgumentException("it names no cluster"))
                .name();
        byte[] line = (new PlanJson(secrets).write(plan) + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            Position position = new Position(file.length(), line.length);
            file.seek(position.start());
            file.write(line);
            positions.put(cluster, position);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    public synchronized Optional<Plan> get(String cluster) throws Failure {
        Position position = positions.get(cluster);
        try {
            return position == null
                    ? Optional.empty()
                    : Optional.of(PlanJson.read(JsonMapper.shared().readTree(line(position))));
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private byte[] line(Position position) throws IOException {
        byte[] line = new byte[position.length()];
        file.seek(position.start());
        file.readFully(line);
        return line;
    }

    public synchronized PlanFile.Written save(FleetRequest request, Path destination) throws Failure {
        ObjectNode header =
                JsonMapper.shared().createObjectNode().put("kind", KIND).put("format", FleetJson.FORMAT);
        header.setAll(new FleetJson(secrets).write(request));
        return PlanFile.write(destination, secrets, out -> {
            out.accept(header + "\n");
            for (String cluster : request.clusters()) {
                Position position = positions.get(cluster);
                if (position != null) {
                    out.accept(new String(line(position), StandardCharsets.UTF_8));
                }
            }
        });
    }

    private static Failure unusable(IOException e) {
        return Failure.of(
                        Failure.Kind.REFUSED,
                        "cannot keep the clusters' plans in " + System.getProperty("java.io.tmpdir"))
                .because(e)
                .help("free up space there, or choose another directory with RAPPEL_JAVA_OPTS=-Djava.io.tmpdir=DIR");
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // The file has no name, so nothing is left behind.
        }
    }
}

package dev.rappel.engine.fleet;

import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The value of {@code --waves}: counts or percentages, of which the last is repeated, as in Ansible's {@code serial}.
 */
public record WaveSizes(List<String> sizes) {
    private static final Pattern SIZE = Pattern.compile("[1-9][0-9]{0,8}|([1-9][0-9]?|100)%");

    public WaveSizes {
        sizes = List.copyOf(sizes);
    }

    public static WaveSizes parse(String text) throws Failure {
        List<String> sizes =
                Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        for (String size : sizes) {
            if (!SIZE.matcher(size).matches()) {
                throw Failure.of(Failure.Kind.USAGE, "--waves takes counts and percentages")
                        .why("\"" + size + "\" is neither a positive count nor a percentage from 1% to 100%")
                        .help("for example: --waves 1,10%,100%");
            }
        }
        return new WaveSizes(sizes);
    }

    /**
     * Returns the size of a wave, which is at least 1.
     *
     * @param wave its number, from 1
     * @param total the number of clusters in all waves
     */
    int of(int wave, int total) {
        String size = sizes.get(Math.min(wave, sizes.size()) - 1);
        int number = Integer.parseInt(size.replace("%", ""));
        return size.endsWith("%") ? Math.max(1, total * number / 100) : number;
    }

    /** Returns the sizes of all waves. */
    public List<Integer> split(int total) {
        List<Integer> waves = new ArrayList<>();
        for (int left = total; left > 0; left -= waves.getLast()) {
            waves.add(Math.min(left, of(waves.size() + 1, total)));
        }
        return waves;
    }

    public String written() {
        return String.join(",", sizes);
    }
}

package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.VersionNumber;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and changes the parts of an image's name. */
public final class ImageName {
    private static final Pattern TAG = Pattern.compile(":(v?)(\\d+\\.\\d+)(\\.\\d+)?([^:/]*)$");

    private ImageName() {}

    /** Returns an image's name without its tag and digest. */
    public static String repository(String image) {
        return image.replaceFirst("@.*", "").replaceFirst(":[^:/]*$", "");
    }

    /** Returns the version in a tag such as {@code v3.6.17-0}; empty if it has no full version. */
    public static Optional<VersionNumber> version(String image) {
        Matcher tag = tag(image);
        return tag.find() && tag.group(3) != null ? VersionNumber.parse(tag.group(2) + tag.group(3)) : Optional.empty();
    }

    /**
     * Returns the image of another version, whose tag has the same prefix and suffix. A build number, as in {@code
     * 3.5.15-1}, starts at 0 for each version.
     *
     * @param defaultTag the format of the tag if the current one has no version
     */
    public static String withVersion(String image, String version, String defaultTag) {
        Matcher tag = tag(image);
        return repository(image) + ":"
                + (tag.find()
                        ? tag.group(1) + version + tag.group(4).replaceFirst("^-\\d+$", "-0")
                        : defaultTag.formatted(version));
    }

    private static Matcher tag(String image) {
        return TAG.matcher(image.replaceFirst("@.*", ""));
    }
}

package dev.rappel.modules.net;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP response.
 *
 * @param reason the reason phrase of the status line
 * @param headers keyed by lowercase name
 * @param text the body
 */
public record HttpReply(int status, String reason, Map<String, String> headers, String text) {
    private static final Pattern CHARSET = Pattern.compile("charset=\"?([A-Za-z0-9._:-]+)", Pattern.CASE_INSENSITIVE);

    public HttpReply {
        headers = Map.copyOf(headers);
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    public boolean isJson() {
        return header("content-type")
                .map(t -> t.split(";", 2)[0].strip())
                .filter(t -> t.endsWith("/json") || t.endsWith("+json"))
                .isPresent();
    }

    static HttpReply of(int status, String reason, Map<String, String> headers, byte[] body) {
        String type = headers.getOrDefault("content-type", "");
        return new HttpReply(status, reason, headers, new String(body, charset(type)));
    }

    private static Charset charset(String type) {
        Matcher matcher = CHARSET.matcher(type);
        if (matcher.find()) {
            try {
                return Charset.forName(String.valueOf(matcher.group(1)));
            } catch (IllegalArgumentException unknown) {
                return StandardCharsets.UTF_8;
            }
        }
        return StandardCharsets.UTF_8;
    }
}

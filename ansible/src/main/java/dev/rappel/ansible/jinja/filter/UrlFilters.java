package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Strings;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Filters for URLs. */
final class UrlFilters {
    private static final Pattern URL = Pattern.compile(
            "(?:(?<scheme>[A-Za-z][A-Za-z0-9+.-]*):)?(?://(?<netloc>[^/?#]*))?(?<path>[^?#]*)(?:\\?(?<query>[^#]*))?(?:#(?<fragment>.*))?",
            Pattern.DOTALL);
    private static final Pattern AUTHORITY = Pattern.compile(
            "(?:(?<username>[^:]*?)(?::(?<password>.*))?@)?(?:\\[(?<address>[\\p{XDigit}:.]+)]|(?<host>[^:@\\[\\]%]*))(?::(?<port>\\d{0,5}))?");
    private static final int MAX_PORT = 65_535;

    private UrlFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("urlsplit", (value, arguments) -> {
            Map<Object, Object> parts = split(Py.string(value));
            String part = arguments.string("query", "");
            return part.isEmpty()
                    ? parts
                    : Py.entry(parts, part).orElseThrow(() -> JinjaException.badValue("a URL has no `" + part + "`"));
        });
        filters.put("urlencode", (value, _) -> {
            if (!(value instanceof Map || value instanceof List)) {
                return encode(value).replace("+", "%20").replace("%2F", "/");
            }
            return (value instanceof Map ? Py.pairs(value) : Py.items(value))
                    .stream()
                            .map(Py::pair)
                            .map(pair -> encode(pair.get(0)) + "=" + encode(pair.get(1)))
                            .collect(Collectors.joining("&"));
        });
    }

    private static String encode(Object value) {
        return URLEncoder.encode(Printer.str(value), StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static Map<Object, Object> split(String text) {
        Matcher url =
                URL.matcher(Strings.strip(text, c -> c <= ' ', true, false).replaceAll("[\t\r\n]", ""));
        Matcher authority = AUTHORITY.matcher(url.matches() ? part(url, "netloc") : "");
        if (!authority.matches() || Integer.parseInt("0" + part(authority, "port")) > MAX_PORT) {
            throw JinjaException.badValue("the URL has an invalid host or port");
        }
        String host = (part(authority, "address") + part(authority, "host")).toLowerCase(Locale.ROOT);
        String port = part(authority, "port");
        Map<Object, Object> parts = new TreeMap<>(Py::compare);
        Stream.of("netloc", "path", "query", "fragment").forEach(name -> parts.put(name, part(url, name)));
        Stream.of("username", "password").forEach(name -> parts.put(name, Py.orNone(authority.group(name))));
        parts.put("scheme", part(url, "scheme").toLowerCase(Locale.ROOT));
        parts.put("hostname", host.isEmpty() ? Py.Constant.NONE : host);
        parts.put("port", port.isEmpty() ? Py.Constant.NONE : (Object) Long.valueOf(port));
        return parts;
    }

    private static String part(Matcher matcher, String name) {
        return Objects.requireNonNullElse(matcher.group(name), "");
    }
}

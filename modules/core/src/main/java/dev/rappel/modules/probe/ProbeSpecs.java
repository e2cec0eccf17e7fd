package dev.rappel.modules.probe;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.Outputs;

/** The declarations of {@code wait_for} and {@code uri}. */
public final class ProbeSpecs {
    private ProbeSpecs() {}

    public static final ModuleSpec<WaitForArguments> WAIT_FOR = ModuleSpec.of(
                    "wait_for", WaitForArguments.class, """
                    Waits until a port accepts connections or a file exists, or until the port is closed or the file is absent. It \
                    polls at least twenty times a second.\
                    """, """
                    - name: Wait for the service
                      wait_for:
                        port: 8080
                        timeout: 30
                    """)
            .results(
                    Outputs.decimal("elapsed", "The time waited, in seconds."),
                    Outputs.text("state", "The state that was waited for."));

    public static final ModuleSpec<UriArguments> URI = ModuleSpec.of("uri", UriArguments.class, """
        Sends an HTTP request and checks the response status. The request is tunneled \
        through the SSH connection to the task's host, so no HTTP client is needed there.\
        """, """
        - name: The service is healthy
          uri:
            url: http://127.0.0.1:8080/health
            return_content: true
          register: health
          until: health.status == 200
          retries: 20
          delay: 1
        """)
            .results(
                    Outputs.integer("status", "The HTTP status."),
                    Outputs.text("content", "The response body, with `return_content`."),
                    new DeclaredOutput("json", ValueType.Simple.ANY, "The parsed response body, if it is JSON."),
                    Outputs.text("url", "The final URL after redirects."),
                    Outputs.decimal("elapsed", "The duration of the request in seconds."));
}

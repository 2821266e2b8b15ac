package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** One question that a node asks of itself, of exactly one kind. */
@Tolerant
@ValidationRule(
        value =
                "[has(self.http), has(self.tcp), has(self.exec), has(self.listening), has(self.process)].exists_one(kind, kind)",
        message = "must have exactly one of http, tcp, exec, listening and process",
        messageExpression =
                "\"the check '\" + self.name + \"' must have exactly one of http, tcp, exec, listening and process\"")
@ValidationRule(
        value = "!has(self.timeout) || !(has(self.http) || has(self.tcp)) || !self.timeout.matches(" + Rules.DURATION
                + ") || !self.interval.matches(" + Rules.DURATION
                + ") || duration(self.timeout) <= duration(self.interval)",
        message = "must not be longer than interval",
        messageExpression =
                "\"is \" + self.timeout + \", but must not be longer than the interval of \" + self.interval",
        fieldPath = ".timeout")
@ValidationRule(
        value = "!has(self.retryInterval) || !self.retryInterval.matches(" + Rules.DURATION
                + ") || !self.interval.matches(" + Rules.DURATION
                + ") || duration(self.retryInterval) <= duration(self.interval)",
        message = "must not be longer than interval",
        fieldPath = ".retryInterval")
public record HealthCheck(
        @JsonPropertyDescription("A DNS label, unique in the virtual IP.")
        @Required
        @Size(max = 63)
        @ValidationRule(
                value = "!format.dns1123Label().validate(self).hasValue()",
                message = "must be 1 to 63 lower-case letters, digits and hyphens, with no hyphen at the ends")
        String name,

        @JsonPropertyDescription("Passes if an HTTP request is answered as expected.") @Nullable
        HttpCheck http,

        @JsonPropertyDescription("Passes if a TCP connection can be made.") @Nullable
        TcpCheck tcp,

        @JsonPropertyDescription(
                "Passes if a program exits with 0. The agents must allow such checks (agent.allowExecChecks in the chart).")
        @Nullable
        ExecCheck exec,

        @JsonPropertyDescription("Time from the start of one run to the start of the next, 100ms to 1h.")
        @Default("1s")
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "100ms" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 100ms to 1h, such as 500ms, 2s or 1m")
        String interval,

        @JsonPropertyDescription(
                "Limit for a whole run, from 10ms to 1m; for http and tcp no longer than interval. Default: 500ms, or the interval if that is shorter; 10s for listening and process.")
        @Nullable
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "10ms" + Rules.TO + "1m" + Rules.END,
                message = "must be a duration from 10ms to 1m, such as 500ms, 2s or 1m")
        String timeout,

        @JsonPropertyDescription("How many failed runs in a row make the check fail, 1 to 100.")
        @Default("3")
        @Min(1)
        @Max(100)
        Integer failureThreshold,

        @JsonPropertyDescription("How many successful runs in a row make the check pass, 1 to 100.")
        @Default("2")
        @Min(1)
        @Max(100)
        Integer successThreshold,

        @JsonPropertyDescription("Wait before the first run, up to 1h.")
        @Default("0s")
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "0s" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 0s to 1h, such as 500ms, 2s or 1m")
        String startDelay,

        @JsonPropertyDescription(
                "Added to a node's priority while the check fails there, -1000 to -1. Without a weight, a node whose check fails cannot hold the virtual IP.")
        @Nullable
        @Min(-1000)
        @Max(-1)
        Integer weight,

        @JsonPropertyDescription(
                "Passes while a socket in the node's network listens on a port. To notice a dead application at once, set interval to 100ms and failureThreshold to 1.")
        @Nullable
        ListeningCheck listening,

        @JsonPropertyDescription(
                "Passes while a process with this name runs. The agents must see the node's processes (agent.hostPID in the chart). To notice its end at once, set interval to 100ms and failureThreshold to 1.")
        @Nullable
        ProcessCheck process,

        @JsonPropertyDescription(
                "Time from a failed run to the next, until the check passes or reaches failureThreshold; from 10ms to interval.")
        @Nullable
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "10ms" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 10ms to 1h, such as 500ms, 2s or 1m")
        String retryInterval) {
    /** What is left out, or null, is the default. */
    public HealthCheck {
        interval = interval == null ? "1s" : interval;
        failureThreshold = failureThreshold == null ? Integer.valueOf(3) : failureThreshold;
        successThreshold = successThreshold == null ? Integer.valueOf(2) : successThreshold;
        startDelay = startDelay == null ? "0s" : startDelay;
    }

    /** A check with the fields of 0.2.0. */
    public HealthCheck(
            String name,
            @Nullable HttpCheck http,
            @Nullable TcpCheck tcp,
            @Nullable ExecCheck exec,
            String interval,
            @Nullable String timeout,
            Integer failureThreshold,
            Integer successThreshold,
            String startDelay,
            @Nullable Integer weight) {
        this(
                name,
                http,
                tcp,
                exec,
                interval,
                timeout,
                failureThreshold,
                successThreshold,
                startDelay,
                weight,
                null,
                null,
                null);
    }
}

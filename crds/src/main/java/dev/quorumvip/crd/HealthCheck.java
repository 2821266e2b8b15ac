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
@ValidationRule(
        value = "!(has(self.role) && self.role && has(self.weight))",
        message = "a role check cannot have a weight",
        fieldPath = ".weight")
public record HealthCheck(
        @JsonPropertyDescription("The name of the check. Must be a DNS label that is unique within the virtual IP.")
        @Required
        @Size(max = 63)
        @ValidationRule(value = SpecRules.DNS_LABEL, message = SpecRules.DNS_LABEL_SAYS)
        String name,

        @JsonPropertyDescription("A check that passes if an HTTP request returns the expected response.") @Nullable
        HttpCheck http,

        @JsonPropertyDescription("A check that passes if a TCP connection can be opened.") @Nullable
        TcpCheck tcp,

        @JsonPropertyDescription(
                "A check that passes if a program exits with status 0. Requires the chart value agent.allowExecChecks.")
        @Nullable
        ExecCheck exec,

        @JsonPropertyDescription("The time between the starts of two consecutive runs, from 100ms to 1h.")
        @Default("1s")
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "100ms" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 100ms to 1h, such as 500ms, 2s or 1m")
        String interval,

        @JsonPropertyDescription(
                "The time limit for one run, from 10ms to 1m. For http and tcp checks, the timeout must not exceed"
                        + " interval. The default is 10s for listening and process checks. For other checks, the default is 500ms"
                        + " or interval, whichever is shorter.")
        @Nullable
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "10ms" + Rules.TO + "1m" + Rules.END,
                message = "must be a duration from 10ms to 1m, such as 500ms, 2s or 1m")
        String timeout,

        @JsonPropertyDescription("The number of consecutive failed runs after which the check fails, from 1 to 100.")
        @Default("3")
        @Min(1)
        @Max(100)
        Integer failureThreshold,

        @JsonPropertyDescription(
                "The number of consecutive successful runs after which the check passes, from 1 to 100.")
        @Default("2")
        @Min(1)
        @Max(100)
        Integer successThreshold,

        @JsonPropertyDescription("The delay before the first run, up to 1h.")
        @Default("0s")
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "0s" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 0s to 1h, such as 500ms, 2s or 1m")
        String startDelay,

        @JsonPropertyDescription(
                "A number from -1000 to -1 that is added to a node's priority while the check fails on that node. If no"
                        + " weight is set, a node with a failing check cannot hold the virtual IP.")
        @Nullable
        @Min(-1000)
        @Max(-1)
        Integer weight,

        @JsonPropertyDescription(
                "A check that passes while a socket on the node listens on the given port. To detect a dead application"
                        + " quickly, set interval to 100ms and failureThreshold to 1.")
        @Nullable
        ListeningCheck listening,

        @JsonPropertyDescription(
                "A check that passes while a process with the given name is running. Requires the chart value"
                        + " agent.hostPID. To detect a dead process quickly, set interval to 100ms and failureThreshold to 1.")
        @Nullable
        ProcessCheck process,

        @JsonPropertyDescription(
                "The time between runs after a failed run, from 10ms up to interval. The retries end when the check passes or reaches failureThreshold.")
        @Nullable
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "10ms" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 10ms to 1h, such as 500ms, 2s or 1m")
        String retryInterval,

        @JsonPropertyDescription(
                "If true, the check stands for a role that only one node has, such as a database's primary. While it"
                        + " passes on several nodes, the virtual IP goes to no node but its last holder.")
        @Nullable
        Boolean role) {
    /** What is left out, or null, is the default. */
    public HealthCheck {
        interval = interval == null ? "1s" : interval;
        failureThreshold = failureThreshold == null ? Integer.valueOf(3) : failureThreshold;
        successThreshold = successThreshold == null ? Integer.valueOf(2) : successThreshold;
        startDelay = startDelay == null ? "0s" : startDelay;
    }

    /** A check of the kind HTTP, TCP or exec. */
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
                null,
                null);
    }
}

package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

class RecoveryRoutesTest {
    private static final String PATH = "/v1/cluster/recovery";
    private static final String REQUEST = "{\"clusterId\":\"" + FakeRecoveryPlane.LOST + "\"}";

    @Test
    void recoversOnlyTheClusterThatIsNamedExactly() throws Exception {
        try (RunningServer server = new RunningServer()) {
            refused(server.post(PATH, "{}"), 400, "MISSING_FIELD");
            refused(server.post(PATH, "{\"clusterId\":\"0-0-1-0-1\"}"), 400, "INVALID_VALUE");
            refused(server.post(PATH, REQUEST.replace("}", ",\"force\":true}")), 400, "UNKNOWN_FIELD");
            refused(server.post(PATH + "?dryRun=true", REQUEST), 400, "UNKNOWN_FIELD");
            server.plane.recovery().majorityAnswers = true;
            refused(server.post(PATH, REQUEST), 409, "MAJORITY_ANSWERS");
            assertThat(server.plane.recovery().recovered).isEmpty();

            server.plane.recovery().majorityAnswers = false;
            assertThat(server.post(PATH, REQUEST).statusCode()).isEqualTo(202);
            assertThat(server.plane.recovery().recovered).containsExactly(FakeRecoveryPlane.LOST);
        }
    }

    private static void refused(HttpResponse<String> response, int status, String reason) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(reason);
    }
}

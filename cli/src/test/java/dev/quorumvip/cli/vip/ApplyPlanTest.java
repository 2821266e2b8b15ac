package dev.quorumvip.cli.vip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.net.rest.HttpLimits;
import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplyPlanTest {
    private static VipSpec at(int host) {
        return VipSpec.builder()
                .addresses(List.of("10.0." + host / 250 + "." + (host % 250 + 1) + "/32"))
                .build();
    }

    @Test
    void splitsManyChangesButNoRename() {
        ApplyPlan plan = new ApplyPlan();
        for (int i = 0; i < 1_000; i++) {
            plan.add(new ApplyPlan.Change("new" + i, 1, null, at(i)));
        }
        for (int i = 0; i < 1_000; i++) {
            plan.add(new ApplyPlan.Change("old" + i, 1, at(i), null));
        }

        List<ApplyRequest> requests = plan.requests(false);

        assertThat(requests).hasSizeGreaterThan(1).allSatisfy(request -> {
            assertThat(Json.bytes(request).length).isLessThan(HttpLimits.BODY_BYTES);
            assertThat(request.delete().stream().map(name -> name.replace("old", "new")))
                    .containsExactlyInAnyOrderElementsOf(request.set().keySet());
        });
        assertThat(requests.stream().mapToInt(request -> request.set().size()).sum())
                .isEqualTo(1_000);
    }
}

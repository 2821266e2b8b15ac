package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Source NAT for connections that the holder forwards. These connections use the virtual IP as their source address.
 *
 * @param from The source addresses and networks to translate, such as 10.244.1.7 or 10.88.0.0/24.
 * @param except Destination addresses and networks that are exempt from source NAT.
 */
@JsonInclude(Include.NON_NULL)
public record EgressSpec(
        @Schema(min = 1, max = 1000) List<String> from,
        @Nullable @Schema(max = 1000) List<String> except) {
    public EgressSpec {
        from = List.copyOf(from);
        except = except == null ? null : List.copyOf(except);
    }
}

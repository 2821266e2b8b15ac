package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserGuardTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a program,               127.0.0.1:9900,    ,                         ,            false
            a proxy,                 vip.example,       ,                         ,            false
            a browser behind HTTPS,  127.0.0.1:9900,    https://vip.example,      same-origin, false
            the own page,            127.0.0.1:9900,    http://127.0.0.1:9900,    same-origin, false
            the own page by IPv6,    [::1]:9900,        http://[::1]:9900,        ,            false
            the own page by name,    agent.example:80,  http://agent.example:80,  ,            false
            another site,            127.0.0.1:9900,    http://evil.example,      ,            true
            another site with HTTPS, 127.0.0.1:9900,    https://evil.example,     cross-site,  true
            the same in an old one,  127.0.0.1:9900,    https://evil.example,     ,            true
            another port,            localhost:9900,    http://localhost:3000,    same-site,   true
            a sandboxed frame,       127.0.0.1:9900,    null,                     ,            true
            no origin,               127.0.0.1:9900,    ,                         cross-site,  true
            DNS rebinding,           evil.example:9900, http://evil.example:9900, ,            true
            """)
    void recognizesChangesFromOtherSites(
            String client, String host, @Nullable String origin, @Nullable String site, boolean refused) {
        Headers request = new Headers();
        request.add("Host", host);
        if (origin != null) {
            request.add("Origin", origin);
        }
        if (site != null) {
            request.add("Sec-Fetch-Site", site);
        }

        assertThat(new BrowserGuard("agent.example").isCrossSite(request))
                .as(client)
                .isEqualTo(refused);
    }
}

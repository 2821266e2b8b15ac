/** Advertisement by kernel routes, which a routing daemon on the same machine announces by BGP. */
@NullMarked
package dev.quorumvip.agent.serving.route;

import org.jspecify.annotations.NullMarked;

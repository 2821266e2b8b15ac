/**
 * The agent's REST API, on the JDK's HTTP server.
 *
 * <p>{@link dev.quorumvip.agent.net.rest.RestServer} listens. For each request {@code Dispatcher} authorizes the client
 * ({@code AccessPolicy}), finds the route ({@code Router}) and runs its handler. The handlers are in {@code V1Routes},
 * {@code EventRoutes}, {@code DqliteRoutes}, {@code ProbeRoutes} and {@code FileRoutes}. They call the rest of the agent through
 * {@link dev.quorumvip.agent.net.rest.ControlPlane}. {@code Problems} builds the error responses. Each route is declared as an
 * {@code Operation}, from which {@code OpenApiTest} generates {@code openapi.json}.
 *
 * <p>All resources are bounded, so that no client can block the agent: see {@code HttpLimits}, {@code CallLimiter},
 * {@code StreamLimiter} and {@code WriteTimeout}.
 */
@NullMarked
package dev.quorumvip.agent.net.rest;

import org.jspecify.annotations.NullMarked;

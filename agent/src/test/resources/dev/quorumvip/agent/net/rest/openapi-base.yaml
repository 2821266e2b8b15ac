# The parts of the OpenAPI document that belong to no route and no record. OpenApiDocument adds the rest.
openapi: 3.1.0
info:
  title: quorum-vip agent
  version: "1"
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: >-
    The API of a quorumvip agent, which keeps each virtual IP on exactly one machine. Every path that supports GET also
    supports HEAD. An unsupported method returns 405 with an Allow header, and an unknown path returns 404. With TLS,
    the client certificate determines access. An operator certificate allows changes, and an agent certificate allows
    only reading. Without a certificate, a client can read only /livez, /readyz, /metrics and /holder/{name}. A request
    that is not allowed returns 403 FORBIDDEN. Clients must ignore unknown properties.
paths: {}
components:
  responses:
    "400":
      description: A field of the request is invalid
    "403":
      description: The client's user or certificate does not allow the request, or a browser sent a cross-site request
    "404":
      description: No object with this name exists
    "409":
      description: The request conflicts with the cluster's current state
    "412":
      description: A condition of the request is not met. Nothing was changed
    "413":
      description: The body is longer than 64 KiB. The agent closes the connection
    "500":
      description: The agent had an internal error
    "503":
      description: The cluster has no quorum, the request took more than 3 s, or the agent is overloaded
      headers:
        Retry-After: {description: Seconds to wait before retrying, schema: {type: integer}}
  schemas:
    VipName:
      type: string
      description: A DNS label (RFC 1123 §2.1) in lower case.
      minLength: 1
      maxLength: 63
      pattern: ^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$
    # The Java type of a health check is Object, so that the client passes on kinds that it does not know.
    VipSpec:
      properties:
        healthChecks:
          items: {type: object, additionalProperties: {}, required: [name], properties: {name: {type: string}}}

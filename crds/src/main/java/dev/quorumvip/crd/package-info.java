/**
 * The Kubernetes resources {@code VirtualIP} and {@code VirtualIPPool}, from which the custom resource definitions are
 * generated.
 *
 * <p>{@link dev.quorumvip.crd.VirtualIPSpec} is the desired state of a virtual IP, and
 * {@link dev.quorumvip.crd.VirtualIPStatus} is its observed state. A pool has addresses for Services, and a
 * {@link dev.quorumvip.crd.VirtualIPTemplate} for their virtual IPs. An omitted field is read and written with the same
 * default as in the CRD's schema, wherever the object came from. Durations are strings such as {@code 250ms},
 * {@code 2s} or {@code 1m}.
 */
@NullMarked
package dev.quorumvip.crd;

import org.jspecify.annotations.NullMarked;

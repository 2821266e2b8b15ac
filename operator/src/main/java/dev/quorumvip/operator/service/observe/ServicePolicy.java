package dev.quorumvip.operator.service.observe;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;

/**
 * Which Services are ours, and where their addresses may be.
 *
 * @param withoutClass whether Services of type LoadBalancer are ours that name no class
 * @param excluding whether the addresses of new ones keep off nodes that no load balancer is to use
 * @param portsOnly whether other machines reach only the Service's ports at the address of a new one
 */
public record ServicePolicy(boolean withoutClass, boolean excluding, boolean portsOnly) {
    /** Whether this operator manages the Service. Others are never changed. */
    public boolean isOurs(Service service) {
        return isHeld(service) || isWanted(service);
    }

    /** Whether it is a load balancer that nobody seems to serve, without a class or with a misspelling of ours. */
    boolean isUnserved(Service service) {
        ServiceSpec spec = service.getSpec();
        return spec != null
                && !isWanted(service)
                && "LoadBalancer".equals(spec.getType())
                && (spec.getLoadBalancerClass() == null || MetadataKeys.resemblesOurs(spec.getLoadBalancerClass()))
                && service.getMetadata().getFinalizers().isEmpty()
                && ResourceReader.ingress(service).isEmpty();
    }

    public static boolean isHeld(Service service) {
        return service.getMetadata().getFinalizers().contains(MetadataKeys.FINALIZER);
    }

    /** Whether it is to have addresses of ours. */
    public boolean isWanted(Service service) {
        ServiceSpec spec = service.getSpec();
        return spec != null
                && service.getMetadata().getDeletionTimestamp() == null
                && "LoadBalancer".equals(spec.getType())
                && (spec.getLoadBalancerClass() == null
                        ? withoutClass
                        : MetadataKeys.CLASS.equals(spec.getLoadBalancerClass()));
    }
}

package dev.quorumvip.operator.service;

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
    boolean isOurs(Service service) {
        return isHeld(service) || isWanted(service);
    }

    /** Whether it is a load balancer without a class that neither we nor anybody else seems to serve. */
    boolean isUnserved(Service service) {
        ServiceSpec spec = service.getSpec();
        return spec != null
                && !withoutClass
                && "LoadBalancer".equals(spec.getType())
                && spec.getLoadBalancerClass() == null
                && service.getMetadata().getFinalizers().isEmpty()
                && Facts.ingress(service).isEmpty();
    }

    static boolean isHeld(Service service) {
        return service.getMetadata().getFinalizers().contains(Marks.FINALIZER);
    }

    /** Whether it is to have addresses of ours. */
    boolean isWanted(Service service) {
        ServiceSpec spec = service.getSpec();
        return spec != null
                && service.getMetadata().getDeletionTimestamp() == null
                && "LoadBalancer".equals(spec.getType())
                && (spec.getLoadBalancerClass() == null
                        ? withoutClass
                        : Marks.CLASS.equals(spec.getLoadBalancerClass()));
    }
}

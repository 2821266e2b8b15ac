package dev.quorumvip.agent.serving.address;

class SimulatedRouteTableTest extends RouteTableContract {
    private static final int ETH0 = 3;

    private final SimulatedRouteTable table = new SimulatedRouteTable(ETH0);

    @Override
    protected RouteTable table() {
        return table;
    }

    @Override
    protected int interfaceIndex() {
        return ETH0;
    }
}

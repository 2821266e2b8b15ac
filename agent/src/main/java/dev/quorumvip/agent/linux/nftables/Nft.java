package dev.quorumvip.agent.linux.nftables;

/** Numbers of nf_tables, named as the kernel's headers name them. */
final class Nft {
    // linux/netfilter/nfnetlink.h
    static final int NFNL_SUBSYS_NFTABLES = 10;
    static final int NFNL_MSG_BATCH_BEGIN = 16;
    static final int NFNL_MSG_BATCH_END = 17;
    static final int NFNETLINK_V0 = 0;
    static final int NFNLGRP_NFTABLES = 7;

    // linux/netfilter.h
    static final int NFPROTO_INET = 1;
    static final int NF_INET_PRE_ROUTING = 0;
    static final int NF_INET_LOCAL_IN = 1;
    static final int NF_INET_FORWARD = 2;
    static final int NF_INET_LOCAL_OUT = 3;
    static final int NF_INET_POST_ROUTING = 4;
    static final int NF_DROP = 0;
    static final int NF_ACCEPT = 1;

    // linux/netfilter_arp.h
    static final int NF_ARP_OUT = 1;

    // linux/netfilter/nf_tables.h: messages
    static final int NFT_MSG_NEWTABLE = 0;
    static final int NFT_MSG_GETTABLE = 1;
    static final int NFT_MSG_DELTABLE = 2;
    static final int NFT_MSG_NEWCHAIN = 3;
    static final int NFT_MSG_GETCHAIN = 4;
    static final int NFT_MSG_DELCHAIN = 5;
    static final int NFT_MSG_NEWRULE = 6;
    static final int NFT_MSG_GETRULE = 7;
    static final int NFT_MSG_DELRULE = 8;
    static final int NFT_MSG_NEWSET = 9;

    static final int NFT_MSG_NEWSETELEM = 12;
    static final int NFT_MSG_GETSETELEM = 13;
    static final int NFT_MSG_DELSETELEM = 14;
    static final int NFT_MSG_GETGEN = 16;
    static final int NFT_MSG_GETFLOWTABLE = 23;
    static final int NFTA_GEN_ID = 1;

    // tables
    static final int NFTA_TABLE_NAME = 1;
    static final int NFTA_TABLE_FLAGS = 2;
    static final int NFTA_TABLE_HANDLE = 4;
    static final int NFT_TABLE_F_DORMANT = 1;
    static final int NFT_TABLE_F_OWNER = 2;

    // chains
    static final int NFTA_CHAIN_NAME = 3;
    static final int NFTA_CHAIN_HOOK = 4;
    static final int NFTA_CHAIN_POLICY = 5;
    static final int NFTA_CHAIN_TYPE = 7;
    static final int NFTA_HOOK_HOOKNUM = 1;
    static final int NFTA_HOOK_PRIORITY = 2;

    // rules and their expressions
    static final int NFTA_RULE_CHAIN = 2;
    static final int NFTA_RULE_HANDLE = 3;
    static final int NFTA_RULE_EXPRESSIONS = 4;
    static final int NFTA_LIST_ELEM = 1;
    static final int NFTA_EXPR_NAME = 1;
    static final int NFTA_EXPR_DATA = 2;
    static final int NFTA_DREG = 1; // of payload, meta, ct and fib
    static final int NFTA_DATA_VALUE = 1;
    static final int NFTA_DATA_VERDICT = 2;
    static final int NFTA_VERDICT_CODE = 1;
    static final int NFTA_VERDICT_CHAIN = 2;
    static final int NFTA_META_KEY = 2;
    static final int NFTA_META_SREG = 3;
    static final int NFT_META_PROTOCOL = 1;
    static final int NFT_META_PRIORITY = 2;
    static final int NFT_META_IIF = 4;
    static final int NFT_META_OIFNAME = 7;
    static final int NFT_META_L4PROTO = 16;
    static final int NFTA_CT_DIRECTION = 3;
    static final int NFT_CT_STATE = 0;
    static final int NFT_CT_DIRECTION = 1;
    static final int NFT_CT_STATUS = 2;
    static final int NFT_CT_SRC_IP = 19;
    static final int NFT_CT_DST_IP = 20;
    static final int NFT_CT_SRC_IP6 = 21;
    static final int NFT_CT_DST_IP6 = 22;
    static final int NFTA_BITWISE_MASK = 4;
    static final int NFTA_BITWISE_XOR = 5;
    static final int NFTA_CMP_OP = 2;
    static final int NFTA_CMP_DATA = 3;
    static final int NFT_CMP_EQ = 0;
    static final int NFT_CMP_NEQ = 1;
    static final int NFTA_PAYLOAD_BASE = 2;
    static final int NFTA_PAYLOAD_OFFSET = 3;
    static final int NFTA_PAYLOAD_LEN = 4;
    static final int NFT_PAYLOAD_NETWORK_HEADER = 1;
    static final int NFT_PAYLOAD_TRANSPORT_HEADER = 2;
    static final int NFTA_LOOKUP_SET = 1;
    static final int NFTA_LOOKUP_SREG = 2;
    static final int NFTA_LOOKUP_FLAGS = 5;
    static final int NFT_LOOKUP_F_INV = 1;
    static final int NFT_FIB_RESULT_ADDRTYPE = 3;
    static final int NFTA_FIB_F_SADDR = 1;
    static final int NFTA_FIB_F_DADDR = 2;
    static final int NFTA_FIB_F_IIF = 8;
    static final int NFTA_FIB_F_OIF = 16;
    static final int NFTA_IMMEDIATE_DATA = 2;
    static final int NFT_REJECT_TCP_RST = 1;
    static final int NFTA_NAT_TYPE = 1;
    static final int NFT_NAT_SNAT = 0;
    static final int NFT_NAT_DNAT = 1;
    static final int NFTA_TARGET_NAME = 1;
    static final int NFTA_DYNSET_SET_NAME = 1;
    static final int NFTA_DYNSET_OP = 3;
    static final int NFTA_DYNSET_SREG_KEY = 4;
    static final int NFTA_DYNSET_TIMEOUT = 6;
    static final int NFT_DYNSET_OP_ADD = 0;
    static final int NFT_DYNSET_OP_UPDATE = 1;
    static final int NFT_DYNSET_OP_DELETE = 2;
    static final int NFT_GOTO = -4;
    static final int NFT_REG_VERDICT = 0;
    static final int NFT_REG_1 = 1;
    static final int NFT_REG32_00 = 8;

    // sets and their elements
    static final int NFTA_SET_NAME = 2;
    static final int NFTA_SET_FLAGS = 3;
    static final int NFTA_SET_KEY_TYPE = 4;
    static final int NFTA_SET_KEY_LEN = 5;
    static final int NFTA_SET_ID = 10;
    static final int NFT_SET_INTERVAL = 4;
    static final int NFT_SET_TIMEOUT = 0x10;
    static final int NFT_SET_EVAL = 0x20;
    static final int NFTA_SET_ELEM_LIST_SET = 2;
    static final int NFTA_SET_ELEM_LIST_ELEMENTS = 3;
    static final int NFTA_SET_ELEM_KEY = 1;
    static final int NFTA_SET_ELEM_FLAGS = 3;
    static final int NFTA_SET_ELEM_TIMEOUT = 4;
    static final int NFTA_SET_ELEM_EXPIRATION = 5;
    static final int NFT_SET_ELEM_INTERVAL_END = 1;

    // linux/netfilter/nf_conntrack_common.h: 1 << (enum ip_conntrack_info + 1)
    static final int ESTABLISHED = 2;
    static final int RELATED = 4;

    // linux/netfilter/nf_conntrack_common.h: enum ip_conntrack_status
    static final int IPS_DST_NAT = 1 << 5;

    // linux/netlink.h
    static final int NLA_F_NESTED = 1 << 15;

    // linux/netfilter/nf_conntrack_tuple_common.h
    static final int IP_CT_DIR_ORIGINAL = 0;
    static final int IP_CT_DIR_REPLY = 1;

    // linux/rtnetlink.h
    static final int RTN_LOCAL = 2;

    // linux/if.h
    static final int IFNAMSIZ = 16;

    // linux/if_ether.h
    static final int ETH_P_IP = 0x0800;
    static final int ETH_P_ARP = 0x0806;
    static final int ETH_P_IPV6 = 0x86dd;

    private Nft() {}
}

package dev.jangada.lab.hosts;

/**
 * A host as the inventory knows it.
 *
 * @param name its name, for example {@code node1}
 * @param address its address
 * @param master whether it has the control plane and a member of etcd
 * @param number its number among the hosts; the first is 1
 */
record Node(String name, String address, boolean master, int number) {

    /** What {@code etcd_member_name} is for it. */
    String member() {
        return "etcd" + number;
    }

    String apiServerUrl() {
        return "https://" + address + ":6443";
    }

    String clientUrl() {
        return "https://" + address + ":2379";
    }
}

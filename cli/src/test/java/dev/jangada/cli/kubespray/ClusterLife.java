package dev.jangada.cli.kubespray;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.kubespray.KubesprayLab;
import java.io.IOException;
import java.util.List;

/** The steps of {@link RealKubesprayTest}. Each one starts from the state that the previous one leaves on the hosts. */
final class ClusterLife {

    /** What a step does. */
    interface Action {
        void run() throws IOException;
    }

    record Step(String name, Action action) {}

    private final KubesprayLab lab;
    private final Workstation admin;

    ClusterLife(KubesprayLab lab) {
        this.lab = lab;
        this.admin = new Workstation(lab);
    }

    List<Step> steps() {
        return List.of(new Step("init", this::init), new Step("install", this::install));
    }

    private void init() throws IOException {
        admin.init("node1", lab.kubernetesVersions().getFirst());
        admin.jangada("cluster", "check", "--connect");
    }

    private void install() {
        admin.jangada("cluster", "install", "--yes");
        assertThat(admin.kubectl("get", "nodes").orFail())
                .contains("node1", " Ready ", lab.kubernetesVersions().getFirst());
        admin.kubectl("create", "configmap", "orders", "--from-literal=count=42")
                .orFail();
    }
}

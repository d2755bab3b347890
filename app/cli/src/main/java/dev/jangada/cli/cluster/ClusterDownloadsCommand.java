package dev.jangada.cli.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.download.Download;
import dev.jangada.kubespray.download.DownloadMessage;
import dev.jangada.operations.install.ClusterInventory;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada cluster downloads}: lists the files and images that Kubespray downloads for an inventory. */
@Command(name = "downloads")
final class ClusterDownloadsCommand implements Callable<Integer> {

    /** The architectures as Kubernetes names them. */
    private enum Architecture {
        amd64("x86_64"),
        arm64("aarch64"),
        ppc64le("ppc64le");

        /** The name that {@code uname -m} prints. */
        private final String machine;

        Architecture(String machine) {
            this.machine = machine;
        }
    }

    private final Jangada jangada;

    @Mixin
    private InventoryOptions inventory;

    @Option(names = "--arch", paramLabel = "ARCH", descriptionKey = "cluster.downloads.arch")
    private Architecture architecture = Architecture.amd64;

    @Mixin
    private KubesprayOptions kubespray;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    ClusterDownloadsCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        ClusterInventory read = kubespray.read(jangada, inventory, Map.of());
        PlannedCluster cluster = read.planned();
        List<Download> downloads = read.downloads(architecture.machine);
        if (output.isJson()) {
            json(cluster, downloads);
        } else {
            table(cluster, downloads);
        }
        return ExitCode.DONE.code();
    }

    private void table(PlannedCluster cluster, List<Download> downloads) {
        Terminal terminal = jangada.terminal();
        boolean hasMirror =
                downloads.stream().anyMatch(download -> !download.location().equals(download.source()));
        var table = new TextTable(3);
        table.row(List.of(
                terminal.text(DownloadMessage.KIND_HEADER),
                terminal.text(DownloadMessage.SOURCE_HEADER),
                hasMirror ? terminal.text(DownloadMessage.LOCATION_HEADER) : ""));
        downloads.forEach(download -> table.row(List.of(
                terminal.text(download.isImage() ? DownloadMessage.IMAGE : DownloadMessage.FILE),
                download.source(),
                hasMirror ? download.location() : "")));
        terminal.print(table);
        terminal.out().flush();
        if (!terminal.isQuiet()) {
            long images = downloads.stream().filter(Download::isImage).count();
            terminal.note(DownloadMessage.DOWNLOADS_LISTED, downloads.size() - images, images, cluster.release());
        }
    }

    private void json(PlannedCluster cluster, List<Download> downloads) throws IOException {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("kubespray", cluster.release().toString());
        ArrayNode files = json.putArray("files");
        ArrayNode images = json.putArray("images");
        for (Download download : downloads) {
            ObjectNode item = (download.isImage() ? images : files)
                    .addObject()
                    .put("name", download.name())
                    .put("source", download.source())
                    .put("location", download.location());
            download.checksum().ifPresent(checksum -> item.put("checksum", checksum));
            download.hosts().forEach(item.putArray("hosts")::add);
        }
        JsonOutput.print(jangada.terminal(), json);
    }
}

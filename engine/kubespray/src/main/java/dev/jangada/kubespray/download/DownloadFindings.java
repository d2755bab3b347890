package dev.jangada.kubespray.download;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.preflight.HostFindings;
import dev.jangada.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns the problems that {@code jangada_probe.py} reports into findings. A server that fails as a whole is reported once. */
final class DownloadFindings {

    private DownloadFindings() {}

    static List<Finding> of(DownloadsPlaybook.Result result) {
        var hosts = new ArrayList<>(result.failures().keySet());
        result.hosts().fieldNames().forEachRemaining(hosts::add);
        var findings = new HostFindings(hosts);
        for (Map.Entry<String, JsonNode> host : result.hosts().properties()) {
            for (JsonNode download : host.getValue().path("downloads")) {
                JsonNode problem = host.getValue()
                        .path("problems")
                        .path(download.path("name").asText());
                if (problem.isObject()) {
                    add(findings, host.getKey(), download, problem);
                }
            }
        }
        result.failures()
                .forEach((host, reason) ->
                        findings.add(Severity.WARNING, DownloadMessage.DOWNLOADS_NOT_CHECKED, host, reason));
        return findings.all();
    }

    private static void add(HostFindings findings, String host, JsonNode download, JsonNode problem) {
        String location = DownloadsPlaybook.location(download);
        String server = location.replaceFirst("^((?:\\w+://)?[^/]+).*", "$1");
        String detail = problem.path("detail").asText().replaceAll("\\s+", " ").replaceFirst("\\.$", "");
        switch (problem.path("cause").asText()) {
            case "missing" -> {
                var rule = DownloadsPlaybook.isImage(download)
                        ? DownloadMessage.MISSING_IMAGE
                        : DownloadMessage.MISSING_FILE;
                findings.add(Severity.ERROR, rule, host, location, detail);
            }
            case "denied" -> findings.add(Severity.ERROR, DownloadMessage.DOWNLOAD_DENIED, host, location, detail);
            case "login" -> findings.add(Severity.WARNING, DownloadMessage.REGISTRY_NEEDS_LOGIN, host, server, detail);
            case "untrusted" -> findings.add(Severity.ERROR, DownloadMessage.UNTRUSTED_MIRROR, host, server, detail);
            default -> findings.add(Severity.ERROR, DownloadMessage.UNREACHABLE_MIRROR, host, server, detail);
        }
    }
}

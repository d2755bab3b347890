package dev.jangada.cli.certificates;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.recover.certificates.Certificates;
import dev.jangada.problem.ExitCode;
import dev.jangada.repair.certificates.CertificateUse;
import dev.jangada.repair.certificates.ClusterCertificates;
import dev.jangada.repair.certificates.InstalledCertificate;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada certificates list}: the certificates that the hosts use, and when they expire. */
@Command(name = "list")
final class CertificatesListCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private HostAccessOptions access = new HostAccessOptions();

    @Mixin
    private OutputOption output = new OutputOption();

    CertificatesListCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        ClusterCertificates all =
                Certificates.list(access.applyTo(jangada.globals().cluster()));
        Instant now = Instant.now();
        if (output.isJson()) {
            printJson(all, now);
        } else {
            printTable(all, now);
        }
        return (all.unreadable().isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }

    private void printTable(ClusterCertificates all, Instant now) {
        Terminal terminal = jangada.terminal();
        List<InstalledCertificate> certificates = all.inUse();
        var table = new TextTable(5);
        table.row(Stream.of(
                        CertificatesMessage.HEAD_HOST,
                        CertificatesMessage.HEAD_FILE,
                        CertificatesMessage.HEAD_EXPIRES,
                        CertificatesMessage.HEAD_REMAINING,
                        CertificatesMessage.HEAD_NOTE)
                .map(terminal::text)
                .toList());
        for (InstalledCertificate one : certificates) {
            table.row(List.of(
                    one.host(),
                    one.file(),
                    LocalDate.ofInstant(one.notAfter(), ZoneId.systemDefault()).toString(),
                    one.isExpired(now)
                            ? terminal.text(CertificatesMessage.EXPIRED)
                            : terminal.text(
                                    CertificatesMessage.DAYS,
                                    Duration.between(now, one.notAfter()).toDays()),
                    note(all, one)));
        }
        if (!certificates.isEmpty()) {
            terminal.print(table);
        } else if (all.unreadable().isEmpty()) {
            terminal.note(CertificatesMessage.NONE);
        }
        terminal.out().flush();
        all.unreadable().values().forEach(jangada.globals().user().notices()::warn);
        List<InstalledCertificate> due =
                certificates.stream().filter(one -> one.isDue(now)).toList();
        if (!due.isEmpty()) {
            var words = new ArrayList<>(List.of("certificates", "renew"));
            if (due.stream().anyMatch(one -> one.use() == CertificateUse.CA)) {
                words.add("--ca");
            }
            words.addAll(access.arguments());
            terminal.hint(
                    CertificatesMessage.DUE,
                    due.size(),
                    "jangada " + jangada.globals().followUp(words.toArray(String[]::new)));
        }
    }

    private String note(ClusterCertificates all, InstalledCertificate one) {
        Terminal terminal = jangada.terminal();
        if (!all.hasIssuerKey(one)) {
            return terminal.text(CertificatesMessage.NO_CA_KEY);
        }
        if (one.use() == CertificateUse.CA) {
            return terminal.text(CertificatesMessage.CA);
        }
        return one.isRotated() ? terminal.text(CertificatesMessage.ROTATED) : "";
    }

    private void printJson(ClusterCertificates all, Instant now) throws IOException {
        ObjectNode json = Json.object().put("formatVersion", 1);
        ArrayNode certificates = json.putArray("certificates");
        for (InstalledCertificate one : all.inUse()) {
            certificates
                    .addObject()
                    .put("host", one.host())
                    .put("file", one.file())
                    .put("use", one.use().code())
                    .put("subject", one.certificate().getSubjectX500Principal().getName())
                    .put("issuer", one.certificate().getIssuerX500Principal().getName())
                    .put("notBefore", one.notBefore().toString())
                    .put("notAfter", one.notAfter().toString())
                    .put("expired", one.isExpired(now))
                    .put("due", one.isDue(now))
                    .put("rotatedByKubelet", one.isRotated())
                    .put("caKeyFound", all.hasIssuerKey(one));
        }
        ArrayNode unreadable = json.putArray("unreadableHosts");
        all.unreadable()
                .forEach((host, why) -> unreadable
                        .addObject()
                        .put("name", host)
                        .put("code", why.code())
                        .put("why", why.getMessage()));
        JsonOutput.print(jangada.terminal(), json);
    }
}

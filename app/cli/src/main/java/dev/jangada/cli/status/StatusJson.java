package dev.jangada.cli.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.DrillStatus;
import dev.jangada.backup.status.EtcdStatus;
import dev.jangada.backup.status.MissingObjects;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.etcd.client.Member;
import dev.jangada.kube.model.Json;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The status of a cluster as JSON; its messages are English. */
final class StatusJson {

    private StatusJson() {}

    /** The status of a whole cluster. */
    static ObjectNode of(ClusterStatus status, UnaryOperator<String> withOptions, Function<String[], String> command) {
        ObjectNode json =
                of(status, withOptions).set("protection", status.protection().json(status.at(), command));
        status.backups().filter(backups -> backups.unreadable().isEmpty()).ifPresent(backups -> {
            ArrayNode holds = json.putArray("holds");
            backups.holds().forEach(hold -> holds.add(hold(hold, command)));
        });
        return json;
    }

    private static ObjectNode hold(Hold hold, Function<String[], String> command) {
        ObjectNode json = Json.object()
                .put("subject", hold.subject())
                .put("reason", hold.reason().code())
                .put("needsAttention", hold.needsAttention())
                .put("since", hold.since().toString())
                .put("bytes", hold.bytes())
                .put("accept", hold.releaseCommand(command));
        hold.until().ifPresent(time -> json.put("until", time.toString()));
        hold.copy()
                .ifPresent(copy -> json.put("source", copy.source())
                        .put("time", copy.time().toString()));
        return json;
    }

    /** @param withOptions completes the commands in a finding */
    static ObjectNode of(ClusterStatus status, UnaryOperator<String> withOptions) {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("cluster", status.cluster())
                .put("at", status.at().toString())
                .put("verdict", status.verdict().name().toLowerCase(Locale.ROOT))
                .put("unknown", status.isUnknown());
        status.api().ifPresent(api -> json.set("api", api(api)));
        status.etcd().ifPresent(etcd -> json.set("etcd", etcd(etcd)));
        status.eventsEtcd().ifPresent(etcd -> json.set("eventsEtcd", etcd(etcd)));
        status.hosts().ifPresent(hosts -> {
            ArrayNode list = json.putArray("hosts");
            hosts.hosts().forEach(host -> list.add(HostJson.of(host)));
        });
        ArrayNode certificates = json.putArray("certificates");
        status.certificates()
                .forEach(certificate -> certificates
                        .addObject()
                        .put("name", certificate.name())
                        .put("ends", certificate.ends().toString()));
        status.backups().ifPresent(backups -> json.set("backups", backups(backups)));
        status.backups()
                .flatMap(BackupStatus::recorder)
                .ifPresent(recorder -> json.set("recorder", RecorderJson.of(recorder, status.at())));
        status.backups()
                .map(backups -> backups.wal().databases())
                .filter(databases -> !databases.isEmpty())
                .ifPresent(databases -> json.set("wal", RecorderJson.of(databases)));
        status.backups().flatMap(BackupStatus::volumes).ifPresent(volumes -> json.set("volumes", volumes(volumes)));
        status.backups()
                .map(BackupStatus::drills)
                .filter(DrillStatus::isUsed)
                .ifPresent(drills -> json.set("drills", drills(drills)));
        status.missing().ifPresent(missing -> json.set("missing", missing(missing)));
        ArrayNode findings = json.putArray("findings");
        status.findings().forEach(finding -> {
            ObjectNode one = findings.addObject()
                    .put("severity", finding.severityWord())
                    .put("area", finding.area().name().toLowerCase(Locale.ROOT))
                    .put("code", finding.sentence().code())
                    .put("sentence", withOptions.apply(finding.sentence().in(Locale.ENGLISH)))
                    .put("unknown", finding.isUnknown());
            finding.host().ifPresent(host -> one.put("host", host));
        });
        return json;
    }

    private static ObjectNode api(ApiStatus api) {
        ObjectNode json = Json.object().put("answers", api.down().isEmpty()).put("unknown", !api.isKnown());
        api.server().ifPresent(server -> json.put("server", server));
        api.replacedServer().ifPresent(server -> json.put("replacedServer", server));
        api.clusterUid().ifPresent(uid -> json.put("clusterUid", uid));
        api.version().ifPresent(version -> json.put("kubernetesVersion", version));
        if (api.down().isEmpty() && api.nodesUnknown().isEmpty()) {
            json.put("nodes", api.nodes());
            api.notReady().forEach(json.putArray("notReady")::add);
        }
        return json;
    }

    private static ObjectNode etcd(EtcdStatus etcd) {
        ObjectNode json = Json.object();
        ArrayNode members = json.putArray("members");
        Stream.concat(etcd.members().stream(), etcd.outsiders().stream()).forEach(member -> {
            boolean isMember = !etcd.outsiders().contains(member);
            ObjectNode one = members.addObject()
                    .put("endpoint", member.endpoint().toString())
                    .put("healthy", isMember && member.healthy())
                    .put("member", isMember);
            member.name().ifPresent(name -> one.put("name", name));
            member.status().ifPresent(status -> {
                one.put("version", status.version())
                        .put("leads", status.leads())
                        .put("dbSize", status.dbSize())
                        .put("dbSizeInUse", status.dbSizeInUse())
                        .put("id", Long.toHexString(status.header().memberId()))
                        .put("learner", status.learner())
                        .put("raftLag", etcd.lag(status));
                status.quota().ifPresent(quota -> one.put("dbSizeQuota", quota));
            });
        });
        json.put("running", etcd.running()).put("mayFail", etcd.mayFail());
        etcd.comparison().ifPresent(data -> {
            ObjectNode comparison = json.putObject("dataComparison")
                    .put("revision", data.revision())
                    .put("same", data.different().isEmpty());
            data.different().forEach(member -> comparison.withArray("different").add(member.toString()));
        });
        etcd.notStarted().stream().map(Member::hexId).forEach(json.putArray("notStarted")::add);
        ArrayNode alarms = json.putArray("alarms");
        etcd.alarms()
                .forEach(alarm -> alarms.addObject()
                        .put("member", alarm.hexMemberId())
                        .put("kind", alarm.kind().name()));
        return json;
    }

    private static ObjectNode backups(BackupStatus backups) {
        ObjectNode json =
                Json.object().put("readable", backups.unreadable().isEmpty()).put("unknown", backups.isLate());
        if (backups.unreadable().isEmpty()) {
            json.put("count", backups.listed().count());
            ArrayNode damaged = json.putArray("damaged");
            backups.damaged().forEach(id -> damaged.add(id.toString()));
            ArrayNode failed = json.putArray("failedVerification");
            backups.verifications()
                    .failed()
                    .forEach(backup -> failed.add(backup.id().toString()));
            ArrayNode misdated = json.putArray("misdated");
            backups.listed()
                    .misdated()
                    .forEach(backup -> misdated.addObject()
                            .put("id", backup.id().toString())
                            .put("time", backup.time().toString()));
            backups.listed().clusterChange().ifPresent(change -> {
                ArrayNode before =
                        json.putObject("clusterChange").put("uid", change.uid()).putArray("lastBefore");
                change.lastBefore().forEach(backup -> before.add(backup.id().toString()));
            });
            backup(json, "newest", backups.listed().newest());
            backup(json, "lastComplete", backups.listed().complete());
            backup(json, "lastVerified", backups.verifications().verified());
            backups.restores().restored().ifPresent(entry -> json.set("lastRestored", done(entry)));
            backups.restores().rehearsed().ifPresent(entry -> json.set("lastRehearsed", done(entry)));
            backups.restoreEstimate().ifPresent(estimate -> json.set("restoreEstimate", estimate.json()));
        }
        return json;
    }

    private static ObjectNode drills(DrillStatus drills) {
        ObjectNode json = Json.object().put("scheduled", drills.maxAge().isPresent());
        drills.last().ifPresent(drill -> json.set("last", drill(drill)));
        drills.lastPassed().ifPresent(drill -> json.set("lastPassed", drill(drill)));
        drills.failed().ifPresent(failure -> json.set("failed", drill(failure.drill())));
        drills.workloads()
                .all()
                .forEach(workload -> json.withArrayProperty("workloads").add(workload.json()));
        return json;
    }

    private static ObjectNode drill(EvidenceEntry drill) {
        return done(drill)
                .put("verdict", DrillRecord.Verdict.of(drill).code())
                .put("id", drill.id().toString());
    }

    private static ObjectNode volumes(VolumeStatus volumes) {
        ObjectNode json = Json.object().put("scheduled", volumes.maxAge().isPresent());
        volumes.newest()
                .ifPresent(run -> json.putObject("newest")
                        .put("time", run.started().toString())
                        .put("count", run.volumes())
                        .put("dumps", run.dumps())
                        .put("bytes", run.bytes())
                        .put("notCovered", run.notCovered()));
        volumes.gaps().keySet().forEach(json.putArray("gaps")::add);
        for (VolumeStatus.Interval interval : volumes.intervals()) {
            ObjectNode one = json.withArrayProperty("intervals")
                    .addObject()
                    .put("volume", interval.volume())
                    .put("seconds", interval.every().toSeconds())
                    .put("maxAgeSeconds", interval.maxAge().toSeconds());
            interval.newest().ifPresent(time -> one.put("newest", time.toString()));
        }
        volumes.verification().ifPresent(entry -> json.set("lastVerification", done(entry)));
        return json;
    }

    private static ObjectNode missing(MissingObjects missing) {
        ObjectNode json = Json.object()
                .put("backup", missing.backup().id().toString())
                .put("complete", missing.incomplete().isEmpty());
        missing.deletedNamespaces().forEach(json.putArray("namespaces")::add);
        missing.terminatingNamespaces().forEach(json.putArray("terminatingNamespaces")::add);
        if (missing.isRecorded()) {
            ObjectNode sources = json.putObject("lastGoodMoments");
            new TreeMap<>(missing.lastGood()).forEach((namespace, moment) -> sources.put(namespace, moment.source()));
        }
        new TreeMap<>(missing.newer())
                .forEach((namespace, backup) -> json.withObjectProperty("newerBackups")
                        .put(namespace, backup.id().toString()));
        new TreeMap<>(missing.byKind()).forEach(json.putObject("objects")::put);
        ArrayNode earlier = json.putArray("earlier");
        for (MissingObjects.Earlier held : missing.earlier()) {
            earlier.add(missing(held.missing()).without("earlier"));
        }
        return json;
    }

    static ObjectNode done(EvidenceEntry entry) {
        return Json.object()
                .put("at", entry.begun().toString())
                .put("seconds", entry.took().toMillis() / 1000.0)
                .put("backup", entry.about().id())
                .put("verdict", entry.verdict().word());
    }

    private static void backup(ObjectNode json, String name, Optional<Backup> backup) {
        backup.ifPresent(found -> json.putObject(name)
                .put("id", found.id().toString())
                .put("time", found.time().toString())
                .put("complete", found.complete())
                .put("withEtcd", found.withEtcd()));
    }
}

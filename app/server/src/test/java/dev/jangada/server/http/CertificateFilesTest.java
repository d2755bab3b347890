package dev.jangada.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The certificate that is made for this machine is kept, so that browsers warn of it once. */
@Tag("gate")
@Tag("web-ui")
class CertificateFilesTest {

    @Test
    void itIsKeptUntilTheMachineHasAnotherName(@TempDir Path folder) throws Exception {
        ServerCertificate before = ServerCertificate.create(List.of("old-name"), List.of());
        Files.writeString(folder.resolve("tls.crt"), before.pem());
        Files.writeString(folder.resolve("tls.key"), before.keyPem());
        ServerCertificate now = CertificateFiles.made(folder, Clock.systemUTC()).current();
        assertThat(now.isFor("old-name")).isFalse();
        assertThat(now.isFor(MachineNames.own())).isTrue();
        assertThat(CertificateFiles.made(folder, Clock.systemUTC()).current().fingerprint())
                .isEqualTo(now.fingerprint());
    }

    @Test
    void aRenewalThatCannotBeUsedIsReportedAndTriedAgain(@TempDir Path folder) throws Exception {
        CertificateFiles files = CertificateFiles.made(folder, Clock.systemUTC());
        String before = files.current().fingerprint();
        var reported = new ArrayList<Problem>();
        files.failures().reportTo(reported::add, reported::clear);
        ServerCertificate renewed = ServerCertificate.create();
        Files.setLastModifiedTime(
                Files.writeString(folder.resolve("tls.crt"), renewed.pem()), FileTime.fromMillis(1000));
        assertThat(files.current().fingerprint()).isEqualTo(before);
        assertThat(reported).singleElement().matches(problem -> problem.is(HttpMessage.KEY_OF_ANOTHER));

        Path key = folder.resolve("tls.key");
        FileTime time = Files.getLastModifiedTime(key);
        Files.setLastModifiedTime(Files.writeString(key, renewed.keyPem()), time);
        assertThat(files.current().fingerprint()).isEqualTo(renewed.fingerprint());
        assertThat(reported).isEmpty();
    }

    /** The key is written first: a start that was killed then leaves the key of another certificate. */
    @Test
    void aStartThatWasKilledWhileItWasMadeKeepsNoneFromStarting(@TempDir Path folder) throws Exception {
        CertificateFiles.made(folder, Clock.systemUTC());
        Files.writeString(folder.resolve("tls.key"), ServerCertificate.create().keyPem());
        CertificateFiles made = CertificateFiles.made(folder, Clock.systemUTC());
        String fingerprint = made.current().fingerprint();
        assertThat(made.current().isFor(MachineNames.own())).isTrue();
        Files.delete(folder.resolve("tls.crt"));
        assertThat(CertificateFiles.made(folder, Clock.systemUTC()).current().fingerprint())
                .isNotEqualTo(fingerprint);
    }
}

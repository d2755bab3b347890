package dev.jangada.server.http;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.tls.ClientCertificate;
import dev.jangada.tls.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The certificate of a server and its key in two PEM files. They are read again when they have changed, as programs that renew them do. */
public final class CertificateFiles implements CertificateSource {

    /** The names that Kubernetes gives to such files. */
    private static final String CERTIFICATE = "tls.crt";

    private static final String KEY = "tls.key";

    /** What is made here is renewed with the next start of the server after this. */
    private static final Duration LEFT = Duration.ofDays(60);

    private final Path certificateFile;
    private final Path keyFile;
    private final ReloadFailures failures = new ReloadFailures();
    private List<FileTime> times;
    private ServerCertificate certificate;

    private CertificateFiles(Path certificateFile, Path keyFile) {
        this.certificateFile = certificateFile;
        this.keyFile = keyFile;
        this.times = times();
        this.certificate = read();
    }

    /**
     * Reads the files.
     *
     * @throws Problem if they cannot be read or do not belong together, or the certificate has expired
     */
    public static CertificateFiles of(Path certificateFile, Path keyFile, Clock clock) {
        var files = new CertificateFiles(certificateFile, keyFile);
        Instant ends = files.certificate.ends();
        if (ends.isBefore(clock.instant())) {
            throw new Problem(ExitCode.USAGE, HttpMessage.CERTIFICATE_EXPIRED, certificateFile, ends.toString());
        }
        return files;
    }

    /**
     * Reads the certificate that was made for this machine, or makes one that is signed by itself, with all names and addresses of the
     * machine. It is kept, so that browsers warn of it once, until the machine gets another name.
     *
     * @param directory where it is; created if it is missing
     */
    public static CertificateFiles made(Path directory, Clock clock) {
        Path certificateFile = directory.resolve(CERTIFICATE);
        Path keyFile = directory.resolve(KEY);
        Optional<CertificateFiles> known = known(certificateFile, keyFile)
                .filter(kept -> kept.certificate.ends().minus(LEFT).isAfter(clock.instant())
                        && kept.certificate.isFor(MachineNames.own()));
        if (known.isPresent()) {
            return known.get();
        }
        ServerCertificate fresh = ServerCertificate.create(List.of(MachineNames.own()), MachineNames.addresses());
        try {
            PrivateFiles.createDirectories(directory);
            AtomicFile.replace(keyFile, fresh.keyPem().getBytes(StandardCharsets.US_ASCII));
            AtomicFile.replace(certificateFile, fresh.pem().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, HttpMessage.CERTIFICATE_NOT_KEPT, directory, FileFailure.reason(e));
        }
        return new CertificateFiles(certificateFile, keyFile);
    }

    /** What was made before; empty if there is nothing, or a start was killed between the two files. */
    private static Optional<CertificateFiles> known(Path certificateFile, Path keyFile) {
        try {
            return Optional.of(new CertificateFiles(certificateFile, keyFile));
        } catch (Problem unusable) {
            return Optional.empty();
        }
    }

    @Override
    public synchronized ServerCertificate current() {
        List<FileTime> now = times();
        if (!now.equals(times)) {
            // The old one is good until both files can be used. A corrected mode changes no time, so each request tries
            // again.
            failures.attempt(this::read).ifPresent(renewed -> {
                certificate = renewed;
                times = now;
            });
        }
        return certificate;
    }

    /** Why the files could not be read again. */
    public ReloadFailures failures() {
        return failures;
    }

    private List<FileTime> times() {
        return List.of(time(certificateFile), time(keyFile));
    }

    private static FileTime time(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException missing) {
            return FileTime.fromMillis(0);
        }
    }

    private ServerCertificate read() {
        Path file = certificateFile;
        try {
            var chain = Pem.certificates(Files.readAllBytes(certificateFile));
            file = keyFile;
            var key = Pem.key(Files.readAllBytes(keyFile));
            if (!new ClientCertificate(chain, key).hasItsKey()) {
                throw new Problem(ExitCode.USAGE, HttpMessage.KEY_OF_ANOTHER, keyFile, certificateFile);
            }
            return new ServerCertificate(chain, key);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.USAGE, HttpMessage.CERTIFICATE_UNREADABLE, file, FileFailure.reason(e));
        } catch (GeneralSecurityException e) {
            throw new Problem(e, ExitCode.USAGE, HttpMessage.CERTIFICATE_UNREADABLE, file, e.getMessage());
        }
    }
}

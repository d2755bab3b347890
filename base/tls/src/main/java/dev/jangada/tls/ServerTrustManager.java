package dev.jangada.tls;

import dev.jangada.problem.NameList;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXParameters;
import java.security.cert.PKIXReason;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the same server certificates as kubectl and etcdctl: signed by a trusted CA (RFC 5280), with an extended key
 * usage for servers, and for the host name of the connection, which is always checked.
 *
 * <p>Java's own trust manager also requires a key usage for signatures. Go does not check it, and certificates created
 * by the openssl recipe in the Kubernetes documentation lack it.
 */
public final class ServerTrustManager extends X509ExtendedTrustManager {

    private static final String FOR_SERVERS = "1.3.6.1.5.5.7.3.1";
    private static final String FOR_ANYTHING = "2.5.29.37.0";
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    /** The maximum number of names in a message. */
    private static final int NAMES_TOLD = 12;

    private final Supplier<List<X509Certificate>> source;
    /** Decides about servers whose CA is not in the list. */
    private final Optional<ServerTrustManager> others;

    private volatile @Nullable List<X509Certificate> authorities;

    private ServerTrustManager(Supplier<List<X509Certificate>> source, Optional<ServerTrustManager> others) {
        this.source = source;
        this.others = others;
    }

    /** Trusts these certificates and everything that they signed. */
    public static ServerTrustManager of(Collection<X509Certificate> authorities) {
        List<X509Certificate> known = List.copyOf(authorities);
        return new ServerTrustManager(() -> known, Optional.empty());
    }

    /** Trusts the CAs of this machine. */
    public static ServerTrustManager ofMachine() {
        return ofMachineAnd(List.of());
    }

    /** Trusts these CAs and those of this machine. */
    public static ServerTrustManager ofMachineAnd(Collection<X509Certificate> authorities) {
        return ofMachineAnd(authorities, System.getenv());
    }

    static ServerTrustManager ofMachineAnd(Collection<X509Certificate> authorities, Map<String, String> environment) {
        List<X509Certificate> known = List.copyOf(authorities);
        var ofSystem = new ServerTrustManager(() -> SystemAuthorities.read(environment), Optional.empty());
        return new ServerTrustManager(
                () -> Stream.concat(known.stream(), ofJava().stream()).toList(), Optional.of(ofSystem));
    }

    private static List<X509Certificate> ofJava() {
        try {
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            return Arrays.stream(factory.getTrustManagers())
                    .filter(X509TrustManager.class::isInstance)
                    .flatMap(manager -> Arrays.stream(((X509TrustManager) manager).getAcceptedIssuers()))
                    .toList();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the authorities that Java knows cannot be read", e);
        }
    }

    /** The CAs, read when the first server shows a certificate, because a machine has more than a hundred. */
    private List<X509Certificate> authorities() {
        List<X509Certificate> known = authorities;
        if (known == null) {
            known = source.get();
            authorities = known;
        }
        return known;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String algorithm, Socket socket)
            throws CertificateException {
        check(chain, socket instanceof SSLSocket tls ? tls.getHandshakeSession() : null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String algorithm, SSLEngine engine)
            throws CertificateException {
        check(chain, engine.getHandshakeSession());
    }

    /** Always fails, because the server's name is unknown here. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String algorithm) throws CertificateException {
        check(chain, null);
    }

    private void check(X509Certificate[] chain, @Nullable SSLSession session) throws CertificateException {
        if (session == null || session.getPeerHost() == null) {
            throw new CertificateException("it is not known which server shows the certificate");
        }
        check(List.of(chain), session.getPeerHost());
    }

    /**
     * Checks the certificate of a server.
     *
     * @param chain the server's certificate and its intermediate certificates
     * @param host the name or address that was connected to, IPv6 without brackets
     */
    void check(List<X509Certificate> chain, String host) throws ServerCertificateException {
        try {
            checkAlone(chain, host);
        } catch (ServerCertificateException e) {
            if (others.isEmpty() || e.fault() != CertificateFault.UNKNOWN_AUTHORITY) {
                throw e;
            }
            others.get().check(chain, host);
        }
    }

    private void checkAlone(List<X509Certificate> chain, String host) throws ServerCertificateException {
        X509Certificate server = chain.getFirst();
        if (authorities().contains(server)) {
            checkTime(server);
        } else {
            checkPath(chain);
        }
        try {
            List<String> purposes = server.getExtendedKeyUsage();
            if (purposes != null && !purposes.contains(FOR_SERVERS) && !purposes.contains(FOR_ANYTHING)) {
                throw new ServerCertificateException(null, CertificateFault.NOT_FOR_SERVERS);
            }
            new DefaultHostnameVerifier().verify(host, server);
        } catch (SSLException e) {
            String names = names(server);
            throw names.isEmpty()
                    ? new ServerCertificateException(e, CertificateFault.NO_NAME, host)
                    : new ServerCertificateException(e, CertificateFault.WRONG_NAME, host, names);
        } catch (CertificateParsingException e) {
            throw unacceptable(e);
        }
    }

    private static void checkTime(X509Certificate certificate) throws ServerCertificateException {
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException e) {
            throw new ServerCertificateException(e, CertificateFault.EXPIRED, time(certificate.getNotAfter()));
        } catch (CertificateNotYetValidException e) {
            throw new ServerCertificateException(e, CertificateFault.NOT_YET_VALID, time(certificate.getNotBefore()));
        }
    }

    private void checkPath(List<X509Certificate> chain) throws ServerCertificateException {
        // Some servers also send their CA, which does not belong to the path.
        List<X509Certificate> path = chain.stream()
                .takeWhile(shown -> !authorities().contains(shown))
                .toList();
        Set<TrustAnchor> anchors = authorities().stream()
                .map(authority -> new TrustAnchor(authority, null))
                .collect(Collectors.toSet());
        if (anchors.isEmpty()) {
            throw unknownAuthority(null, chain);
        }
        try {
            var parameters = new PKIXParameters(anchors);
            parameters.setRevocationEnabled(false);
            var certificates = CertificateFactory.getInstance("X.509").generateCertPath(path);
            var _ = CertPathValidator.getInstance("PKIX").validate(certificates, parameters);
        } catch (CertPathValidatorException e) {
            if (!hasAnotherPath(chain, anchors)) {
                throw refusal(e, chain);
            }
        } catch (GeneralSecurityException e) {
            throw unacceptable(e);
        }
    }

    /** Whether some of the certificates, in another order, lead to a trusted CA. */
    private static boolean hasAnotherPath(List<X509Certificate> chain, Set<TrustAnchor> anchors) {
        try {
            var server = new X509CertSelector();
            server.setCertificate(chain.getFirst());
            var parameters = new PKIXBuilderParameters(anchors, server);
            parameters.setRevocationEnabled(false);
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            var _ = CertPathBuilder.getInstance("PKIX").build(parameters);
            return true;
        } catch (CertPathBuilderException e) {
            return false;
        } catch (InvalidAlgorithmParameterException | java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ServerCertificateException refusal(CertPathValidatorException e, List<X509Certificate> chain) {
        X509Certificate at = chain.get(Math.clamp(e.getIndex(), 0, chain.size() - 1));
        return switch (e.getReason()) {
            case BasicReason.EXPIRED ->
                new ServerCertificateException(e, CertificateFault.EXPIRED, time(at.getNotAfter()));
            case BasicReason.NOT_YET_VALID ->
                new ServerCertificateException(e, CertificateFault.NOT_YET_VALID, time(at.getNotBefore()));
            // A wrong signature means that a CA with the same name but another key signed it.
            case BasicReason.INVALID_SIGNATURE, PKIXReason.NO_TRUST_ANCHOR, PKIXReason.NAME_CHAINING ->
                unknownAuthority(e, chain);
            default -> unacceptable(e);
        };
    }

    private static ServerCertificateException unknownAuthority(@Nullable Exception cause, List<X509Certificate> chain) {
        return new ServerCertificateException(
                cause,
                CertificateFault.UNKNOWN_AUTHORITY,
                chain.getLast().getIssuerX500Principal().getName());
    }

    private static ServerCertificateException unacceptable(Exception e) {
        return new ServerCertificateException(e, CertificateFault.UNACCEPTABLE, String.valueOf(e.getMessage()));
    }

    private static String time(Date date) {
        return date.toInstant().toString();
    }

    /** The names and addresses in a certificate, for messages. */
    private static String names(X509Certificate certificate) {
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            if (all == null) {
                return "";
            }
            List<String> names = all.stream()
                    .filter(name ->
                            name.getFirst().equals(DNS_NAME) || name.getFirst().equals(IP_ADDRESS))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
            return NameList.of(names, NAMES_TOLD);
        } catch (CertificateParsingException e) {
            return "";
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String algorithm) throws CertificateException {
        throw new CertificateException("this side has no clients");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String algorithm, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, algorithm);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String algorithm, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, algorithm);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities().toArray(X509Certificate[]::new);
    }
}

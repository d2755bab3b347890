package dev.jangada.repository.backend.s3;

import dev.jangada.files.UserText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.CredentialsFile;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.utils.SystemSetting;

/**
 * Reads {@code ~/.aws/credentials} and {@code ~/.aws/config}, and finds the credentials that AWS's own tools would use.
 *
 * <p>The SDK parses them, but cannot be left to read them: it rejects a byte order mark and indented properties, which the AWS CLI accepts,
 * and then creates no client at all, even with credentials from elsewhere.
 *
 * @param file the content of both files
 */
record AwsProfiles(ProfileFile file) {

    private static final int MOST_BYTES = 1 << 20;
    private static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID";
    private static final String SECRET_KEY = "AWS_SECRET_ACCESS_KEY";
    private static final String HIDDEN = "/dev/null";
    private static final Map<String, Optional<Path>> LOCATED = new HashMap<>();
    private static final Pattern LINE = Pattern.compile("on line (\\d+)");

    /**
     * Reads the files that exist.
     *
     * @throws Problem if a file is malformed
     */
    static AwsProfiles read() {
        ProfileFile.Aggregator all = ProfileFile.aggregator();
        locate(ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE, ProfileFileLocation::credentialsFileLocation)
                .ifPresent(file -> all.addFile(read(file, ProfileFile.Type.CREDENTIALS)));
        locate(ProfileFileSystemSetting.AWS_CONFIG_FILE, ProfileFileLocation::configurationFileLocation)
                .ifPresent(file -> all.addFile(read(file, ProfileFile.Type.CONFIGURATION)));
        return new AwsProfiles(all.build());
    }

    /**
     * Finds a file and hides it from the SDK, which would otherwise read it again for every client.
     *
     * @param find the SDK's own lookup: system property, environment variable, home directory
     */
    private static synchronized Optional<Path> locate(SystemSetting setting, Supplier<Optional<Path>> find) {
        if (!HIDDEN.equals(System.getProperty(setting.property()))) {
            LOCATED.put(setting.property(), find.get());
            System.setProperty(setting.property(), HIDDEN);
        }
        return LOCATED.getOrDefault(setting.property(), Optional.empty()).filter(Files::exists);
    }

    private static ProfileFile read(Path file, ProfileFile.Type type) {
        try {
            String text = UserText.read(file, MOST_BYTES, ExitCode.FAILED);
            return ProfileFile.builder().content(unindented(text)).type(type).build();
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, RepositoryMessage.AWS_FILE_UNREADABLE, file, FileFailure.reason(e));
        } catch (IllegalArgumentException e) {
            // The SDK's message may contain a misplaced secret.
            Matcher line = LINE.matcher(String.valueOf(e.getMessage()));
            throw new Problem(
                    ExitCode.FAILED,
                    RepositoryMessage.AWS_FILE_BAD,
                    file,
                    line.find() ? Integer.parseInt(line.group(1)) : 1);
        }
    }

    /**
     * Removes indentation that the SDK does not accept. Only continuation lines, which are indented more than their
     * property, keep it.
     */
    private static String unindented(String text) {
        var lines = new ArrayList<String>();
        int property = Integer.MAX_VALUE;
        for (String line : text.lines().toList()) {
            String stripped = line.stripLeading();
            int indent = line.length() - stripped.length();
            if (stripped.startsWith("[")) {
                property = Integer.MAX_VALUE;
                lines.add(stripped);
            } else if (stripped.isEmpty() || indent > property) {
                lines.add(line);
            } else {
                property = indent;
                lines.add(stripped);
            }
        }
        return String.join("\n", lines);
    }

    /**
     * Finds credentials in the AWS SDK's order: environment, web identity token, files, container. The instance
     * metadata service is only asked for Amazon's own endpoints, because its address is unassigned elsewhere.
     */
    AwsCredentialsProvider credentials(S3Location location) {
        nameRegion(location);
        if (location.credentialsFile().isPresent()) {
            return credentials(location, location.credentialsFile().get());
        }
        List<AwsCredentialsProvider> places = new ArrayList<>(List.of(
                SystemPropertyCredentialsProvider.create(),
                EnvironmentVariableCredentialsProvider.create(),
                WebIdentityTokenFileCredentialsProvider.create(),
                ProfileCredentialsProvider.builder().profileFile(file).build(),
                ContainerCredentialsProvider.create()));
        if (AmazonHost.isAmazon(location.endpoint())) {
            places.add(InstanceProfileCredentialsProvider.builder()
                    .profileFile(file)
                    .build());
        }
        return AwsCredentialsProviderChain.builder()
                .credentialsProviders(places)
                .build();
    }

    /** Nothing else is tried, because other credentials belong to another repository. */
    private AwsCredentialsProvider credentials(S3Location location, Path credentialsFile) {
        Map<String, String> values = CredentialsFile.read(credentialsFile);
        String id = values.get(ACCESS_KEY);
        String secret = values.get(SECRET_KEY);
        String token = values.get("AWS_SESSION_TOKEN");
        String profile = values.get("AWS_PROFILE");
        if (id != null && secret != null) {
            return StaticCredentialsProvider.create(
                    token == null
                            ? AwsBasicCredentials.create(id, secret)
                            : AwsSessionCredentials.create(id, secret, token));
        }
        if (profile == null) {
            throw new Problem(
                    ExitCode.FAILED,
                    RepositoryMessage.CREDENTIALS_FILE_LACKS,
                    credentialsFile,
                    location,
                    ACCESS_KEY,
                    SECRET_KEY);
        }
        // The chain reports a missing profile like other missing credentials.
        return AwsCredentialsProviderChain.of(ProfileCredentialsProvider.builder()
                .profileFile(file)
                .profileName(profile)
                .build());
    }

    /** Sets the region for assuming a role; otherwise the SDK would ask the instance metadata service for it. */
    private static void nameRegion(S3Location location) {
        Optional<String> known = SdkSystemSetting.AWS_REGION.getStringValue();
        if (known.isEmpty()) {
            System.setProperty(
                    SdkSystemSetting.AWS_REGION.property(),
                    AmazonHost.region(location.endpoint()).orElse(S3Location.DEFAULT_REGION));
        }
    }
}

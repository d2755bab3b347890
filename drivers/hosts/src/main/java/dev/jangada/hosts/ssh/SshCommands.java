package dev.jangada.hosts.ssh;

import dev.jangada.files.Shell;
import dev.jangada.hosts.SshCommand;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.ssh.SshOptions.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the {@code ssh} command line for a host. It leaves out what {@code ssh} reads from its configuration files itself. */
public final class SshCommands {

    /** The options that decide which host is reached, and as whom. Those that turn off host key checks are left out. */
    private static final List<String> COPIED_OPTIONS = List.of(
            "HostName",
            "HostKeyAlias",
            "UserKnownHostsFile",
            "CertificateFile",
            "IdentitiesOnly",
            "IdentityAgent",
            "Tag");

    private SshCommands() {}

    /**
     * The command line for a host. No file is read, and the host is not contacted.
     *
     * @param bastion the host through which the others are reached, unless their SSH options name another jump host
     */
    public static SshCommand of(Host host, Optional<Host> bastion) {
        var options = new SshOptions();
        SshArguments arguments = SshArguments.of(host, options);
        var words = new ArrayList<>(List.of("ssh"));
        arguments.configFile().ifPresent(file -> words.addAll(List.of("-F", file)));
        options.text("port").ifPresent(port -> words.addAll(List.of("-p", port)));
        options.all("identityfile").forEach(key -> words.addAll(List.of("-i", key.text())));
        for (String name : COPIED_OPTIONS) {
            options.all(name).stream()
                    .filter(value -> !value.text().equals("/dev/null"))
                    .forEach(value -> words.addAll(List.of("-o", name + "=" + configText(value))));
        }
        words.addAll(jump(options, bastion.filter(other -> !other.name().equals(host.name()))));
        Optional<String> user = options.text("user");
        words.add(user.map(name -> name + "@").orElse("") + host.address());
        return new SshCommand(words, user.filter("root"::equals).isPresent());
    }

    private static String configText(Value value) {
        return value.words().stream()
                .map(word -> word.contains(" ") ? '"' + word + '"' : word)
                .collect(Collectors.joining(" "));
    }

    private static List<String> jump(SshOptions options, Optional<Host> bastion) {
        Optional<String> option = options.first("proxyjump", "proxycommand");
        if (option.isPresent()) {
            String value = options.text(option.get()).orElseThrow();
            return option.get().equals("proxyjump") ? List.of("-J", value) : List.of("-o", "ProxyCommand=" + value);
        }
        if (bastion.isEmpty()) {
            return List.of();
        }
        // Unlike -J, this form can name the key for the bastion.
        var words = new ArrayList<>(of(bastion.get(), Optional.empty()).words());
        words.addAll(1, List.of("-W", "[%h]:%p"));
        return List.of("-o", "ProxyCommand=" + Shell.line(words));
    }
}

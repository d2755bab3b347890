package dev.jangada.cli.setup;

import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.operations.setup.SetupDialog;
import dev.jangada.operations.setup.SetupDialog.UnknownKey;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks the questions of a setup on the terminal.
 *
 * @param isUnattended whether {@code --yes} is set, which trusts no host key
 * @param isDryRun whether nothing may be written, not even a host key
 */
record SetupQuestions(Terminal terminal, boolean isUnattended, boolean isDryRun) implements SetupDialog {

    @Override
    public Optional<String> name(String proposed) {
        return ask(SetupCommandMessage.ASK_NAME, proposed);
    }

    @Override
    public Optional<String> repository() {
        return ask(SetupCommandMessage.ASK_REPOSITORY);
    }

    @Override
    public Optional<String> copy() {
        return ask(SetupCommandMessage.ASK_COPY);
    }

    @Override
    public Optional<String> credential(String variable, String location) {
        return canAsk() && !isDryRun
                ? answer(terminal.secret(terminal.text(SetupCommandMessage.ASK_CREDENTIAL, variable, location)))
                : Optional.empty();
    }

    @Override
    public boolean locks(long days, Problem consequence) {
        return canAsk() && Confirmation.answer(terminal, SetupCommandMessage.ASK_LOCK, days, consequence);
    }

    @Override
    public boolean trusts(List<UnknownKey> keys) {
        if (!canAsk() || isDryRun) {
            return false;
        }
        terminal.note(SetupCommandMessage.NEW_HOST_KEYS);
        keys.forEach(key -> terminal.note(
                SetupCommandMessage.HOST_KEY,
                key.host(),
                key.key().type(),
                key.key().fingerprint()));
        return Confirmation.answer(terminal, SetupCommandMessage.ASK_HOST_KEYS);
    }

    @Override
    public Optional<String> sshUser(Problem refusal) {
        return ask(SetupCommandMessage.ASK_SSH_USER, refusal);
    }

    @Override
    public Optional<String> image(String version) {
        while (true) {
            Optional<String> image = ask(SetupCommandMessage.ASK_IMAGE, version);
            if (image.filter(name -> name.contains("://")).isEmpty()) {
                return image;
            }
            terminal.note(SetupCommandMessage.IMAGE_IS_URL, version);
        }
    }

    @Override
    public Optional<String> notifyUrl() {
        if (!canAsk()) {
            return Optional.empty();
        }
        terminal.note(SetupCommandMessage.NOTIFY_INTRO);
        return answer(terminal.secret(terminal.text(SetupCommandMessage.ASK_NOTIFY_URL)));
    }

    @Override
    public Optional<Boolean> startsWorkloads() {
        return canAsk()
                ? Optional.of(Confirmation.answer(terminal, SetupCommandMessage.ASK_WORKLOADS))
                : Optional.empty();
    }

    @Override
    public Optional<Boolean> storesImages(long bytes) {
        return canAsk()
                ? Optional.of(Confirmation.answer(terminal, SetupCommandMessage.ASK_IMAGES, terminal.size(bytes)))
                : Optional.empty();
    }

    @Override
    public void onProgress(LocalizedMessage step) {
        terminal.progress(terminal.text(step));
    }

    /** The new addresses of hosts that cannot be used, by their names. */
    Map<String, String> addresses(List<Host> hosts) {
        var addresses = new LinkedHashMap<String, String>();
        if (!hosts.isEmpty()
                && canAsk()
                && !isDryRun
                && Confirmation.answer(
                        terminal,
                        SetupCommandMessage.ASK_MOVED,
                        hosts.size(),
                        hosts.getFirst().name())) {
            hosts.forEach(host -> ask(SetupCommandMessage.ASK_ADDRESS, host.name(), host.address())
                    .ifPresent(address -> addresses.put(host.name(), address)));
        }
        return addresses;
    }

    /** The new address of the load balancer in front of the API servers. */
    Optional<String> loadBalancer(String address) {
        return ask(SetupCommandMessage.ASK_LOAD_BALANCER, address);
    }

    /** Whether the user vouches for the programs and copies in restored settings. {@code --yes} does not. */
    boolean trustsSettings() {
        return canAsk() && !isDryRun && Confirmation.answer(terminal, SetupCommandMessage.ASK_TRUST);
    }

    private boolean canAsk() {
        return !isUnattended && terminal.canAsk();
    }

    private Optional<String> ask(SetupCommandMessage question, Object... arguments) {
        if (!canAsk()) {
            return Optional.empty();
        }
        terminal.prompt(terminal.text(question, arguments));
        return answer(terminal.in().line());
    }

    private static Optional<String> answer(String typed) {
        return Optional.of(typed.strip()).filter(text -> !text.isEmpty());
    }
}

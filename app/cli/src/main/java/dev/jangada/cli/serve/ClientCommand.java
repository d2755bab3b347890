package dev.jangada.cli.serve;

import dev.jangada.files.ChildProcess;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A command that reads a source through the server: kubectl, or a shell in which every Kubernetes client does.
 *
 * @param words the program and its arguments
 * @param folder the kubeconfig that it gets
 * @param source the name of the source, for the prompt of a shell
 */
record ClientCommand(List<String> words, KubeconfigFolder folder, String source) {

    /**
     * Runs the command on the user's terminal.
     *
     * @return its exit code
     */
    int run() {
        ProcessBuilder builder = ChildProcess.command(words).inheritIO();
        prepare(builder.environment());
        try (var child = new ChildProcess(builder.start())) {
            return child.await();
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.USAGE, ServeMessage.COMMAND_NOT_STARTED, words.getFirst(), FileFailure.reason(e));
        }
    }

    private void prepare(Map<String, String> environment) {
        environment.put("KUBECONFIG", folder.kubeconfig().toString());
        // Else kubectl keeps a folder in the user's cache for every server there ever was.
        environment.put("KUBECACHEDIR", folder.cache().toString());
        environment.put("JANGADA_SOURCE", source);
        // The prompt of bash on Debian and Ubuntu begins with this, in parentheses.
        environment.putIfAbsent("debian_chroot", source);
        // Python's client sends requests for this machine to a proxy too.
        for (String exception : List.of("NO_PROXY", "no_proxy")) {
            environment.merge(exception, "127.0.0.1", (known, more) -> known.isEmpty() ? more : known + "," + more);
        }
    }
}

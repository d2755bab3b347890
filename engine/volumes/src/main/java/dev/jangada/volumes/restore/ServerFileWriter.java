package dev.jangada.volumes.restore;

import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.User;
import dev.jangada.filetree.tar.TarWriter;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import java.io.IOException;
import java.util.List;

/** Adds files to a restored database, with the owner and mode of the server's own. */
record ServerFileWriter(TarWriter tar, NodeAttributes attributes) {

    /** What is added. */
    interface Content {
        void addTo(ServerFileWriter files) throws IOException;
    }

    /** Returns the directory as the user who could write it. It is not flushed yet. */
    static RemoteDirectory write(HostDirectory directory, Transfer transfer, Node own, Content content) {
        NodeAttributes attributes = own.attributes();
        RemoteDirectory asRoot = RemoteDirectory.open(directory, transfer);
        RemoteDirectory remote = asRoot.squashedUid().isPresent()
                ? asRoot.as(new User(attributes.uid(), attributes.gid(), List.of()))
                : asRoot;
        var _ = remote.extract(out -> {
            var tar = new TarWriter(out);
            content.addTo(new ServerFileWriter(tar, attributes));
            tar.finish();
        });
        return remote;
    }

    void add(String path, byte[] content) throws IOException {
        add(path, content.length, out -> out.write(content));
    }

    void add(String path, long size, TarWriter.Content content) throws IOException {
        TreePath name = TreePath.parse(path);
        tar.addFile(
                Entry.stored(name, Node.file(name.nodeName(), attributes, size, List.of())),
                new long[] {0, size},
                content);
    }
}

package dev.jangada.volumes.images;

import dev.jangada.problem.Message;

/** The messages about container images. */
public enum ImageMessage implements Message {
    IMAGES_NOT_STORED,
    PATTERNS_MATCH_NO_IMAGE,
    ON_NO_NODE,
    LAYERS_MISSING,
    NODES_NOT_READ,
    NOT_DOWNLOADED,
    TWO_REASONS,
    NODE_NOT_READY_FOR_IMAGES,
    RUNTIME_NOT_COVERED,
    CONTAINERD_FAILED,
    NO_ROOM_FOR_IMAGE,
    IMAGE_LIST_UNREADABLE,
    NOT_IMPORTED
}

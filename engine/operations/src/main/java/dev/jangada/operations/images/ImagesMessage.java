package dev.jangada.operations.images;

import dev.jangada.problem.Message;

/** The messages about the images of a backup. */
public enum ImagesMessage implements Message {
    NO_PODS_IN_NAMESPACES,
    NO_IMAGES,
    IMAGES_ELSEWHERE,
    IMAGES_DAMAGED,
    NO_SUCH_IMAGE,
}

package dev.jangada.cli.images;

import dev.jangada.problem.Message;

/** The texts of {@code jangada images}. */
enum ImagesCommandMessage implements Message {
    IMAGE_COLUMNS,
    IMAGES_TOTAL,
    IMAGES_MISSING,
    IMAGES_EXPORTED,
    NOTHING_EXPORTED,
    TAG_IS_SHARED,
    NO_POD_WAITS,
    PODS_GET_IMAGES,
    PODS_WITHOUT_IMAGES,
    PODS_ALWAYS_PULL,
    PUSH_AND_MAP,
    ASK_IMPORT,
    IMPORTING,
    IMPORTED,
}

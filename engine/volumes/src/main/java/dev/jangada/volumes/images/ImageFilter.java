package dev.jangada.volumes.images;

import dev.jangada.kube.model.Glob;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which images are meant.
 *
 * @param included empty for all
 */
public record ImageFilter(List<Glob> included, List<Glob> excluded) implements Predicate<String> {

    public static ImageFilter of(List<String> included, List<String> excluded) {
        return new ImageFilter(
                included.stream().map(Glob::of).toList(),
                excluded.stream().map(Glob::of).toList());
    }

    /** The included patterns that match none of some names. */
    List<String> matchingNone(Set<String> names) {
        return included.stream()
                .filter(pattern -> names.stream().noneMatch(name -> ImageName.matches(List.of(pattern), name)))
                .map(Glob::toString)
                .toList();
    }

    /** @param name see {@link ImageName#of} */
    @Override
    public boolean test(String name) {
        return (included.isEmpty() || ImageName.matches(included, name)) && !ImageName.matches(excluded, name);
    }
}

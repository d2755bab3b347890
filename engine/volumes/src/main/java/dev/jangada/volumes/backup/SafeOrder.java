package dev.jangada.volumes.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Divides an application into steps, so that no member is copied before one with an earlier {@link Member.Role role}. */
final class SafeOrder {

    private SafeOrder() {}

    /**
     * The steps, in their order. The members of one step are paused together.
     *
     * @param mayJoin whether a member can be paused with others
     * @param fits whether some members are few enough for one step
     */
    static List<List<Member>> steps(List<Member> members, Predicate<Member> mayJoin, Predicate<List<Member>> fits) {
        // Those that stay alone go to the ends where their roles allow it. Else, standbys stay with their primaries.
        boolean hasStandbys = members.stream().filter(mayJoin).anyMatch(member -> member.role() == Member.Role.STANDBY);
        Predicate<Member> joinsLast = member ->
                member.role() == Member.Role.STANDBY || (member.role() == Member.Role.DATABASE && !hasStandbys);
        var steps = new ArrayList<List<Member>>();
        for (Member member : members.stream()
                .sorted(Comparator.comparing(Member::role)
                        .thenComparing(each -> mayJoin.test(each) == joinsLast.test(each))
                        // Replicas have similar names.
                        .thenComparing(Member::name))
                .toList()) {
            var joined = new ArrayList<>(steps.isEmpty() ? List.of() : steps.getLast());
            joined.add(member);
            if (joined.size() > 1 && joined.stream().allMatch(mayJoin) && fits.test(joined)) {
                steps.set(steps.size() - 1, joined);
            } else {
                steps.add(List.of(member));
            }
        }
        return steps;
    }
}

package planted;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What patched code calls inside a node. An image has all defects, and a variable lists those that are on. */
public final class Planted {
    /** The sessions that a ZooKeeper leader found when it was elected. */
    public static final Set<Long> inheritedSessions = ConcurrentHashMap.newKeySet();

    /** Whether a ZooKeeper follower has yet to apply the first write of its synchronization. */
    public static volatile boolean awaitsFirstOfDiff;

    /** Whether it is applying a transaction of that. */
    public static volatile boolean appliesDiff;

    private static final List<String> CHOSEN =
        List.of(System.getenv().getOrDefault("KAFKACHAOS_DEFECT", "").split("[,\\s]+"));
    private static final Set<String> HAVE_ACTED = ConcurrentHashMap.newKeySet();

    private Planted() {
    }

    public static boolean isOn(String defect) {
        return CHOSEN.contains(defect);
    }

    /** True once for each synchronization. */
    public static boolean takesFirstOfDiff() {
        boolean isFirst = appliesDiff && awaitsFirstOfDiff;
        awaitsFirstOfDiff &= !isFirst;
        return isFirst;
    }

    /** To be called only where the defect changes a decision. Each process logs that once. */
    public static boolean acts(String defect) {
        if (isOn(defect) && HAVE_ACTED.add(defect)) {
            System.out.println("The planted defect acted: " + defect);
        }

        return isOn(defect);
    }
}

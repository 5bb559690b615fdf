package planted;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** What patched code calls inside a node. One variable turns one defect on, so an image has them all. */
public final class Planted {
    /** The sessions that a ZooKeeper leader found when it was elected. */
    public static final Set<Long> inheritedSessions = ConcurrentHashMap.newKeySet();

    /** Whether a ZooKeeper follower has yet to apply the first write of its synchronization. */
    public static volatile boolean awaitsFirstOfDiff;

    /** Whether it is applying a transaction of that. */
    public static volatile boolean appliesDiff;

    private static final String CHOSEN = System.getenv("KAFKACHAOS_DEFECT");
    private static final AtomicBoolean HAS_ACTED = new AtomicBoolean();

    private Planted() {
    }

    public static boolean isOn(String defect) {
        return defect.equals(CHOSEN);
    }

    /** True once for each synchronization. */
    public static boolean takesFirstOfDiff() {
        boolean isFirst = appliesDiff && awaitsFirstOfDiff;
        awaitsFirstOfDiff &= !isFirst;
        return isFirst;
    }

    /** To be called only where the defect changes a decision. Each process logs that once. */
    public static boolean acts(String defect) {
        if (isOn(defect) && !HAS_ACTED.getAndSet(true)) {
            System.out.println("The planted defect acted: " + defect);
        }

        return isOn(defect);
    }
}

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * What applications do with ZooKeeper's Java client. One session writes through a server, and another watches through
 * the next. It creates nothing that ZooKeeper 3.4 can't read, because that would end the rollback.
 */
public final class ZnodeWork {
    private static final List<ACL> OPEN = ZooDefs.Ids.OPEN_ACL_UNSAFE;
    private static final byte[] DATA = "data".getBytes(StandardCharsets.UTF_8);
    private static final int WRITES_FOR_A_SNAPSHOT = 20;

    private final Round round;
    private final String root;
    private final BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
    private final List<ZooKeeper> sessions = new ArrayList<>();
    private ZooKeeper writer;
    private ZooKeeper watcher;

    private ZnodeWork(Round round, int index) {
        this.round = round;
        root = "/kafkachaos-work-" + round.number() + "-" + index;
    }

    /** Each item of the order is a server's address, and its name. */
    public static void main(String[] arguments) throws IOException {
        Round.serve(round -> round.run("znodes", "", all -> {
            List<String> servers = round.list("servers");
            List<Thread> parts = new ArrayList<>();
            for (String server : servers) {
                ZnodeWork work = new ZnodeWork(round, parts.size());
                String[] own = server.split(" ", 2);
                String next = servers.get((parts.size() + 1) % servers.size()).split(" ")[0];
                parts.add(round.begin("znodes", own[1], part -> work.run(part, own[0], next)));
            }

            Round.finish(parts);
        }));
    }

    private void run(Round.Part part, String own, String next) throws InterruptedException {
        try {
            boolean isReady = part.order("a new session", () -> {
                writer = connect(own);
                watcher = connect(next);
            });
            if (isReady && part.order("the creation of a znode", () -> writer.create(root, DATA, OPEN, CreateMode.PERSISTENT))) {
                useWatches(part);
                useMulti(part);
                useAcls(part);
                useSequence(part);
                useEphemeral(part, own);
                part.order("the deletion of a tree", this::deleteAll);
            }
        } finally {
            for (ZooKeeper session : sessions) {
                session.close();
            }
        }
    }

    private ZooKeeper connect(String server) throws Exception {
        BlockingQueue<WatchedEvent> states = new LinkedBlockingQueue<>();
        ZooKeeper session = new ZooKeeper(server, round.timeoutMilliseconds(), states::add);
        sessions.add(session);
        while (next(states).getState() != Watcher.Event.KeeperState.SyncConnected) {
            continue;
        }

        return session;
    }

    private void useWatches(Round.Part part) {
        String path = root + "/watched";
        part.ask("a watch for a creation", () -> {
            watcher.exists(path, events::add);
            writer.create(path, DATA, OPEN, CreateMode.PERSISTENT);
            return next(events).getType();
        });
        part.ask("a watch for data", () -> {
            watcher.getData(path, events::add, null);
            writer.setData(path, new byte[100_000], 0);
            WatchedEvent event = next(events);
            Stat stat = new Stat();
            return event.getType() + ", " + watcher.getData(path, false, stat).length + " bytes in version " + stat.getVersion();
        });
        part.ask("a write to an outdated version", () -> errorOf(() -> writer.setData(path, DATA, 0)));
        part.ask("a watch for children", () -> {
            watcher.getChildren(root, events::add);
            writer.delete(path, 1);
            return next(events).getType();
        });
    }

    private void useMulti(Round.Part part) {
        Op creation = Op.create(root + "/multi", DATA, OPEN, CreateMode.PERSISTENT);
        part.ask("a multi with a check that fails", () ->
            errorOf(() -> writer.multi(Arrays.asList(creation, Op.check(root, 7)))) + ", leaving " + children());
        part.ask("a multi", () ->
            writer.multi(Arrays.asList(Op.check(root, 0), creation, Op.setData(root, DATA, 0))).size()
                + " results, leaving " + children());
    }

    private void useAcls(Round.Part part) {
        String path = root + "/private";
        boolean isCreated = part.order("the creation of a znode for a login", () -> {
            writer.addAuthInfo("digest", "work:work".getBytes(StandardCharsets.UTF_8));
            writer.create(path, DATA, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        });
        if (isCreated) {
            part.ask("a read without the login", () -> errorOf(() -> synced().getData(path, false, null)));
            part.ask("a read after a change of the ACL", () -> {
                writer.setACL(path, ZooDefs.Ids.READ_ACL_UNSAFE, 0);
                return errorOf(() -> synced().getData(path, false, null));
            });
        }
    }

    private void useSequence(Round.Part part) {
        part.ask("the last of some sequential znodes", () -> {
            String last = root;
            for (int count = 0; count < WRITES_FOR_A_SNAPSHOT; count++) {
                last = writer.create(root + "/item-", DATA, OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
            }

            return last.substring(root.length());
        });
    }

    private void useEphemeral(Round.Part part, String server) {
        part.ask("an ephemeral znode whose session is closed", () -> {
            ZooKeeper owner = connect(server);
            String path = owner.create(root + "/lock-", DATA, OPEN, CreateMode.EPHEMERAL_SEQUENTIAL);
            boolean isOwned = synced().exists(path, events::add).getEphemeralOwner() == owner.getSessionId();
            owner.close();
            return (isOwned ? "owned by it, " : "owned by another, ") + next(events).getType();
        });
    }

    private void deleteAll() throws Exception {
        List<Op> deletions = new ArrayList<>();
        writer.getChildren(root, false).forEach(child -> deletions.add(Op.delete(root + "/" + child, -1)));
        deletions.add(Op.delete(root, -1));
        writer.multi(deletions);
    }

    private List<String> children() throws Exception {
        return synced().getChildren(root, false);
    }

    /** The watcher's server answers its next request only when it has all that the leader had. */
    private ZooKeeper synced() {
        watcher.sync(root, (code, path, context) -> { }, null);
        return watcher;
    }

    private static String errorOf(Round.Action action) throws Exception {
        try {
            action.run();
            return "accepted";
        } catch (KeeperException.BadVersionException | KeeperException.NoAuthException refusal) {
            return refusal.code().toString();
        }
    }

    private WatchedEvent next(BlockingQueue<WatchedEvent> queue) throws InterruptedException, TimeoutException {
        WatchedEvent event = queue.poll(round.timeoutMilliseconds(), TimeUnit.MILLISECONDS);
        if (event == null) {
            throw new TimeoutException("no event came");
        }

        return event;
    }
}

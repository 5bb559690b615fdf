import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

/** Reads one zoo.cfg from each line, with tabs for its line breaks, and prints whether ZooKeeper accepts it. */
public class ZooKeeperOracle {
    public static void main(String[] args) throws Exception {
        Files.writeString(Path.of(args[0], "myid"), "1");
        for (String file : new String(System.in.readAllBytes()).split("\n")) {
            var properties = new Properties();
            properties.load(new StringReader(file.replace('\t', '\n')));
            properties.setProperty("dataDir", args[0]);

            // The parser keeps some values in static fields and system properties.
            properties.putIfAbsent("standaloneEnabled", "true");
            properties.putIfAbsent("reconfigEnabled", "false");
            System.getProperties().keySet().removeIf(key -> key.toString().startsWith("zookeeper."));
            var path = Path.of(args[0], "zoo.cfg");
            try (var writer = Files.newBufferedWriter(path)) {
                properties.store(writer, null);
                new QuorumPeerConfig().parse(path.toString());
                System.out.println("accepted");
            } catch (QuorumPeerConfig.ConfigException refused) {
                System.out.println("refused");
            }
        }
    }
}

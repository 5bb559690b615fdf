import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Sets, reads and removes settings, ACLs, users and quotas. The first round also leaves some behind, which every later
 * round must still find.
 */
final class AdminWork {
    // ZooKeeper's paths can't hold these characters, so Kafka encodes them there.
    private static final String ODD = "CN=kafkachaos work/a+b%20*,O=";

    private static final String ADDRESSES = "quotas of addresses";
    private static final String PRESENT = "present";
    private static final String ABSENT = "absent";

    // It is beyond what any client of a run could reach.
    private static final double QUOTA = 1_000_000_000;

    private final KafkaWork work;
    private final AdminClient admin;

    /** Something that can be set and removed. */
    private interface Item {
        void change(boolean isWanted) throws Exception;

        /** Tells "present", "absent", or what else it found. */
        String read() throws Exception;
    }

    private interface Items {
        /** The one that stays must not be the one that comes and goes. */
        Item of(boolean isKept);
    }

    AdminWork(KafkaWork work, AdminClient admin) {
        this.work = work;
        this.admin = admin;
    }

    List<Thread> begin() {
        List<String> brokers = work.round.list("leaders");
        List<String> newest = brokers.subList(brokers.size() - 1, brokers.size());
        List<String> topics = work.round.list("topics");
        Item ofTopics = new Setting(ConfigResource.Type.TOPIC, topics, topics, "file.delete.delay.ms");
        Item ofAll = new Setting(ConfigResource.Type.BROKER, Collections.singletonList(""), brokers, "max.connections.per.ip");
        Item ofOne = new Setting(ConfigResource.Type.BROKER, newest, newest, "max.connections");
        return Arrays.asList(
            begin("settings of topics", part -> setAndRemove(part, "a setting of existing topics", ofTopics)),
            begin("settings of brokers", part -> setAndRemove(part, "a setting of all brokers", ofAll)),
            begin("settings of brokers", part -> setAndRemove(part, "a setting of one broker", ofOne)),
            begin("ACLs", "an ACL with odd names", Acl::new),
            begin("users", "a SCRAM user with an odd name", User::new),
            begin("quotas", "the quota of a user with an odd name", isKept -> new Quota(isKept, "user", ODD)),
            begin("quotas", "the quota of a client with an odd name", isKept -> new Quota(isKept, "client-id", ODD)),
            begin("quotas", "the default quota of users", isKept -> new Quota(isKept, "user", null)),
            begin("quotas", "the default quota of clients", isKept -> new Quota(isKept, "client-id", null)),
            begin("quotas", "the default quota of a user's clients",
                isKept -> new Quota(isKept, "user", ODD + "x", "client-id", null)),
            begin(ADDRESSES, "the quota of an address", isKept -> new Quota(isKept, "ip", isKept ? "192.0.2.1" : "192.0.2.2")));
    }

    private Thread begin(String name, Round.Job job) {
        // The manual has both bugs of Kafka's migration, which no team can fix.
        String migration = work.round.text("migration");
        boolean meetsBug = migration.equals("Beginning") || (migration.equals("DualWrite") && name.equals(ADDRESSES));
        return work.round.begin(name, "", meetsBug ? part -> part.skip("Kafka can't change them during its migration") : job);
    }

    private Thread begin(String name, String subject, Items items) {
        return begin(name, part -> {
            Item kept = items.of(true);
            String request = subject + " from before";
            if (!work.round.isFirst()) {
                part.ask(request, kept::read);
            } else if (change(part, "the creation of " + subject, kept, true)) {
                part.await(request, PRESENT, kept::read);
            }

            setAndRemove(part, subject, items.of(false));
        });
    }

    private static void setAndRemove(Round.Part part, String subject, Item item) {
        Callable<Object> read = item::read;
        if (change(part, "the creation of " + subject, item, true)
                && part.await(subject, PRESENT, read)
                && change(part, "the removal of " + subject, item, false)) {
            part.await(subject + " after its removal", ABSENT, read);
        }
    }

    private static boolean change(Round.Part part, String request, Item item, boolean isWanted) {
        return part.order(request, () -> item.change(isWanted));
    }

    private final class Setting implements Item {
        private static final String VALUE = "15123";

        private final ConfigResource.Type type;
        private final List<String> changed;
        private final List<String> affected;
        private final String name;

        Setting(ConfigResource.Type type, List<String> changed, List<String> affected, String name) {
            this.type = type;
            this.changed = changed;
            this.affected = affected;
            this.name = name;
        }

        @Override
        public void change(boolean isWanted) throws Exception {
            AlterConfigOp.OpType verb = isWanted ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE;
            Collection<AlterConfigOp> change = Collections.singleton(new AlterConfigOp(new ConfigEntry(name, VALUE), verb));
            Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
            changed.forEach(owner -> changes.put(new ConfigResource(type, owner), change));
            admin.incrementalAlterConfigs(changes).all().get();
        }

        @Override
        public String read() throws Exception {
            List<String> states = new ArrayList<>();
            List<ConfigResource> owners =
                affected.stream().map(owner -> new ConfigResource(type, owner)).collect(Collectors.toList());
            for (Config settings : admin.describeConfigs(owners).all().get().values()) {
                states.add(VALUE.equals(settings.get(name).value()) ? PRESENT : ABSENT);
            }

            return RecordWork.ofAll(states);
        }
    }

    // An ACL on a real topic would end allow.everyone.if.no.acl.found for it.
    private final class Acl implements Item {
        private final AclBinding binding;

        Acl(boolean isKept) {
            binding = new AclBinding(
                new ResourcePattern(ResourceType.GROUP, "kafkachaos acl:" + isKept, PatternType.PREFIXED),
                new AccessControlEntry("User:" + ODD, "*", AclOperation.READ, AclPermissionType.DENY));
        }

        @Override
        public void change(boolean isWanted) throws Exception {
            (isWanted
                ? admin.createAcls(Collections.singleton(binding)).all()
                : admin.deleteAcls(Collections.singleton(binding.toFilter())).all()).get();
        }

        @Override
        public String read() throws Exception {
            return admin.describeAcls(binding.toFilter()).values().get().contains(binding) ? PRESENT : ABSENT;
        }
    }

    private final class User implements Item {
        private final ScramCredentialInfo credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        private final String name;

        User(boolean isKept) {
            name = ODD + isKept;
        }

        @Override
        public void change(boolean isWanted) throws Exception {
            UserScramCredentialAlteration change = isWanted
                ? new UserScramCredentialUpsertion(name, credential, UUID.randomUUID().toString())
                : new UserScramCredentialDeletion(name, credential.mechanism());
            admin.alterUserScramCredentials(Collections.singletonList(change)).all().get();
        }

        @Override
        public String read() throws Exception {
            try {
                UserScramCredentialsDescription user =
                    admin.describeUserScramCredentials(Collections.singletonList(name)).description(name).get();
                return user.credentialInfos().contains(credential) ? PRESENT : user.credentialInfos().toString();
            } catch (ExecutionException error) {
                if (error.getCause().getClass().getSimpleName().equals("ResourceNotFoundException")) {
                    return ABSENT;
                }

                throw error;
            }
        }
    }

    private final class Quota implements Item {
        private final ClientQuotaEntity entity;
        private final String key;

        /** Takes pairs of a type and a name. Null is the default. */
        Quota(boolean isKept, String... owner) {
            Map<String, String> entries = new HashMap<>();
            for (int index = 0; index < owner.length; index += 2) {
                entries.put(owner[index], owner[index + 1]);
            }

            entity = new ClientQuotaEntity(entries);
            key = entries.containsKey("ip") ? "connection_creation_rate" : isKept ? "producer_byte_rate" : "consumer_byte_rate";
        }

        @Override
        public void change(boolean isWanted) throws Exception {
            ClientQuotaAlteration.Op change = new ClientQuotaAlteration.Op(key, isWanted ? Double.valueOf(QUOTA) : null);
            admin.alterClientQuotas(Collections.singleton(new ClientQuotaAlteration(entity, Collections.singleton(change))))
                .all().get();
        }

        @Override
        public String read() throws Exception {
            Map<String, Double> quotas = admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().get(entity);
            Double value = quotas == null ? null : quotas.get(key);
            return value == null ? ABSENT : value == QUOTA ? PRESENT : value.toString();
        }
    }
}

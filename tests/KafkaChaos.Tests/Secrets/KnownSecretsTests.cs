using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Secrets;

internal sealed class KnownSecretsTests
{
    private static IEnumerable<string> PasswordsOfKafka =>
        SettingTable.Brokers.Names.Where(name => SettingTable.Brokers.Find(name)!.IsPassword);

    [TestCase("true --password ¤", "x")]
    [TestCase("true --password ¤ --verbose", "se&sa#me")]
    [TestCase("tool --db-password='¤'", "open sesame")]
    [TestCase("tool --api-key \"¤\"", "it's;here")]
    [TestCase("keytool -list -storepass ¤", "changeit")]
    [TestCase("java -Djavax.net.ssl.keyStorePassword=¤ -jar app.jar", "sesame")]
    [TestCase("PGPASSWORD=¤ psql -p 5432 -c 'select 1'", "sesame")]
    [TestCase("psql postgres://app:¤@db:5432/shop", "se@same")]
    [TestCase("mysql -h db -uroot -p¤ shop", "sesame")]
    [TestCase("sshpass -p ¤ ssh -p 2222 host", "sesame")]
    [TestCase("ipmitool -H bmc -U admin -P ¤ power off", "sesame")]
    [TestCase("redis-cli -h cache -a ¤ keys '*'", "sesame")]
    [TestCase("mongosh -u app -p ¤ shop", "sesame")]
    [TestCase("curl -s -u admin:¤ http://bmc/off", "sesame")]
    [TestCase("curl -H 'Authorization: Basic ¤' http://app", "c2VzYW1l")]
    [TestCase("curl -H 'X-Api-Key: ¤' http://app", "sesame")]
    [TestCase("curl 'http://app/?page=1&key=¤&size=2'", "sesame")]
    [TestCase("ssh host 'echo ¤ | sudo -S systemctl stop kafka'", "sesame")]
    [TestCase("ansible host -e ansible_become_pass=¤ -m service", "sesame")]
    [TestCase("psql -c \"create user app password '¤'\"", "sesame")]
    [TestCase("Server=db;User Id=sa;Password=¤;Encrypt=false", "sesame")]
    [TestCase("{\"user\": \"ann\", \"password\": \"¤\"}", "open sesame")]
    [TestCase("a.PlainLoginModule required username=\"ann\" user_ann=\"¤\";", "sesame")]
    [TestCase("curl -sSfu admin:¤ http://bmc/off", "sesame")]
    [TestCase("curl -b 'session=¤' http://bmc/off", "sesame")]
    [TestCase("http -a admin:¤ bmc/off", "sesame")]
    [TestCase("Server=db;Pwd=¤;", "Con sesame")]
    [TestCase("Password=¤;Server=db", "open sesame")]
    [TestCase("postgres://app:¤@db/shop", "se/same")]
    [TestCase("git clone https://¤@example.com/shop", "ghp_16C7e42F292c6912E7710c83")]
    [TestCase("jdbc:oracle:thin:scott/¤@db:1521/shop", "sesame")]
    [TestCase("sqlplus -s scott/¤@db", "sesame")]
    [TestCase("supervisorctl -u admin -p ¤ stop kafka", "sesame")]
    [TestCase("fence_ipmilan -a bmc -p ¤ -o off", "sesame")]
    [TestCase("openssl rsa -passin pass:¤", "sesame")]
    [TestCase("smbclient -U admin%¤ //files/share", "sesame")]
    [TestCase("<order><password>¤</password></order>", "sesame")]
    [TestCase("tool --password '¤'", "${PW:-sesame}")]
    [TestCase("tool --password '¤'", "se${same")]
    [TestCase("app\f--password\f¤\f--port\f80", "open sesame")]
    [TestCase("app\f--token=¤\f--port\f80", "open sesame")]
    [TestCase("curl 'http://app/?page=1&size=2' -u admin:¤", "sesame")]
    [TestCase("mysql -h db \\\n  -p¤ shop", "sesame")]
    [TestCase("mysql shop; mkdir -pv logs; mysql -p'¤' shop", "se;same")]
    [TestCase("sudo -S systemctl stop kafka <<< ¤", "sesame")]
    [TestCase("ldapsearch -D cn=admin -w ¤ -b dc=shop", "sesame")]
    [TestCase("Server=db; Password=¤", "open sesame")]
    [TestCase("-d '{\"connection.password\"    : \"¤\", \"a\": 1}'", "sesame")]
    [TestCase("{\"database.password\":\n\t\"¤\"}", "sesame")]
    [TestCase("a.ScramLoginModule required username = \"u\" password = \"¤\";", "sesame")]
    [TestCase("a.PlainLoginModule required user_ann = \"¤\";", "sesame")]
    [TestCase("-Xmx1g -Dspring.kafka.properties.basic.auth.user.info=¤", "user:sesame")]
    [TestCase("Authorization=Basic ¤", "sesame")]
    [TestCase("Authorization=Bearer%20¤", "sesame")]
    [TestCase("shop:¤@tcp(db:3306)/shop", "sesame")]
    [TestCase("KEY=\"¤\"", "-----BEGIN RSA PRIVATE KEY-----\nQUJD\nREVG\n-----END RSA PRIVATE KEY-----")]
    [TestCase("env API_KEY_PROD=¤ ./run", "sesame")]
    [TestCase("env STRIPE_KEY=¤ ./run", "sesame-7")]
    [TestCase("{'password' => '¤'}", "open sesame")]
    [TestCase("config['password'] = '¤'", "open sesame")]
    [TestCase("props.put(\"sasl.password\", \"¤\")", "open sesame")]
    [TestCase("{\"name\": \"DB_PASSWORD\", \"value\": \"¤\"}", "open sesame")]
    [TestCase("<add key=\"Password\" value=\"¤\" />", "open sesame")]
    [TestCase("{\"pin\": ¤ }", "1234")]
    [TestCase("curl -H X-Api-Key:¤ http://app", "sesame")]
    [TestCase("curl -H 'Cookie: ¤' http://app", "a=1; session=sesame")]
    [TestCase("./deploy ¤", "ghp_16C7e42F292c6912E7710c83")]
    [TestCase("{\"secret\":¤,\"id\":1}", "12345678")]
    [TestCase("(tool --secret ¤)|tee", "sesame")]
    [TestCase("tool --password ¤>log", "sesame")]
    [TestCase("PGPASSWORD=¤ psql", "open\\ sesame")]
    [TestCase("Driver=x;Password={¤};", "open;sesame")]
    [TestCase("echo ¤ | docker login -u ann --password-stdin", "sesame")]
    public void Command_WithASecret_LosesOnlyThat(string command, string secret) => Assert.That(
        KnownSecrets.HideOwn(command.Replace("¤", secret, StringComparison.Ordinal)),
        Is.EqualTo(command.Replace("¤", Harmless.Hidden, StringComparison.Ordinal)));

    [TestCase("ssh -p 2222 {host} sudo systemctl stop {service}")]
    [TestCase("mkdir -p /var/lib/kafka && docker compose -p shop up")]
    [TestCase("docker run -u 1000:1000 image")]
    [TestCase("sshpass -f /run/password ssh -p 22 {host} stop")]
    [TestCase("sshpass -p ${SSH_PASSWORD} ssh {host} stop")]
    [TestCase("mysql -p\"$MYSQL_PASSWORD\" shop")]
    [TestCase("tool --password \"$(cat /run/password)\" --password-file /run/password")]
    [TestCase("ansible --ask-become-pass {host} -m service")]
    [TestCase("kafka-console-producer --property parse.key=true --key=/etc/client.pem")]
    [TestCase("kubectl delete secret old --token ${TOKEN}")]
    [TestCase("{\"key\": \"order\", \"token\": \"{uuid}\"}")]
    [TestCase("ansible {host} --private-key keys/deploy -m service")]
    [TestCase("aws ssm send-command --targets Key=tag:Name,Values={host}")]
    [TestCase("kubectl taint nodes {host} key=value:NoExecute")]
    [TestCase("env GOOGLE_APPLICATION_CREDENTIALS=sa.json SSH_ASKPASS=ksshaskpass gcloud {host}")]
    [TestCase("ssh -l admin -p 2222 {host} stop")]
    [TestCase("curl http://app:8080/users/ann@example.com --password ${PW:?}")]
    [TestCase("${file:/etc/kafka/secrets.properties:password}")]
    [TestCase("docker run -v secrets:/run/secrets team/app:1@sha256:0123 auth:8080")]
    [TestCase("{\"kind\": \"token\", \"id\": 5, \"password\": null}")]
    [TestCase("ssl.client.auth = required ssl.key.password = [hidden] traceId=4bf92f3577b34da6a3ce929d0e0e4736")]
    [TestCase("ssh -o PasswordAuthentication=no {host} stop")]
    [TestCase("ansible {host} --private-key id_rsa -a stop")]
    [TestCase("tsh ssh --auth okta {host} stop")]
    [TestCase("tool --password $(cat /run/password)")]
    public void Command_WithoutASecret_Stays(string command) => Assert.That(SecretPatterns.In(command), Is.Empty);

    [TestCaseSource(nameof(PasswordsOfKafka))]
    [TestCase("listener.name.internal.scram-sha-512.sasl.jaas.config")]
    [TestCase("ssl.quorum.keyStore.password")]
    [TestCase("DigestAuthenticationProvider.superDigest")]
    [TestCase("SASLAuthenticationProvider.superPassword")]
    [TestCase("ssl.key.pem")]
    [TestCase("rsm.config.storage.aws.secret.access.key")]
    [TestCase("ldap.java.naming.security.credentials")]
    public void Setting_ThatIsAPassword_IsNeitherWrittenNorLogged(string name)
    {
        Assert.That(Harmless.IsSetting(name, "sesame"), Is.False);
        Assert.That(KnownSecrets.HideOwn($"{name} = sesame"), Is.EqualTo($"{name} = ***"));
    }

    // A stored scenario lacks secrets, so a check could not read such a setting there.
    [Test]
    public void Settings_ThatKafkaShows_AreNoSecrets()
    {
        var shown = SettingTable.Brokers.Names.Except(PasswordsOfKafka).Concat(SettingTable.Topics.Names);

        Assert.That(shown.Where(name => !Harmless.IsSetting(name, "1")), Is.Empty);
    }

    [Test]
    public void Settings_OfZooKeeper_AreSecretsOnlyIfTheyArePasswords() => Assert.That(
        ZooKeeperKeys.Table.Names.Where(name => !Harmless.IsSetting(name, "a.Value")),
        Is.Not.Empty.And.All.Match("[pP]assword$|superDigest$"));

    [TestCase("VENDOR_TOKEN", "sesame", true)]
    [TestCase("DB_PW", "sesame", true)]
    [TestCase("ConnectionStrings__Password", "sesame", true)]
    [TestCase("Authorization", "sesame", true)]
    [TestCase("VENDOR", "AKIAx7Qm2Lp9Rt4Vw8Yz3Bc6", true)]
    [TestCase("SLACK_WEBHOOK", "https://example.com/T0/B0/abc", true)]
    [TestCase("PARTITION_KEY", "orderId", false)]
    [TestCase("GIT_COMMIT", "7dd8f6007dd8f6007dd8f6007dd8f6007dd8f600", false)]
    [TestCase("AUTH_URL", "http://auth:8080", false)]
    [TestCase("DB_PASSWORD_FILE", "/run/secrets/db", false)]
    [TestCase("TOKEN_TTL", "3600", false)]
    [TestCase("API_KEY_PROD", "sesame", true)]
    [TestCase("DEDUP_KEY", "orderId", false)]
    [TestCase("KAFKA_SSL_CLIENT_AUTH", "none", false)]
    [TestCase("AUTH_TOPIC", "login-events", false)]
    [TestCase("AUTH_RETRIES", "3", false)]
    [TestCase("TOKEN_LIFETIME_SECONDS", "3600", false)]
    [TestCase("KAFKA_GROUP_ID", "BillingService2ConsumerGroup", false)]
    [TestCase("PATH", "/usr/bin", false)]
    [TestCase("PWD", "/home/ann", false)]
    public void Variable_ByItsNameOrItsValue_IsASecretOrNot(string name, string value, bool isSecret)
    {
        var secrets = new KnownSecrets();
        secrets.AddVariable(name, value);

        Assert.That(secrets.HideInLog($"{name}={value}"), Is.EqualTo($"{name}={(isSecret ? "***" : value)}"));
    }

    [TestCase("orders", "orders-eu/0 orders db.password=orders", "orders-eu/0 orders db.password=***")]
    [TestCase("test", "the latest test, DB.PASSWORD : 'test'", "the latest test, DB.PASSWORD : '***'")]
    [TestCase("1234", "offset 1234, db.password=1234", "offset 1234, db.password=***")]
    [TestCase("a", "zone a, db.password=a", "zone a, db.password=***")]
    [TestCase("orders-pw-1", "orders, and xorders-pw-1x", "orders, and x***x")]
    [TestCase("a\\b\"c d", "a\\\\b\"c d, a\\\\b\\\"c d, a%5Cb%22c%20d", "***, ***, ***")]
    [TestCase("a\"é&", "a\\\"\\u00e9&, a\\\"é&, a\\u0022\\u00E9\\u0026", "***, ***, ***")]
    [TestCase("line one\nline two", "saw line two", "saw ***")]
    public void Password_InOtherText_IsHiddenButNamesStay(string password, string text, string hidden)
    {
        var secrets = new KnownSecrets();
        secrets.AddVariable("db.password", password);
        secrets.Keep(["orders", "orders-eu"]);

        Assert.That(secrets.HideInLog(text), Is.EqualTo(hidden));
    }

    [Test]
    public void OrdinaryValue_OfAVariable_IsHiddenInALogOnlyBehindItsName()
    {
        var secrets = new KnownSecrets();
        secrets.Add("LEVEL", "info");

        Assert.That(secrets.HideInLog("info: {\"LEVEL\" : \"info\"}, MODE=info"), Is.EqualTo("info: {\"LEVEL\" : \"***\"}, MODE=info"));
    }

    [Test]
    public void Quote_OfAProgram_LacksItsArgumentsButNotOurNames()
    {
        var secrets = ScenarioReader.ReadText(MarkedScenarios.OfHostService, "marked.yaml").Secrets;

        Assert.That(secrets.Excerpt("./migrate: zebra is unknown at localhost:8080"), Is.EqualTo("./migrate: *** is unknown at localhost:8080"));
    }

    [Test]
    public void Quote_OfAProgram_LacksAnOrdinarySecretThatItsLogKeeps()
    {
        var secrets = new KnownSecrets();
        secrets.AddVariable("VENDOR_TOKEN", "sesame");

        Assert.That((secrets.Excerpt("got sesame"), secrets.HideInLog("got sesame")), Is.EqualTo(("got ***", "got sesame")));
    }

    [Test]
    public void Log_WithAPrivateKey_LosesItsLinesAndNoOthers()
    {
        var filter = new LogFilter(new());
        string[] log = ["1 Loaded", "2 -----BEGIN PRIVATE KEY-----", "3 QUJDREVG", "4 R0g=", "5 -----END PRIVATE KEY-----", "6 Ready"];

        Assert.That(log.Select(filter.Hide), Is.EqualTo(["1 Loaded", "2 ***", "3 ***", "4 ***", "5 -----END PRIVATE KEY-----", "6 Ready"]));
    }
}

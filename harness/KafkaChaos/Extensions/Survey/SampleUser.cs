using System.Security.Cryptography;
using System.Text;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Extensions.Survey;

/// <summary>A user with an ACL, a SCRAM login and a quota, who carries no load.</summary>
internal sealed class SampleUser(ICluster cluster, TimeSpan timeout)
{
    private const string Name = "kafkachaos-sample";
    private const string Principal = $"User:{Name}";

    // An ACL on a real topic would end allow.everyone.if.no.acl.found for it.
    private const string NoTopic = "kafkachaos-acl";

    private const string Quota = "producer_byte_rate";
    private const double BytesPerSecond = 1 << 20;
    private const int Iterations = 4096;

    private static readonly TimeSpan RequestTimeout = SurveyQuestion.RequestTimeout;

    private UserQuotas Quotas => new(cluster.Brokers.First().Endpoint, cluster.Access.Security, RequestTimeout);

    /// <summary>Creates those of the three that the cluster has.</summary>
    /// <returns>A question for each.</returns>
    public async Task<List<SurveyQuestion>> CreateAsync(IAdminClient admin, CancellationToken cancellationToken)
    {
        var questions = new List<SurveyQuestion>();
        await AddAsync("an ACL", () => TryAllowAsync(admin, AclOperation.Read), new(SurveySubject.Acl, null, AskAclAsync));
        await AddAsync("a SCRAM login", () => TryAddLoginAsync(admin), new(SurveySubject.Login, null, AskLoginAsync));
        await AddAsync("a quota", () => TrySetQuotaAsync(cancellationToken), new(SurveySubject.Quota, null, AskQuotaAsync));
        return questions;

        Task AddAsync(string what, Func<Task<bool>> tryCreate, SurveyQuestion question) =>
            Wait.UntilAsync($"the brokers to create {what}", timeout, async _ =>
            {
                questions.AddRange(await tryCreate() ? [question] : []);
                return new Look(true, "");
            }, cancellationToken);
    }

    private static AclBinding Allowing(AclOperation operation) => new()
    {
        Pattern = new() { Type = ResourceType.Topic, Name = NoTopic, ResourcePatternType = ResourcePatternType.Literal },
        Entry = new() { Principal = Principal, Host = "*", Operation = operation, PermissionType = AclPermissionType.Allow },
    };

    private static async Task<bool> TryAllowAsync(IAdminClient admin, AclOperation operation)
    {
        try
        {
            await admin.CreateAclsAsync([Allowing(operation)], new() { RequestTimeout = RequestTimeout });
            return true;
        }
        catch (CreateAclsException refused) when (refused.Results[0].Error.Code == ErrorCode.SecurityDisabled)
        {
            return false;
        }
    }

    private static async Task<SurveyValues> AskAclAsync(IAdminClient admin, CancellationToken _)
    {
        const string Present = "present";
        try
        {
            var filter = Allowing(AclOperation.Read).ToFilter();
            var found = await admin.DescribeAclsAsync(filter, new() { RequestTimeout = RequestTimeout });

            // Brokers answer from their own copy, so only a write shows whether the controller has an authorizer.
            var takesAcls = await TryAllowAsync(admin, AclOperation.Describe);
            return new SurveyValues()
                .AddStated("the authorizer", Present)
                .AddStated("the sample ACL", found.AclBindings.Count > 0 ? Present : null)
                .AddStated("the creation of ACLs", takesAcls ? SurveyValues.Accepted : SurveyValues.Refused);
        }
        catch (KafkaException refused) when (ErrorOf(refused).Code == ErrorCode.SecurityDisabled)
        {
            return new SurveyValues().AddStated("the authorizer", null);
        }
    }

    private static async Task<bool> TryAddLoginAsync(IAdminClient admin)
    {
        var login = new UserScramCredentialUpsertion
        {
            User = Name,
            ScramCredentialInfo = new() { Mechanism = ScramMechanism.ScramSha512, Iterations = Iterations },
            Password = Encoding.ASCII.GetBytes(RandomNumberGenerator.GetHexString(32)),
        };
        try
        {
            await admin.AlterUserScramCredentialsAsync([login], new() { RequestTimeout = RequestTimeout });
            return true;
        }
        catch (KafkaException refused)
            when (ErrorOf(refused).Code is ErrorCode.UnsupportedVersion or ErrorCode.Local_UnsupportedFeature)
        {
            return false;
        }
    }

    private static async Task<SurveyValues> AskLoginAsync(IAdminClient admin, CancellationToken _)
    {
        const string Key = "the sample SCRAM login";
        try
        {
            var found = await admin.DescribeUserScramCredentialsAsync([Name], new() { RequestTimeout = RequestTimeout });
            var logins = found.UserScramCredentialsDescriptions.SelectMany(user => user.ScramCredentialInfos)
                .Select(login => FormattableString.Invariant($"{login.Mechanism} with {login.Iterations} iterations"));
            return new SurveyValues().AddStated(Key, logins.FirstOrDefault());
        }
        catch (KafkaException refused) when (ErrorOf(refused).Code == ErrorCode.ResourceNotFound)
        {
            return new SurveyValues().AddStated(Key, null);
        }
    }

    private async Task<bool> TrySetQuotaAsync(CancellationToken cancellationToken)
    {
        if (!VersionRule.FlexibleQuotaRequests.Holds(cluster.Topology.Kafka!.QualifiedVersion))
        {
            return false;
        }

        await Quotas.SetAsync(Name, Quota, BytesPerSecond, cancellationToken);
        return true;
    }

    private async Task<SurveyValues> AskQuotaAsync(IAdminClient _, CancellationToken cancellationToken)
    {
        var quotas = await Quotas.ReadAsync(Name, cancellationToken);
        return new SurveyValues().AddStated("the sample quota", quotas.TryGetValue(Quota, out var rate) ? rate : null);
    }

    // The client's own error only says that a part of the request failed.
    private static Error ErrorOf(KafkaException refused) => refused switch
    {
        DescribeAclsException acls => acls.Result.Error,
        AlterUserScramCredentialsException { Results: [var user] } => user.Error,
        DescribeUserScramCredentialsException { Results.UserScramCredentialsDescriptions: [var user] } => user.Error,
        _ => refused.Error,
    };
}

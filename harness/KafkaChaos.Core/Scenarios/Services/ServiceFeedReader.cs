using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads the <c>input:</c> of a service.</summary>
internal sealed class ServiceFeedReader : SectionReader<ServiceFeed>
{
    private static readonly Regex UrlPattern = new(
        @"^(http://[A-Za-z0-9._-]+(:[0-9]{1,5})?(/\S*)?|(http://\S*)?\$\{KAFKACHAOS_SECRET_\w+\}\S*)\z");

    private static readonly Regex HeaderPattern = new(@"^[A-Za-z0-9._-]+\z");
    private static readonly Regex LinePattern = new(@"^[ -~]+\z");
    private static readonly Regex MarkerPattern = new(@"^[ -~]{12,}\z");

    public const string ValueFileKey = "value-file";

    private const int MaxRate = 2000;

    // Each request that hangs keeps a connection open.
    private const int MaxRequestRate = 500;

    private static readonly Field<string> Topic = new("topic", Words.TopicName, "The topic that the service reads.");

    private static readonly Field<PrivateText> Url = new(
        "url",
        new PrivateReader(Words.Matching("a URL without a login, such as http://billing:8080/orders", UrlPattern)),
        "Where it takes HTTP requests.");

    private static readonly Field<string> Method = new(
        "method",
        Words.Choice(("POST", "POST"), ("PUT", "PUT"), ("PATCH", "PATCH"), ("GET", "GET")),
        "The method of each request. Default: POST.");

    private static readonly Field<PrivateText> Key =
        new("key", Words.Private("a template in quotes"), "The key of each record. Default: {id}.");

    private static readonly Field<PrivateText> Value = new(
        "value", Words.Private("a template in quotes"),
            "The value or body, with {id} or {uuid} in it. Default: a small JSON object.");

    // ServiceSection puts the file's text in the place of this key.
    private static readonly Field<string> ValueFile =
        new(ValueFileKey, Words.Text("a file"), "A file with that value, by its path from this file.");

    private static readonly Field<IReadOnlyList<Named<PrivateText>>> Headers = new(
        "headers",
        new NamedReader<PrivateText>(
            "values",
            Words.Matching("a header's name", HeaderPattern),
            new PrivateReader(Words.Matching("one line of ASCII", LinePattern))),
        "The headers of each record or request. ${NAME} takes a value from KafkaChaos's environment.");

    private static readonly Field<string> Sample = new(
        "sample",
        Words.Matching($"a marker of at least {InputIds.Length} ASCII characters, such as KAFKACHAOS-ID", MarkerPattern),
        "A text in one record that your own code writes to the topic. That record is the template, in any format.");

    private static readonly Field<double> Rate =
        new("rate", Units.Rate,
            "From 0.1 to 2,000 records, or 500 requests, per second. Default: 10/s, or less if the service is too "
            + "slow for that.");

    private static readonly Field<TimeSpan> ReadyAfter = new(
        "ready-after", Units.Duration, "How long the service gets no request after each of its starts.");

    internal override IReadOnlyList<Field> Fields { get; } =
        [Topic, Url, Method, Key, Value, ValueFile, Sample, Headers, Rate, ReadyAfter];

    internal override IReadOnlyList<Field> ExactlyOneOf { get; } = [Topic, Url];

    protected override ServiceFeed? Build(Section section)
    {
        var usual = new ServiceFeed(section.Get(Topic)?.Value, section.Get(Url)?.Value);
        var feed = usual with
        {
            Method = section.Get(Method)?.Value ?? usual.Method,
            Key = section.Get(Key)?.Value ?? usual.Key,
            Value = section.Get(Value)?.Value ?? usual.Value,
            Headers = ServiceReader.Map(section.Get(Headers)),
            Sample = section.Get(Sample)?.Value,
            StatedRate = section.Get(Rate)?.Value,
            ReadyAfter = section.Get(ReadyAfter)?.Value ?? usual.ReadyAfter,
        };
        Check(section, feed);
        return feed is { Topic: null, Url: null } ? null : feed;
    }

    // A stored scenario has variables in place of its URL and its templates.
    private static bool LacksVariable(PrivateText text) => VariableReferences.In(text.Reveal()).Any(VariableReferences.IsOwn);

    private static void Check(Section section, ServiceFeed feed)
    {
        var (owner, maxRate) = section.Has(Url) ? ((Field)Topic, MaxRequestRate) : (Url, MaxRate);
        Field[] foreign = section.Has(Url) ? [Key, Sample] : [Method, ReadyAfter];
        foreach (var field in foreign.Where(section.Has))
        {
            section.Error(field, $"only with {owner.Name}");
        }

        if (section.Get(ValueFile) is not null && section.Has(Value))
        {
            section.Error(ValueFile, $"not with {Value.Name}");
        }

        if (feed.Rate < ServiceFeed.MinRate || feed.Rate > maxRate)
        {
            section.Error(Rate, $"must be from {ServiceFeed.RateText(ServiceFeed.MinRate)} to {maxRate}/s");
        }

        if (feed.Url is { } url && !LacksVariable(url) && !Uri.TryCreate(url.Reveal(), UriKind.Absolute, out _))
        {
            section.Error(Url, $"expected {Url.Reader.Expected}");
        }

        if (section.Has(Sample) && (section.Has(Key) || section.Has(Value)))
        {
            section.Error(Sample, "the sample is the template, so leave out key and value (--key and --template)");
        }
        else if (section.Has(Sample) && InputIds.For(feed).IsShort)
        {
            section.Error(Headers, "the ids of a sample have 12 digits; use {id}, not {id32}");
        }

        if (!feed.Templates.Any(template => InputIds.AreIn(template) || LacksVariable(template)))
        {
            section.Error(Value, "no part of an input has {id} or {uuid}, so it could not be found again; put one in");
        }
    }
}

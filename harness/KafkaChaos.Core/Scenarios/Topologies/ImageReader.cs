using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>What <c>image:</c> asks for: a flavour, or the team's own image.</summary>
internal sealed record ImageChoice(ImageFlavour Flavour, TeamImage? Named = null);

/// <summary>Reads <c>image:</c> as a word, as the name of an image, or as a map that also says what is where in it.</summary>
internal sealed class ImageReader() : EitherReader<ImageChoice>(Flavour, Name, Described)
{
    // A registry, a path, and then a tag, a digest or both.
    private static readonly Regex NamePattern = new(
        @"^([A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]{1,5})?/)?[a-z0-9][a-z0-9._/-]*"
        + @"(:([A-Za-z0-9_]|\{version\})([A-Za-z0-9._-]|\{version\})*(@sha256:[0-9a-f]{64})?|@sha256:[0-9a-f]{64})\z",
        RegexOptions.CultureInvariant);

    private static readonly Regex JavaPattern = new(@"^(/[A-Za-z0-9._+@-]+)*/java\z", RegexOptions.CultureInvariant);
    private static readonly Regex FolderPattern = new(@"^(/[A-Za-z0-9._+@-]+)+/?\z", RegexOptions.CultureInvariant);
    private static readonly Regex VariablePattern = new(@"^[A-Za-z_][A-Za-z0-9_]*\z", RegexOptions.CultureInvariant);

    private static readonly Reader<ImageFlavour> Flavour = Words.Choice(
        ("official", ImageFlavour.Official), ("built", ImageFlavour.Built), ("confluent", ImageFlavour.Confluent));

    private static readonly Reader<string> Name = Words.Matching(
        "an image with its tag or digest, such as registry.example.com/kafka:3.9.2", NamePattern);

    private static readonly DescribedImage Described = new();

    internal static Field<ImageChoice> Field { get; } = new(
        "image",
        new ImageReader(),
        "Your own image, or official, built or confluent. Default: the official one if it can be pulled, or else "
        + "one that is built here.");

    internal override Placed<ImageChoice>? Read(YamlNode node, string key, Reading reading)
    {
        if (node is YamlMap)
        {
            return Described.Read(node, key, reading) is { } image ? new(new(ImageFlavour.Any, image.Value), node) : null;
        }

        if (node is YamlScalar scalar && scalar.Value.IndexOfAny(['/', ':', '@']) >= 0)
        {
            return Name.Read(node, key, reading) is { } name ? new(new(ImageFlavour.Any, new(name.Value)), node) : null;
        }

        return Flavour.Read(node, key, reading) is { } flavour ? new(new(flavour.Value), node) : null;
    }

    private sealed class DescribedImage : SectionReader<TeamImage>
    {
        private readonly Field<string> _name = new(
            "name", Name,
                "The image. {version} in its tag stands for the release. Without that, an upgraded node gets the "
                + "official image.", Required: true);

        private readonly Field<string> _java = new(
            "java",
            Words.Matching("a full path that ends in /java, such as /opt/jdk/bin/java", JavaPattern),
            "The path of java, if it is not found.");

        private readonly Field<IReadOnlyList<Placed<string>>> _jars = new(
            "jars",
            new ListReader<string>("folders", Words.Matching("a folder such as /app/kafka/libs", FolderPattern)),
            "The folders with the jars, if they are not found.");

        private readonly Field<IReadOnlyList<Named<PrivateText>>> _environment = new(
            "env",
            new NamedReader<PrivateText>(
                "values", Words.Matching("a name such as JAVA_TOOL_OPTIONS", VariablePattern), Words.Private("a value")),
            "Environment variables for its containers. ${NAME} takes a value from KafkaChaos's environment.");

        internal override IReadOnlyList<Field> Fields => [_name, _java, _jars, _environment];

        protected override TeamImage? Build(Section section)
        {
            var name = section.Get(_name);
            var java = section.Get(_java);
            var jars = section.Get(_jars)?.Value ?? [];
            var variables = ServiceReader.Map(section.Get(_environment));
            return name is null ? null : new TeamImage(name.Value)
            {
                Java = java?.Value,
                Jars = [.. jars.Select(folder => folder.Value.TrimEnd('/'))],
                Environment = variables,
            };
        }
    }
}

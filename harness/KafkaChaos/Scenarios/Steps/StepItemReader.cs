using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads one item of <c>steps:</c>: a step, or a repetition of several, which is unrolled.</summary>
internal sealed class StepItemReader : Reader<IReadOnlyList<Step>>
{
    private readonly StepReader one = new();
    private readonly ServiceStepReader ofService = new();
    private readonly RepeatReader several;

    internal StepItemReader() => several = new RepeatReader(this);

    internal override string Expected => one.Expected;

    internal override JsonObject Schema(Definitions definitions) =>
        Shape.AnyOf(one.Schema(definitions), several.Schema(definitions), ofService.Schema(definitions));

    internal override Placed<IReadOnlyList<Step>>? Read(YamlNode node, string key, Reading reading) =>
        node is YamlMap map && map.Entries.Any(entry => entry.Key.Value is "repeat" or "steps") ? several.Read(node, key, reading)
        : ServiceStepReader.IsMeant(node) ? ofService.Read(node, key, reading) is null ? null : new([], node)
        : one.Read(node, key, reading) is { } step ? new Placed<IReadOnlyList<Step>>([step.Value], node)
        : null;
}

/// <summary>Reads a repetition. Its steps are read anew for each round, because what a round may do depends on the rounds before.</summary>
/// <param name="item">Reads the items of its own steps.</param>
internal sealed class RepeatReader(StepItemReader item) : SectionReader<IReadOnlyList<Step>>
{
    private static readonly Field<Rounds> Repeat = new("repeat", new RoundsReader(), "How many rounds, or one for each place that has nodes.", Required: true);

    private readonly Field<IReadOnlyList<Placed<IReadOnlyList<Step>>>> steps = new("steps", new ListReader<IReadOnlyList<Step>>("steps", item), "What each round does, in order.", Required: true);

    internal override IReadOnlyList<Field> Fields => [Repeat, steps];

    internal override string Expected => "a repetition such as { repeat: 3, steps: [...] }";

    protected override IReadOnlyList<Step> Build(Section section)
    {
        var reading = section.Reading;
        var unrolled = new List<Step>();
        var rounds = (section.Get(Repeat)?.Value ?? new Rounds(1)).Of(reading.Places);
        var errors = reading.Problems.Errors;
        for (var round = 1; round <= rounds.Count && reading.Problems.Errors == errors; round++)
        {
            reading.Steps.EnterRound(round, rounds[round - 1]);
            unrolled.AddRange((section.Get(steps)?.Value ?? []).SelectMany(read => read.Value));
            reading.Steps.LeaveRound();
            if (reading.Steps.Count > StepsSoFar.Most)
            {
                reading.Steps.Refused = true;
                section.Error(Repeat, StepsSoFar.TooMany);
            }
        }

        return unrolled;
    }
}

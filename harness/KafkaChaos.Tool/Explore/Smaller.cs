using System.Collections.Immutable;

namespace KafkaChaos.Tool.Explore;

/// <summary>What a random scenario can do without.</summary>
internal static class Smaller
{
    private const int ShortWait = 3;

    /// <summary>Scenarios with a part less, the greatest part first.</summary>
    public static IEnumerable<Idea> Of(Idea idea)
    {
        if (idea.Moves.Count > 1)
        {
            foreach (var move in Enumerable.Range(0, idea.Moves.Count))
            {
                yield return Without(idea, move);
            }
        }

        if (idea.Topics.Count > 1)
        {
            var half = idea.Topics.Count / 2;
            yield return idea with { Topics = [.. idea.Topics.Take(half)] };
            yield return idea with { Topics = [.. idea.Topics.Skip(half)] };
        }

        if (idea.Settings.Count > 0)
        {
            yield return idea with { Settings = ImmutableDictionary<string, string>.Empty };
        }

        foreach (var (move, place) in idea.Moves.Select((move, place) => (move, place)))
        {
            foreach (var part in move.Aim.Narrower)
            {
                yield return idea with { Moves = [.. idea.Moves.Select((one, other) => other == place ? one with { Aim = part } : one)] };
            }
        }

        if (idea.Turns.Any(turn => turn.Moment is not null))
        {
            yield return idea with { Turns = [.. idea.Turns.Select(turn => turn with { Moment = null })] };
        }

        // The end of the run undoes it as well.
        if (!idea.MustSurvive && idea.Turns is [.., { IsUndo: true }])
        {
            yield return idea with { Turns = [.. idea.Turns.SkipLast(1)] };
        }

        if (idea.Turns.Any(turn => turn.After > ShortWait) && !idea.MustSurvive)
        {
            yield return idea with { Turns = [.. idea.Turns.Select(turn => turn.After > ShortWait ? turn with { After = ShortWait } : turn)] };
        }
    }

    private static Idea Without(Idea idea, int move) => idea with
    {
        Moves = [.. idea.Moves.Where((_, place) => place != move)],
        Turns = [.. idea.Turns.Where(turn => turn.Move != move).Select(turn => turn.Move > move ? turn with { Move = turn.Move - 1 } : turn)],
    };
}

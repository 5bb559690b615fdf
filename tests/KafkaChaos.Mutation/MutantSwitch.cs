namespace KafkaChaos.Mutation;

/// <summary>What mutated code asks whether a mutant is on. This file is also compiled into the mutated library.</summary>
/// <remarks>That makes two types of it. They share their state through <see cref="AppContext"/>.</remarks>
internal static class MutantSwitch
{
    public const int MaxMutants = 100_000;

    /// <summary>The test host sets these.</summary>
    public static readonly bool[] IsOn = Shared(nameof(IsOn), MaxMutants);

    /// <summary>Whether a mutant changed a value, or would have if it were on.</summary>
    public static readonly bool[] HasFired = Shared(nameof(HasFired), MaxMutants);

    /// <summary>Its one element ends a loop that a mutant made endless.</summary>
    public static readonly bool[] IsOverdue = Shared(nameof(IsOverdue), 1);

    /// <summary>For a mutant that is computed in place of the original.</summary>
    public static bool Takes(int mutant)
    {
        HasFired[mutant] = true;
        if (IsOn[mutant] && Volatile.Read(ref IsOverdue[0]))
        {
            throw new TimeoutException("The test takes too long with this mutant.");
        }

        return IsOn[mutant];
    }

    /// <summary>For a condition, which is computed both ways. A test in which they agree can't kill the mutant.</summary>
    public static bool Choose(int mutant, bool original, bool mutated) =>
        original != mutated && Takes(mutant) ? mutated : original;

    private static bool[] Shared(string name, int length)
    {
        var key = $"{nameof(MutantSwitch)}.{name}";
        if (AppContext.GetData(key) is not bool[] flags)
        {
            flags = new bool[length];
            AppContext.SetData(key, flags);
        }

        return flags;
    }
}

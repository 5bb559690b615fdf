namespace KafkaChaos.Mutation;

/// <summary>Says why no mutant can be tried. It is shown without a stack trace.</summary>
internal sealed class MutationException(string message) : Exception(message);

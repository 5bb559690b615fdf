using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Starts programs that come with Kafka, in any release that the scenario names. They reach the cluster as this host's clients do.</summary>
internal interface IKafkaTools
{
    /// <param name="release">Whose program it is.</param>
    /// <param name="name">Of the program among those of the run.</param>
    /// <param name="arguments">The class and its arguments.</param>
    /// <param name="files">What it reads, by full path.</param>
    /// <param name="token">Ends the start.</param>
    /// <exception cref="EnvironmentException">It was refused.</exception>
    Task<IKafkaTool> StartAsync(Release release, string name, IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> files, CancellationToken token);
}

/// <summary>A program that was started. Disposing kills it.</summary>
internal interface IKafkaTool : IAsyncDisposable
{
    /// <summary>The end of what it wrote to standard error, as far as its output has been read.</summary>
    string ErrorOutput { get; }

    /// <summary>The next line of its output; null once it has ended.</summary>
    Task<string?> ReadLineAsync(CancellationToken token);

    /// <summary>Asks it to end, as Ctrl-C does.</summary>
    Task StopAsync(CancellationToken token);
}

using System.Collections.Concurrent;
using System.Security.Cryptography;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>A user's file that has values which a stored scenario lacks.</summary>
/// <param name="Paths">Its full path, and that from the working directory, which also fits another clone.</param>
/// <param name="Variables">For each variable, the index of its text among those that the file would lose.</param>
/// <param name="Salt">Of the checksum.</param>
/// <param name="Checksum">Of the file and those texts.</param>
internal sealed record OriginalFile(string[] Paths, Dictionary<string, int> Variables, byte[] Salt, byte[] Checksum);

/// <summary>Finds the values that a stored scenario lacks in the files from which they came.</summary>
internal static class OriginalFiles
{
    // A quick hash would let anybody try guesses of a password.
    private const int Iterations = 300_000;

    // A run's scenario may be put together from several files, and no longer tells which.
    private static readonly ConcurrentDictionary<string, bool> WithPrivateTexts = [];

    /// <summary>Takes note of a file in which this program has read a text that it won't store.</summary>
    public static void Note(string? path) => WithPrivateTexts.TryAdd(path ?? "", true);

    /// <param name="needed">The variables of a stored scenario, with their texts.</param>
    public static IEnumerable<OriginalFile> Of(IReadOnlyDictionary<string, string> needed)
    {
        foreach (var path in WithPrivateTexts.Keys.Where(path => needed.Count > 0 && File.Exists(path)))
        {
            var (text, parts) = Read(path);
            var found = needed.Where(variable => parts.Contains(variable.Value))
                .ToDictionary(variable => variable.Key, variable => parts.IndexOf(variable.Value));
            if (found.Count > 0)
            {
                var salt = RandomNumberGenerator.GetBytes(16);
                yield return new([Path.GetFullPath(path), Path.GetRelativePath(".", path)], found, salt, ChecksumOf(text, parts, salt));
                needed = needed.ExceptBy(found.Keys, variable => variable.Key).ToDictionary();
            }
        }
    }

    /// <summary>Puts the texts of those files that are there and unchanged back into a stored scenario or topology.</summary>
    public static Func<string, string> Restorer(IEnumerable<OriginalFile> files)
    {
        var texts = files.SelectMany(TextsOf).ToDictionary();
        return stored => texts.Count > 0 && YamlDocument.Parse(stored, "", new Problems()) is { } root
            ? YamlText.Of((YamlMap)SecretKeys.Change(root, text => VariableReferences.Replace(text.Value, TextOf)))
            : stored;

        string TextOf(string name) => texts.GetValueOrDefault(name, $"${{{name}}}");
    }

    private static Dictionary<string, string> TextsOf(OriginalFile file)
    {
        foreach (var path in file.Paths.Where(File.Exists))
        {
            var (text, parts) = Read(path);
            if (ChecksumOf(text, parts, file.Salt).SequenceEqual(file.Checksum))
            {
                Note(path);
                return file.Variables.ToDictionary(variable => variable.Key, variable => parts[variable.Value]);
            }
        }

        return [];
    }

    private static (string Text, List<string> Parts) Read(string path)
    {
        var (text, reading, stored) = (SourceFile.ReadableTextOf(path) ?? "", new Reading(path), new StoredScenario(new()));
        if (YamlDocument.Parse(text, path, reading.Problems) is YamlMap root)
        {
            stored.Of(YamlText.Of((YamlMap)ServiceSection.Anchor(root, reading)));
        }

        return (text, [.. stored.Needed.Values]);
    }

    // The parts count, too, because a later release may find others in the same file.
    private static byte[] ChecksumOf(string text, List<string> parts, byte[] salt) =>
        Rfc2898DeriveBytes.Pbkdf2(string.Join('\0', [text, .. parts]), salt, Iterations, HashAlgorithmName.SHA256, 16);
}

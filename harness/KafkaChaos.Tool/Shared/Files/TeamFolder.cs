using System.Text;

namespace KafkaChaos.Tool;

/// <summary>The only writer into a team's folders. It replaces and deletes only what KafkaChaos wrote.</summary>
internal static class TeamFolder
{
    /// <summary>Writes all of the files, or none if one is refused.</summary>
    /// <remarks>A file that is replaced keeps its mode, its line ends, its encoding, and the symbolic links to it.</remarks>
    /// <exception cref="ScenarioException">One would replace the team's work.</exception>
    public static void Write(params IReadOnlyList<TeamFile> files)
    {
        var changes = Inspect(files).FindAll(place => place.OldText != place.File.Text);
        var drafts = new Dictionary<Place, string>();
        try
        {
            // A full disk or a folder that can't be written shows before the first file is replaced.
            foreach (var place in changes.Where(place => !place.IsEmpty))
            {
                drafts[place] = $"{place.Target}.{Path.GetRandomFileName()}";
                Draft(place, drafts[place]);
            }

            foreach (var place in changes)
            {
                if (place.IsEmpty)
                {
                    File.WriteAllText(place.Target, place.File.Text);
                }
                else
                {
                    File.Move(drafts[place], place.Target, overwrite: place.OldText is not null);
                }
            }
        }
        finally
        {
            drafts.Values.Where(File.Exists).ToList().ForEach(File.Delete);
        }
    }

    /// <summary>Refuses what <see cref="Write"/> would, so that a command can do so before a long run.</summary>
    public static void Check(params IReadOnlyList<TeamFile> files) => Inspect(files);

    /// <summary>Deletes a file that <see cref="Write"/> would replace, if there is one.</summary>
    public static void Delete(TeamFile file)
    {
        if (Inspect([file]) is [{ OldText: not null }])
        {
            File.Delete(file.Path);
        }
    }

    private static List<Place> Inspect(IReadOnlyList<TeamFile> files)
    {
        var places = files.Select(Inspect).ToList();
        var problems = from place in places
                       where place.Obstacle is not null
                       select Problem.Of(place.File.Path, $"{place.Obstacle}, so it stays as it is. {place.File.Remedy}");
        return problems.ToList() is [_, ..] refused ? throw new ScenarioException(refused) : places;
    }

    private static Place Inspect(TeamFile file)
    {
        var named = new FileInfo(file.Path);
        var target = named.LinkTarget is null ? named : new FileInfo(named.ResolveLinkTarget(returnFinalTarget: true)!.FullName);
        var place = new Place(file, target.FullName);
        if (Directory.Exists(target.FullName))
        {
            return place with { Obstacle = "this is a folder" };
        }

        if (!target.Exists)
        {
            return place with { Obstacle = named.LinkTarget is null ? null : "this is a symbolic link that leads to no file" };
        }

        if (target.Length == 0)
        {
            return place with { IsEmpty = true };
        }

        using var reader = new StreamReader(target.FullName, new UTF8Encoding(false), detectEncodingFromByteOrderMarks: true);
        var saved = reader.ReadToEnd();
        var text = TeamFile.WithLineFeeds(saved);
        var isOurs = text == file.Text || file.IsOurs(text);
        return place with
        {
            OldText = text,
            LineEnd = saved == text ? "\n" : "\r\n",
            Encoding = reader.CurrentEncoding,
            Obstacle = !isOurs ? "this command did not write this file, or it was edited since"
                : target.IsReadOnly && text != file.Text ? "this file is read-only"
                : null,
        };
    }

    private static void Draft(Place place, string draft)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(draft)!);
        if (place.OldText is not null)
        {
            // The copy has the mode of the old file.
            File.Copy(place.Target, draft);
        }

        File.WriteAllText(draft, place.File.Text.Replace("\n", place.LineEnd, StringComparison.Ordinal), place.Encoding);
    }

    /// <summary>What is at a file's path now.</summary>
    /// <param name="File">What is to be written.</param>
    /// <param name="Target">The full path, after all symbolic links.</param>
    private sealed record Place(TeamFile File, string Target)
    {
        /// <summary>Null if there is no file, or an empty one.</summary>
        public string? OldText { get; init; }

        /// <summary>It has nothing to lose, but may be a pipe or a device, which must be neither read nor replaced.</summary>
        public bool IsEmpty { get; init; }

        public string LineEnd { get; init; } = "\n";

        public Encoding Encoding { get; init; } = new UTF8Encoding(false);

        /// <summary>Why it can't be written; null if it can.</summary>
        public string? Obstacle { get; init; }
    }
}

using System.Security.Cryptography;
using System.Text;

namespace KafkaChaos.Runs;

/// <summary>Tells whether two runs of a suite's scenarios test the same.</summary>
internal static class SuiteFingerprint
{
    /// <summary>Changes with any of the texts, and with the build of KafkaChaos.</summary>
    public static string Of(IEnumerable<string> texts)
    {
        var text = string.Join('\0', texts.Prepend(RunEnvironment.ToolVersion));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }
}

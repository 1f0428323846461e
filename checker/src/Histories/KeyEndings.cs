using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Strips the meaningless special-character suffix that some generated keys carry, as in <c>r9.d|1</c>.
/// </summary>
internal static partial class KeyEndings
{
    [GeneratedRegex(@"(?<=[a-z][0-9]+)\.\w?[|/*%+][0-9]*", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Ending { get; }

    [return: NotNullIfNotNull(nameof(key))]
    public static string? Remove(string? key) => key is null ? null : Ending.Replace(key, "");
}

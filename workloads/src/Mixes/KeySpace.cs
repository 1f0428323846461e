using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Names a workload's keys as its unique letter plus a number, optionally followed by a dot and a suffix.
/// </summary>
internal readonly record struct KeySpace(char Letter)
{
    private const int AwkwardOneIn = 5;

    /// <summary>Edge-case name suffixes, one of which is appended to every fifth key.</summary>
    internal ImmutableArray<string> Endings { get; init; }

    public string Name(int number) => string.Create(CultureInfo.InvariantCulture, $"{Letter}{number}{EndingOf(number)}");

    /// <summary>Parses the number from a key name, such as 13 from <c>h13.fields</c>.</summary>
    public static int Number(string name)
    {
        var digits = name.AsSpan(1);
        var end = digits.IndexOf('.');
        return int.Parse(end < 0 ? digits : digits[..end], NumberStyles.None, CultureInfo.InvariantCulture);
    }

    private string EndingOf(int number) => Endings.IsDefaultOrEmpty || (number + 1) % AwkwardOneIn != 0
        ? ""
        : $".{Endings[number / AwkwardOneIn % Endings.Length]}";
}

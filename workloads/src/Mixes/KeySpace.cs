using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>The keys of one workload: a letter that no other workload has, and a number. What follows a dot names a part of what the key holds.</summary>
/// <param name="Letter">The letter.</param>
public readonly record struct KeySpace(char Letter)
{
    private const int AwkwardOneIn = 5;

    /// <summary>Awkward names, of which every fifth key gets one after a dot.</summary>
    internal ImmutableArray<string> Endings { get; init; }

    public string Name(int number) => string.Create(CultureInfo.InvariantCulture, $"{Letter}{number}{EndingOf(number)}");

    /// <summary>The number of a key of this workload.</summary>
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

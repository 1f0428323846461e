using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Reads the value of <c>--faults</c>: names and groups, with a dash before those that are left out.</summary>
internal static class FaultNames
{
    public const string Everything = "all";
    public const string Nothing = "none";
    private const char Without = '-';

    public static string List(ImmutableArray<Fault> faults) => string.Join(", ", faults.Select(fault => fault.Name));

    /// <summary>
    /// Checks whether a <c>--faults</c> value uses <c>all</c>, a group or an exclusion, so that a plan may use a
    /// subset.
    /// </summary>
    public static bool AllowsSubset(string value, ImmutableArray<Fault> faults) =>
        Split(value).Any(name => name == Everything || name[0] == Without || faults.Any(fault => fault.Group == name));

    /// <summary>Returns the selected faults that <c>--faults</c> names individually rather than by group.</summary>
    public static ImmutableArray<string> NamedIn(string value, ImmutableArray<string> chosen) => [.. chosen.Where(Split(value).Contains)];

    /// <exception cref="BadInputException">A name is unknown, or nothing is left.</exception>
    public static ImmutableArray<string> Parse(string value, Driver driver, ImmutableArray<Fault> faults)
    {
        var machine = driver == Driver.Docker ? MachineAbilities.OfContainers : MachineAbilities.OfProcesses;
        var possible = faults.Where(fault => fault.ObstacleOn(machine) is null).ToList();
        var usual = possible.Where(fault => !fault.OnlyByName).ToList();
        var names = Split(value);
        if (names is [Nothing])
            return [];
        if (names.Length == 0)
            throw new BadInputException($"--faults names no fault: use {Everything}, {Nothing}, or a list of {List(faults)}.");
        var wanted = names.Where(name => name[0] != Without).ToList();
        if (wanted.Find(name => name is Everything or Nothing) is { } alone && wanted.Count > 1)
            throw new BadInputException($"--faults {value} combines {alone} with other names: give {alone} alone, or only fault names.");
        var left = names.Where(name => name[0] == Without).SelectMany(name => Named(name[1..])).ToHashSet(StringComparer.Ordinal);
        var chosen = (wanted.Count == 0 ? Named(Everything) : wanted.SelectMany(Named)).Distinct(StringComparer.Ordinal).Where(name => !left.Contains(name)).ToImmutableArray();
        return chosen.IsEmpty ? throw new BadInputException($"--faults {value} excludes every fault that it selects: use {Nothing} for a run without faults.") : chosen;

        IEnumerable<string> Named(string name) =>
            name == Everything ? usual.Select(fault => fault.Name)
            : faults.Any(fault => fault.Name == name) ? [name]
            : faults.Any(fault => fault.Group == name) ? Members(name).Select(fault => fault.Name)
            : throw new BadInputException($"--faults {name} is unknown: "
                + (NameHint.Suggest(name, faults.Select(fault => fault.Name))
                    ?? $"use {Everything}, {Nothing}, or a list of {List(faults)}."));

        // A group of only opt-in faults selects them all.
        IEnumerable<Fault> Members(string group) => (usual.Exists(fault => fault.Group == group) ? usual : possible).Where(fault => fault.Group == group);
    }

    private static string[] Split(string value) => value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}

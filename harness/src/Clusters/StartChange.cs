using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>A deviation from a node's normal start configuration, such as an operator error.</summary>
internal sealed record StartChange
{
    internal const string KeysFolder = "<keys>";

    private const string BootstrapFlag = $"--{Flags.Bootstrap}";

    /// <summary>The names, without dashes, of flags to omit along with their values.</summary>
    public ImmutableArray<string> Without { get; init; } = [];

    /// <summary>Whether the node joins the existing group instead of bootstrapping one.</summary>
    public bool Joins { get; init; }

    /// <summary>A different <c>--raftId</c>, which makes the node a new member; null to keep its own.</summary>
    public string? Id { get; init; }

    /// <summary>The contents of a substitute KEK file; null to use the correct one.</summary>
    public ReadOnlyMemory<byte>? Kek { get; init; }

    /// <summary>The kind of file system entry at the KEK file's path.</summary>
    public KekPlace KekPlace { get; init; }

    /// <summary>The permissions of the substitute KEK file.</summary>
    public UnixFileMode KekMode { get; init; } = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Which of the cluster's KEKs the node receives; null for no change.</summary>
    public KekFiles? Keks { get; init; }

    /// <summary>
    /// The durable step, counted from 1 since startup, at which the node kills itself; null for never. Requires
    /// <see cref="NodeAbilities.KillsItself"/>.
    /// </summary>
    public int? KillAtStep { get; init; }

    /// <summary>Whether the node runs the pre-upgrade build; null for no change.</summary>
    public bool? OnPreviousBuild { get; init; }

    /// <summary>
    /// Whether the node rotates the data keys on becoming leader. Requires
    /// <see cref="NodeAbilities.RotatesOnStartup"/>.
    /// </summary>
    public bool RotatesOnStartup { get; init; }

    /// <summary>
    /// Another value for one flag, as <c>NAME=TEXT</c>, in which <c>*</c> is its usual value and
    /// <see cref="KeysFolder"/> the sidecar's folder.
    /// </summary>
    internal string? Assignment { get; init; }

    /// <summary>The size past which every write to a file fails, as on a full disk. Containers ignore it.</summary>
    internal long? MaxFileSize { get; init; }

    public ImmutableArray<string> Arguments { get; init; } = [];

    /// <summary>Variables that are added to the environment of a trial start. Other starts ignore them.</summary>
    public ImmutableArray<KeyValuePair<string, string>> TrialVariables { get; init; } = [];

    /// <summary>Whether the node bootstraps a single-member group.</summary>
    internal bool IsAlone { get; init; }

    /// <summary>Whether this start discards the KEKs, build, Raft id and join flags set for earlier starts.</summary>
    internal bool IgnoresEarlier { get; init; }

    /// <summary>Whether this start uses a substitute for the cluster's KEK file.</summary>
    internal bool HasOwnKek => Kek is not null || KekPlace != KekPlace.File;

    /// <summary>
    /// Inherits unset KEKs, build and join flags from an earlier start. Also inherits the Raft id, unless this start
    /// joins the group anew.
    /// </summary>
    internal StartChange InheritFrom(StartChange earlier) => IgnoresEarlier ? this : this with
    {
        Keks = Keks ?? earlier.Keks,
        OnPreviousBuild = OnPreviousBuild ?? earlier.OnPreviousBuild,
        Joins = Joins || earlier.Joins,
        Id = Joins ? Id : Id ?? earlier.Id,
    };

    internal NodeSettings Apply(NodeSettings node)
    {
        var named = Id is { } id ? node with { Id = id, Members = [.. node.Members.Select(member => member.Id == node.Id ? member with { Id = id } : member)] } : node;
        if (IsAlone)
            named = named with { Members = named.Members.RemoveAll(member => member.Id != (Id ?? node.Id)) };
        if (OnPreviousBuild == true)
            named = named with { Defect = null };
        return Keks switch
        {
            KekFiles.Both => named,
            KekFiles.Twice => named with { NextKekFile = node.NextKekFile is null ? null : node.KekFile },
            KekFiles.Next => named with { KekFile = node.NextKekFile ?? node.KekFile, NextKekFile = null },
            _ => named with { NextKekFile = null },
        };
    }

    internal ImmutableArray<string> Apply(ImmutableArray<string> arguments, bool hasLearnerFlag = false)
    {
        var changed = ImmutableArray.CreateBuilder<string>(arguments.Length);
        var isLeftOut = false;
        foreach (var argument in arguments)
        {
            if (argument.StartsWith('-'))
                isLeftOut = Without.Contains(argument.TrimStart('-')) || (Joins && argument == BootstrapFlag);
            if (Joins && hasLearnerFlag && argument == BootstrapFlag)
                changed.Add($"--{Flags.JoinAsLearner}");
            if (!isLeftOut)
                changed.Add(Joins && argument == $"--{Flags.BootstrapMembers}" ? $"--{Flags.JoinMembers}" : argument);
        }

        changed.AddRange(Arguments);
        if (Assignment?.Split('=', 2) is [var name, var text])
        {
            var value = text.Replace("*", FindUsual(name), StringComparison.Ordinal)
                .Replace(KeysFolder, Path.GetDirectoryName(FindUsual(Flags.SidecarPath)), StringComparison.Ordinal);
            changed.Add($"--{name}={value}");
        }

        if (RotatesOnStartup)
            changed.Add($"--{Flags.RotateOnStartup}");
        if (KillAtStep is { } step)
            changed.AddRange($"--{Flags.KillAtStep}", step.ToString(CultureInfo.InvariantCulture));
        return changed.ToImmutable();

        string? FindUsual(string flag) => arguments.SkipWhile(word => word != $"--{flag}").Skip(1)
            .TakeWhile(word => word is not ['-', ..]).FirstOrDefault();
    }
}

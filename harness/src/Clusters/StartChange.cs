using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>What is different about one start of a node, as after a mistake of its operator.</summary>
public sealed record StartChange
{
    /// <summary>The real node accepts <see cref="Members"/> only together with this flag.</summary>
    internal const string LearnerFlag = "raftJoinAsLearner";

    internal const string RotateFlag = "encryption-rotate-on-startup";

    private const string Founder = "--raftBootstrap";
    private const string Founders = "--raftBootstrapMembers";
    private const string Members = "--raftJoinMembers";

    /// <summary>Flags that are left out, with their values; without dashes.</summary>
    public ImmutableArray<string> Without { get; init; } = [];

    /// <summary>Whether it joins the group that there is, once it is added to it, instead of founding one.</summary>
    public bool Joins { get; init; }

    /// <summary>Another <c>--raftId</c>, so that it is somebody else to the group; null for its own.</summary>
    public string? Id { get; init; }

    /// <summary>The bytes of another KEK file; null for the right one.</summary>
    public ReadOnlyMemory<byte>? Kek { get; init; }

    /// <summary>What stands in the place of the KEK file, if it is none.</summary>
    public KekPlace KekPlace { get; init; }

    /// <summary>The mode of that file.</summary>
    public UnixFileMode KekMode { get; init; } = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Which of the cluster's KEKs it is given; null for the same as before.</summary>
    public KekFiles? Keks { get; init; }

    /// <summary>The node ends itself, as if killed, at this durable step from its start on, counted from 1; null for never. Only where <see cref="NodeAbilities.KillsItself"/>.</summary>
    public int? KillAtStep { get; init; }

    /// <summary>Whether it runs the build that an upgrade replaces; null for the same build as before.</summary>
    public bool? OnPreviousBuild { get; init; }

    /// <summary>
    /// Whether it is to rotate the data keys once it leads. Only where <see cref="NodeAbilities.RotatesOnStartup"/>.
    /// </summary>
    public bool RotatesOnStartup { get; init; }

    /// <summary>Another value for one flag, as <c>NAME=TEXT</c>, in which <c>*</c> is its usual value.</summary>
    internal string? Assignment { get; init; }

    /// <summary>Arguments that are added.</summary>
    public ImmutableArray<string> Arguments { get; init; } = [];

    /// <summary>Variables that are added to the environment of a trial start. Other starts ignore them.</summary>
    public ImmutableArray<KeyValuePair<string, string>> TrialVariables { get; init; } = [];

    /// <summary>Whether it founds a group of which it is the only member.</summary>
    internal bool IsAlone { get; init; }

    /// <summary>Whether the KEK file is not one of the cluster's.</summary>
    internal bool HasOwnKek => Kek is not null || KekPlace != KekPlace.File;

    /// <summary>
    /// The same change to a node that was changed before: its KEKs stay unless this names others, and a node that has
    /// joined keeps its join flags and its id until it joins anew.
    /// </summary>
    internal StartChange After(StartChange earlier) => this with
    {
        Keks = Keks ?? earlier.Keks,
        OnPreviousBuild = OnPreviousBuild ?? earlier.OnPreviousBuild,
        Joins = Joins || earlier.Joins,
        Id = Joins ? Id : Id ?? earlier.Id,
    };

    /// <summary>What a node is told, with the change in it.</summary>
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
            KekFiles.Next => named with { KekFile = node.NextKekFile ?? node.KekFile, NextKekFile = null },
            _ => named with { NextKekFile = null },
        };
    }

    /// <summary>A command line with the change in it.</summary>
    internal ImmutableArray<string> Apply(ImmutableArray<string> arguments, bool hasLearnerFlag = false)
    {
        var changed = ImmutableArray.CreateBuilder<string>(arguments.Length);
        var isLeftOut = false;
        foreach (var argument in arguments)
        {
            if (argument.StartsWith('-'))
                isLeftOut = Without.Contains(argument.TrimStart('-')) || (Joins && argument == Founder);
            if (Joins && hasLearnerFlag && argument == Founder)
                changed.Add($"--{LearnerFlag}");
            if (!isLeftOut)
                changed.Add(Joins && argument == Founders ? Members : argument);
        }

        changed.AddRange(Arguments);
        if (Assignment?.Split('=', 2) is [var name, var text])
        {
            var usual = arguments.SkipWhile(word => word != $"--{name}").Skip(1)
                .TakeWhile(word => word is not ['-', ..]);
            changed.Add($"--{name}={text.Replace("*", usual.FirstOrDefault(), StringComparison.Ordinal)}");
        }

        if (RotatesOnStartup)
            changed.Add($"--{RotateFlag}");
        if (KillAtStep is { } step)
            changed.AddRange($"--{NodeCommandLine.KillFlag}", step.ToString(CultureInfo.InvariantCulture));
        return changed.ToImmutable();
    }
}

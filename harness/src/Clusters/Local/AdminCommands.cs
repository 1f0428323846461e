using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Runs the admin CLI locally, so that it works with every driver.</summary>
internal static class AdminCommands
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    /// <summary>Runs one subcommand of <c>encryption</c>.</summary>
    public static Task<CommandResult> RunAsync(
        this AdminTool tool,
        ImmutableArray<string> arguments,
        TimeProvider time,
        CancellationToken cancellationToken) =>
        tool.RunCommandAsync(["encryption", .. arguments], time, cancellationToken);

    /// <summary>Runs any command of the tool.</summary>
    public static async Task<CommandResult> RunCommandAsync(
        this AdminTool tool, ImmutableArray<string> arguments, TimeProvider time, CancellationToken cancellationToken)
    {
        using var registry = ProcessRegistry.Open(ProcessRegistry.DefaultFolder);
        using var folder = TemporaryFolder.Create("admin");
        string[] command = tool.IsSubcommand ? ["admin"] : [];
        return await new NodeProgram(tool.Program, registry, NodeCommandLine.Environment(NodeTuning.Default), time)
            .RunAsync([.. command, .. arguments], folder.Path, Timeout, cancellationToken);
    }
}

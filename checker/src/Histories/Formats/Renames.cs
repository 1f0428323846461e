using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>Maps the names that a history uses to the names that the models know.</summary>
public sealed record Renames
{
    /// <summary>The standard field names, which are the valid targets in <see cref="Fields"/>.</summary>
    public static IReadOnlyList<string> FieldNames => HistoryFields.Names;

    /// <summary>Maps custom names of operations and transaction steps to standard ones.</summary>
    public IReadOnlyDictionary<string, string> Operations { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Maps custom field names to standard ones.</summary>
    public IReadOnlyDictionary<string, string> Fields { get; init; } = ImmutableDictionary<string, string>.Empty;

    internal Operation RenameFunction(Operation operation) =>
        Operations.TryGetValue(operation.Function, out var name) ? operation with { Function = name } : operation;

    internal Operation RenameSteps(Operation operation) =>
        operation is { Function: FunctionName.Txn, Value.Items: { } steps }
            ? operation with { Value = OperationValue.Of([.. steps.Select(RenameStep)]) }
            : operation;

    private OperationValue RenameStep(OperationValue step) =>
        step.Items is [{ Text: { } old }, ..] parts && Operations.TryGetValue(old, out var name)
            ? OperationValue.Of(parts.SetItem(0, OperationValue.Of(name)).AsSpan())
            : step;
}

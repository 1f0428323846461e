using System.Globalization;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>The fields of an operation collected so far during parsing.</summary>
internal struct OperationFields
{
    public long? Index;
    public long? Time;
    public int? Process;
    public OperationType? Type;
    public string? Function;
    public string? Key;
    public OperationValue Value;
    public string? Error;
    public Failure? Failure;
    public string? Node;

    /// <summary>The fields that the general parser has encountered.</summary>
    public OperationField Seen;

    /// <summary>The unrecognized field names that the parser skipped.</summary>
    public List<string>? Ignored;

    /// <summary>Whether the process is a name, such as the nemesis, instead of a client number.</summary>
    public bool IsNotClient;

    /// <summary>
    /// Whether checkers use the value. They ignore it for nemesis, <c>fail</c> and <c>info</c> events.
    /// </summary>
    public readonly bool IsValueJudged => !IsNotClient && Type is not (OperationType.Fail or OperationType.Info);

    /// <summary>
    /// Sets the process from a number or numeric string. Any other string or keyword marks a non-client event.
    /// </summary>
    /// <exception cref="FormatException">The value is neither a 32-bit integer nor a name.</exception>
    public void SetProcess(OperationValue process)
    {
        if ((process.Integer ?? Number(process)) is { } number)
            Process = number is >= int.MinValue and <= int.MaxValue ? (int)number : throw new FormatException(
                "the process is not a 32-bit integer");
        else if (process.Text is not null || (process.IsWord && !new Word(process.ToString()).IsJson))
            IsNotClient = true;
        else if (!process.IsNil)
            throw new FormatException("the process is neither an integer nor a name");
    }

    /// <summary>
    /// Builds the operation, or returns null for a non-client event. A list value without <c>f</c> is a transaction, as
    /// in Elle's histories.
    /// </summary>
    /// <param name="missing">The error message for a missing field, with <c>*</c> for its name.</param>
    /// <exception cref="FormatException">A required field is missing.</exception>
    public readonly Operation? ToOperation(string missing)
    {
        if (IsNotClient)
            return null;
        FormatException Missing(string name) => new(missing.Replace("*", name, StringComparison.Ordinal));
        return new Operation
        {
            Index = Index ?? Operation.Unnumbered,
            Time = Time ?? 0,
            Process = Process ?? Operation.NoProcess,
            Type = Type ?? throw Missing("type"),
            Function = Function ?? (Value.Count >= 0 ? FunctionName.Txn : throw Missing("f")),
            Key = Key,
            Value = Value,
            Error = Error,
            RecordedFailure = Failure,
            Node = Node,
        };
    }

    private static long? Number(OperationValue process) =>
        !process.IsWord && long.TryParse(process.Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;
}

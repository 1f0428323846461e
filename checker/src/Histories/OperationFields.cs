using System.Globalization;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>What was found of an operation so far, while its text is being read.</summary>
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

    /// <summary>The fields that a general reader met.</summary>
    public OperationField Seen;

    /// <summary>The names of the fields that it ignored.</summary>
    public List<string>? Ignored;

    /// <summary>The process is a name: a nemesis, not a client.</summary>
    public bool IsNotClient;

    /// <summary>Whether a checker looks at the value: not for a nemesis, nor for a completion that is not ok.</summary>
    public readonly bool IsValueJudged => !IsNotClient && Type is not (OperationType.Fail or OperationType.Info);

    /// <summary>Takes the process: a number, also one written as a text; any other text or word is a nemesis.</summary>
    /// <exception cref="FormatException">It is neither.</exception>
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

    /// <summary>The operation, or null if the line is not a client's. Elle's histories leave out that a list of steps is a transaction.</summary>
    /// <param name="missing">What is said of something that is missing; a star stands for its name.</param>
    /// <exception cref="FormatException">Something is missing.</exception>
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

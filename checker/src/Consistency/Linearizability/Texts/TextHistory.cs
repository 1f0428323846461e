using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Texts;

/// <summary>Infers the order of a key's puts and appends from the strings that were read.</summary>
internal sealed class TextHistory
{
    private const int Unseen = -2;
    private readonly Partition _partition;
    private readonly Pieces _pieces;
    private readonly int[] _before;
    private readonly int[] _seenBy;

    public TextHistory(Partition partition, Pieces pieces)
    {
        (_partition, _pieces) = (partition, pieces);
        _before = new int[partition.Count];
        _seenBy = new int[partition.Count];
        Array.Fill(_before, Unseen);
    }

    /// <summary>
    /// Finds the predecessor of each observed append and the last write in each read. Returns the first violation, or
    /// null.
    /// </summary>
    public Finding? Follow(CancellationToken cancellationToken)
    {
        var writers = new List<int>();
        for (var read = 0; read < _partition.Count; read++)
        {
            var call = _partition.Full(read);
            if (!KeyValueModel.IsGet(call))
                continue;
            cancellationToken.ThrowIfCancellationRequested();
            if (!_pieces.TrySplit(KeyValueModel.TextOf(call.Value), writers))
                return _partition.FindingOf(HistoryKinds.GarbageRead,
                    $"{_partition.Describe(read)} saw a string that no sequence of operations could have "
                        + "written.", read);
            var last = Pieces.None;
            foreach (var writer in writers)
            {
                if (!Link(last, writer, read, out var finding))
                    return finding;
                last = writer;
            }

            _before[read] = last;
        }

        return null;
    }

    /// <summary>
    /// Converts the calls to operations on a register that holds the index of the last put or append.
    /// </summary>
    public PartitionCall[] AsRegister()
    {
        var calls = _partition.Calls.ToArray();
        for (var call = 0; call < calls.Length; call++)
        {
            var full = _partition.Full(call);
            calls[call] = KeyValueModel.IsGet(full) ? calls[call].As(FunctionCode.Read, NumberOf(_before[call]))
                : KeyValueModel.IsAppend(full) && _before[call] != Unseen ? calls[call].As(FunctionCode.Cas, OperationValue.Of(NumberOf(_before[call]), NumberOf(call)))
                : calls[call].As(FunctionCode.Write, NumberOf(call));
        }

        return calls;
    }

    private bool Link(int last, int writer, int read, out Finding? finding)
    {
        finding = null;
        var isAppend = KeyValueModel.IsAppend(_partition.Full(writer));
        if (!isAppend && last != Pieces.None)
        {
            finding = _partition.FindingOf(HistoryKinds.GarbageRead,
                $"{_partition.Describe(read)} saw text in front of the value of {_partition.Describe(writer)}, which "
                    + "replaced the whole string.",
                read, writer);
        }
        else if (isAppend && _before[writer] != Unseen && _before[writer] != last)
        {
            finding = _partition.FindingOf(
                HistoryKinds.IncompatibleReads,
                $"{_partition.Describe(_seenBy[writer])} and {_partition.Describe(read)} saw different prefixes before "
                    + $"the text that {_partition.Describe(writer)} appended once.",
                _seenBy[writer],
                read);
        }

        (_before[writer], _seenBy[writer]) = (last, read);
        return finding is null;
    }

    private static OperationValue NumberOf(int piece) => piece == Pieces.None ? OperationValue.Nil : OperationValue.Of(piece);
}

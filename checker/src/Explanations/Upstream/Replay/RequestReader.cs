using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Entries;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>Reads the requests of a log entry in full; <see cref="WriteRequest"/> describes the format.</summary>
internal static class RequestReader
{
    private const ulong DeletePrefix = 2;

    /// <summary>Null if the entry is malformed or of an unknown format.</summary>
    public static List<LoggedRequest>? Read(ReadOnlySpan<byte> payload, ulong index, ulong term)
    {
        if (payload.IsEmpty || EntryFormat.IsControl(payload))
            return [];
        if (payload[0] == 0)
            return Parse(payload[1..], index, term) is { } single ? [single] : null;
        if (payload[0] != 1)
            return null;
        var requests = new List<LoggedRequest>();
        var cursor = new ByteCursor(payload[1..]);
        while (cursor.TryField(out var field))
        {
            if (Parse(field.Bytes, index, term) is not { } request)
                return null;
            requests.Add(request);
        }

        return cursor.IsEmpty ? requests : null;
    }

    private static LoggedRequest? Parse(ReadOnlySpan<byte> message, ulong index, ulong term)
    {
        var request = new LoggedRequest { Index = index, Term = term };
        var cursor = new ByteCursor(message);
        while (cursor.TryField(out var field))
        {
            switch (field.Number)
            {
                case 1 when field.Value > 1:
                    (request.Phase, request.Commit, request.NeedsRoutes) = (RequestPhase.Commands, field.Value, true);
                    return request;
                case 2 when field.Value > (ulong)RequestPhase.Abort:
                case 4 when !TryAddMutation(field.Bytes, request):
                    return null;
                case 2:
                    request.Phase = (RequestPhase)field.Value;
                    break;
                case 3:
                    request.Start = field.Value;
                    break;
                case 5:
                    request.Reads.Add(Encoding.Latin1.GetString(field.Bytes));
                    break;
                case 6:
                    (request.NeedsRoutes, request.RouteVersion) = (field.Value != 0, field.Value);
                    break;
            }
        }

        if (request.Primary.Length == 0 || request.Phase == RequestPhase.Prepare)
            request.Commit = request.Start;

        // The last mutation of a key counts.
        var seen = new HashSet<string>(StringComparer.Ordinal);
        request.Rows.Reverse();
        request.Rows.RemoveAll(row => !seen.Add(row.Key));
        request.Rows.Reverse();
        return cursor.IsEmpty ? request : null;
    }

    private static bool TryAddMutation(ReadOnlySpan<byte> mutation, LoggedRequest request)
    {
        var cursor = new ByteCursor(mutation);
        var operation = 0UL;
        ReadOnlySpan<byte> key = default, value = default;
        while (cursor.TryField(out var field))
        {
            if (field.Number == 1)
                operation = field.Value;
            else if (field.Number == 2)
                key = field.Bytes;
            else if (field.Number == 3)
                value = field.Bytes;
        }

        if (!cursor.IsEmpty || operation > DeletePrefix)
            return false;
        if (key.SequenceEqual(TransactionMeta.Key))
            return TryReadMeta(value, request);
        request.Rows.Add(new Mutation(Encoding.Latin1.GetString(key), operation == 0 ? value.ToArray() : null)
        {
            IsPrefix = operation == DeletePrefix,
        });
        return true;
    }

    private static bool TryReadMeta(ReadOnlySpan<byte> value, LoggedRequest request)
    {
        if (TransactionMeta.Parse(value) is not { } meta)
            return false;
        var cursor = new ByteCursor(value[(value[0] == 1 ? 1 + (2 * sizeof(ulong)) : 2)..]);
        if (!cursor.TryUInt64(out var length) || length > int.MaxValue || !cursor.TryTake((int)length, out var primary))
            return false;
        (request.Commit, request.PreviousCommit) = (meta.Commit, meta.Previous);
        request.Primary = Encoding.Latin1.GetString(primary);
        return true;
    }
}

using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>A check that can load a recorded history in bulk, which is faster than adding events one by one.</summary>
internal interface IFileHistoryCheck : IHistoryCheck
{
    /// <summary>Loads all events of a history, as an alternative to <see cref="IHistoryCheck.Add"/>.</summary>
    /// <param name="input">The history, which is left open.</param>
    /// <param name="progressed">Receives the event count periodically and at the end. May throw to abort.</param>
    /// <exception cref="MalformedInputException">Something is not an operation.</exception>
    /// <exception cref="MalformedHistoryException">The events do not form a valid history.</exception>
    void ReadAll(HistoryInput input, Action<long> progressed);
}

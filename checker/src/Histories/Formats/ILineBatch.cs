using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>
/// Parses history lines on a worker thread and buffers their events for delivery in file order. <c>Parse</c> always
/// returns null.
/// </summary>
internal interface ILineBatch : ILineParser<Operation>
{
    int Count { get; }

    /// <summary>The number of buffered events that the history has accepted.</summary>
    int Delivered { get; }

    /// <summary>Delivers the buffered events to the history in order, and clears the buffer.</summary>
    /// <exception cref="FormatException">The history rejected an event.</exception>
    void DeliverAll();
}

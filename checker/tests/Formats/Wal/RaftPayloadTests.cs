using Elastickv.Jepsen.Checker.Formats.Wal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Wal;

internal sealed class RaftPayloadTests
{
    [TestCase("01 0000000000000005 61", ExpectedResult = "1 5 a")]
    [TestCase("03 0000000000000005", ExpectedResult = "3 5 ")]
    [TestCase("01 00000000000005", ExpectedResult = null)]
    [TestCase("00 0000000000000005", ExpectedResult = null)]
    [TestCase("04 0000000000000005", ExpectedResult = null)]
    public string? The_three_payload_framings_are_parsed(string data) =>
        RaftPayload.TryParse(Hex(data), out var payload) ? $"{payload.Framing} {payload.Id} {TextOf(payload.Body.Span)}" : null;
}
